export type {
  ActivityEvent,
  ClusterView,
  ElectionDetail,
  ElectionRow,
  Holder,
  JobDetail,
  JobPage,
  JobRow,
  KeyRow,
  LedgerRow,
  NodeRow,
  Page,
  PlaygroundView,
  ProcessState,
  RefusedWrite,
} from './api.js';
export { ASSET_PATHS, send, sendAsset, sendJson } from './assets.js';
