import { damaged, StorageError } from './storage-error.js';

const UNWRITABLE_CODES: ReadonlySet<string> = new Set([
  'EACCES',
  'EPERM',
  'EROFS',
  'ENOTDIR',
  'EEXIST',
  'EISDIR',
  'ELOOP',
  'ENAMETOOLONG',
]);
const UNWRITABLE_TEXT =
  /permission denied|read-only file system|not a directory|not permitted|access (is )?denied/i;
/** LevelDB's messages for missing or truncated files. */
const LOSS_TEXT = /does not exist|no such file|missing files|\.ldb: invalid argument/i;
/** Like `LOSS_TEXT`, for Windows. There, a damaged `CURRENT` may also hold an invalid file name. */
const WINDOWS_LOSS_TEXT = /: (The system cannot find|File not found|The filename, |Invalid name)/;
const FULL_TEXT = /no space left|not enough space on|quota exceeded|file too large/i;

/**
 * Converts a LevelDB or file system error to a `StorageError`. `doing` describes the failed
 * operation.
 */
export function diskError(cause: unknown, doing: string): StorageError {
  if (cause instanceof StorageError) return cause;
  const { code, text } = rootOf(cause);
  const problem = `${doing}: ${text}`;
  if (code === 'LEVEL_LOCKED') {
    return new StorageError(
      'DATA_LOCKED',
      `${doing}: another process has locked this data directory. Stop that process, ` +
        'or choose another directory for a separate node',
      { cause },
    );
  }
  if (code === 'LEVEL_CORRUPTION' || LOSS_TEXT.test(text) || WINDOWS_LOSS_TEXT.test(text))
    return damaged(problem, cause);
  if (code === 'ENOSPC' || code === 'EDQUOT' || FULL_TEXT.test(text)) {
    return new StorageError('DISK_FULL', `${problem}. Free disk space, then try again`, {
      cause,
    });
  }
  if (UNWRITABLE_CODES.has(code) || UNWRITABLE_TEXT.test(text)) {
    return new StorageError(
      'DATA_UNWRITABLE',
      `${problem}. Make the data directory writable for this process. If another user has ` +
        'written to it, give all its files back with chown -R',
      { cause },
    );
  }
  return new StorageError('DISK_FAILED', `${problem}. ${remedyFor(text)}`, { cause });
}

function remedyFor(text: string): string {
  if (/too many open files in system|file table overflow/i.test(text)) {
    return "Raise the system's limit of open files (sysctl fs.file-max), then try again";
  }
  if (/too many open files|no file descriptors available/i.test(text)) {
    return 'Raise the limit of open files (LimitNOFILE in systemd, or ulimit -n), then try again';
  }
  return 'Check the disk before starting again';
}

/** The code and message of the innermost `cause`, because the LevelDB binding wraps errors. */
function rootOf(error: unknown): { readonly code: string; readonly text: string } {
  if (!(error instanceof Error)) return { code: '', text: String(error) };
  if (error.cause instanceof Error) return rootOf(error.cause);
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  return { code, text: error.message };
}
