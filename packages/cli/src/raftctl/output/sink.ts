export type OutputFormat = 'table' | 'json';

export interface Sink {
  readonly isTTY?: boolean;
  write(chunk: string | Uint8Array): Promise<void>;
}
