/** Error codes of failed writes. Messages include the errno name, as real ones do. */
export type DiskFaultCode = 'DISK_FAILED' | 'DISK_FULL';

const MESSAGES: Readonly<Record<DiskFaultCode, string>> = {
  DISK_FAILED: 'EIO: i/o error',
  DISK_FULL: 'ENOSPC: no space left on device',
};

export class DiskFault extends Error {
  readonly code: DiskFaultCode;

  constructor(code: DiskFaultCode) {
    super(MESSAGES[code]);
    this.name = 'DiskFault';
    this.code = code;
  }
}
