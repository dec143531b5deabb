/**
 * The size limit of a request that is read before any login. The longest user name and password
 * fit, even as JSON escapes.
 */
export const LOGIN_BYTES_MAX: number = 16 * 1024;

/** The size limit of an HTTP request body. The largest valid request fits, even in base64. */
export const BODY_BYTES_MAX: number = 3 * 1024 * 1024;

/** Limits on the structure of a request. They bound the time and memory that decoding takes. */
export interface ShapeLimits {
  readonly depthMax: number;
  /** The limit on fields, list items, and the objects and lists themselves. */
  readonly itemsMax: number;
}

/**
 * The limits for the etcd API, as JSON and as protobuf. A transaction that is nested 16 deep has
 * about 50 levels in JSON.
 */
export const ETCD_SHAPE: ShapeLimits = { depthMax: 64, itemsMax: 50_000 };

/** For `/v1`. The largest valid request has 4 levels and about 2,000 items. */
export const V1_SHAPE: ShapeLimits = { depthMax: 8, itemsMax: 4_096 };
