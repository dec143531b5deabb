import type { ConnectOptions } from '@raftd/client';

export interface WorkerTask {
  readonly id: string;
  readonly endpoints: string;
  readonly options: ConnectOptions;
}

export type WorkerCommand = 'freeze' | 'fencing-on' | 'fencing-off';

export type WorkerReport =
  | { readonly type: 'leading' | 'standby' | 'frozen' }
  | { readonly type: 'written' | 'refused'; readonly invoice: number; readonly token: string };
