import type { ConnectOptions } from '@raftd/client';

/** The first message to a sample worker: its name, and how to connect to the cluster. */
export interface WorkerTask {
  readonly id: string;
  readonly endpoints: string;
  readonly options: ConnectOptions;
}

export type WorkerCommand = 'freeze' | 'fencing-on' | 'fencing-off';

export type WorkerReport =
  | { readonly type: 'leading'; readonly token: string }
  | { readonly type: 'standby' | 'frozen' }
  | { readonly type: 'written' | 'refused'; readonly invoice: number; readonly token: string };
