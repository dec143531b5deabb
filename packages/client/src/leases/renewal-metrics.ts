/**
 * Renewal statistics for all leases of a client. Each attempt renews all of the leases together.
 */
export interface RenewalMetrics {
  /** The number of attempts that the cluster has answered. */
  readonly acknowledged: number;
  /** Attempts that failed or got no reply before the next one. */
  readonly missed: number;
  /** Round-trip time of the last acknowledged attempt, if any. */
  readonly roundTripMs: number | undefined;
  readonly roundTripMaxMs: number;
}
