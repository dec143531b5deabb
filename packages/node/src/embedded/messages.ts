import type { RawSettings } from '../settings/settings-sources.js';

/** The argument of the node's process, as JSON. The only message that it receives means "close". */
export interface Launch {
  readonly values: RawSettings;
  readonly rejoin: boolean;
  readonly forceNewCluster: boolean;
  readonly fenceAbove: string | undefined;
}

export interface Ready {
  readonly type: 'ready';
  readonly id: string;
  readonly address: string;
  readonly endpoints: string;
}

/** What the node's process sends to the application. It exits after `failed`. */
export type Report =
  | Ready
  | { readonly type: 'failed'; readonly code: string; readonly message: string };
