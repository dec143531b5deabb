import {
  DeleteObjectCommand,
  GetObjectCommand,
  PutObjectCommand,
  type S3Client,
  type S3ServiceException,
} from '@aws-sdk/client-s3';
import { FenceError } from '../fence-error.js';

/** The condition of a put: the object must have this ETag, or must not exist. */
export type Condition = { readonly IfMatch: string } | { readonly IfNoneMatch: '*' };

/** The objects under one prefix of a bucket. */
export class Bucket {
  readonly #client: S3Client;
  readonly #name: string;
  readonly #prefix: string;
  /** The result of `#probe`. It is cleared after a failure, so that the probe is repeated. */
  #verified: Promise<void> | undefined;

  constructor(client: S3Client, name: string, prefix: string) {
    this.#client = client;
    this.#name = name;
    this.#prefix = prefix;
  }

  async get(path: string): Promise<{ body: Buffer; etag: string } | undefined> {
    try {
      const { Body, ETag = '' } = await this.#client.send(new GetObjectCommand(this.#at(path)));
      const bytes = (await Body?.transformToByteArray()) ?? new Uint8Array();
      return { body: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), etag: ETag };
    } catch (error) {
      if ((error as Error).name === 'NoSuchKey') return undefined;
      throw error;
    }
  }

  async put(path: string, body: string | Uint8Array, condition?: Condition): Promise<void> {
    const content = { Body: body, ContentLength: Buffer.byteLength(body) };
    await this.#client.send(new PutObjectCommand({ ...this.#at(path), ...content, ...condition }));
  }

  /** Deletes objects that nothing refers to. A failure only wastes space, so it is ignored. */
  async discard(paths: readonly string[]): Promise<void> {
    const deletes = paths.map((path) => new DeleteObjectCommand(this.#at(path)));
    await Promise.allSettled(deletes.map((command) => this.#client.send(command)));
  }

  /** Throws UNSAFE_STORE if the server or an old SDK ignores the conditions of a put. */
  verify(): Promise<void> {
    this.#verified ??= this.#probe().catch((error: unknown) => {
      this.#verified = undefined;
      throw error;
    });
    return this.#verified;
  }

  /** Throws UNSAFE_STORE unless the server enforces conditional writes. */
  async #probe(): Promise<void> {
    const isRefused = (condition: Condition): Promise<boolean> =>
      this.put('probe', '', condition).then(
        () => false,
        (error: unknown) => isConflict(error) || Promise.reject(error),
      );
    const absent = { IfNoneMatch: '*' } as const;
    // The first put creates the object if it is missing.
    const refusesExisting = (await isRefused(absent)) || (await isRefused(absent));
    if (refusesExisting && (await isRefused({ IfMatch: `"${'0'.repeat(32)}"` }))) return;
    const message = 'the S3 server or the SDK ignores If-Match or If-None-Match: upgrade it';
    throw new FenceError('UNSAFE_STORE', message);
  }

  /** The bucket and key of an object, as the S3 commands take them. */
  #at(path: string): { Bucket: string; Key: string } {
    return { Bucket: this.#name, Key: this.#prefix + path };
  }
}

/** Whether a conditional put lost against another put. */
export function isConflict(error: unknown): boolean {
  const status = (error as Partial<S3ServiceException>).$metadata?.httpStatusCode;
  return status === 412 || status === 409;
}

/**
 * Whether the server answered with a 4xx status and the SDK sent the request only once. A proxy may
 * still have sent it more often.
 */
export function wasRejected(error: unknown): boolean {
  const { httpStatusCode = 0, attempts = 1 } = (error as S3ServiceException).$metadata ?? {};
  return httpStatusCode >= 400 && httpStatusCode < 500 && attempts === 1;
}
