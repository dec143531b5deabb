export type OutputFormat = 'table' | 'json';

/** The destination of a command's output, such as stdout. */
export interface Sink {
  readonly isTTY?: boolean;
  write(chunk: string | Uint8Array): Promise<void>;
}
