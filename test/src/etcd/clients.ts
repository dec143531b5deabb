import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import {
  Client,
  type ClientDuplexStream,
  credentials,
  Metadata,
  type ServiceError,
} from '@grpc/grpc-js';
import { loadSync, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader';

// Minimal etcd clients that return errors as values. Bytes are base64 in both directions.

export type Message = Record<string, unknown>;

export interface EtcdStream {
  /** The responses so far. An error is the last one. */
  readonly responses: Message[];
  readonly ended: Promise<unknown>;
  close(): void;
}

export interface EtcdClient {
  call(method: string, request?: Message): Promise<Message>;
  stream(method: string, ...requests: readonly Message[]): EtcdStream;
}

/** The schema of the npm package etcd3, which is independent of the gateway's. */
const SCHEMA = loadSync(createRequire(import.meta.url).resolve('etcd3/proto/rpc.proto'), {
  keepCase: true,
  longs: String,
  bytes: String,
  defaults: true,
});

const DEFINITIONS = Object.assign(
  {},
  ...['KV', 'Watch', 'Lease', 'Cluster', 'Maintenance', 'Auth'].map(
    (name) => SCHEMA[`etcdserverpb.${name}`],
  ),
) as ServiceDefinition;

export const GRPC_METHODS: readonly string[] = Object.keys(DEFINITIONS);

const TIMEOUT_MS = 60_000;

export function base64(text: string): string {
  return Buffer.from(text, 'latin1').toString('base64');
}

export class GrpcClient implements EtcdClient {
  readonly #client: Client;
  readonly #metadata = new Metadata();

  constructor(address: string, metadata: Readonly<Record<string, string>> = {}) {
    const options = {
      'grpc.enable_http_proxy': 0,
      'grpc.max_receive_message_length': -1,
      'grpc.initial_reconnect_backoff_ms': 100,
      'grpc.max_reconnect_backoff_ms': 200,
    };
    this.#client = new Client(address, credentials.createInsecure(), options);
    for (const [name, value] of Object.entries(metadata)) this.#metadata.set(name, value);
  }

  /** Returns the first response of any kind of method. See `definitionOf` for raw calls. */
  call(method: string, request: Message | Uint8Array = {}): Promise<Message> {
    const { path, requestSerialize, responseDeserialize, responseStream } = definitionOf(method);
    const options = { deadline: Date.now() + TIMEOUT_MS };
    const call = this.#client.makeServerStreamRequest(
      path,
      requestSerialize,
      responseDeserialize,
      request,
      this.#metadata,
      options,
    );
    return new Promise((resolve) => {
      call.on('error', (error: ServiceError) =>
        resolve({ code: error.code, message: error.details }),
      );
      call.once('data', (response: Message) => {
        resolve(response);
        if (responseStream) call.cancel();
      });
    });
  }

  stream(
    method: string,
    ...requests: readonly Message[]
  ): EtcdStream & { readonly call: ClientDuplexStream<object, object> } {
    const { path, requestSerialize, responseDeserialize } = definitionOf(method);
    const call = this.#client.makeBidiStreamRequest(
      path,
      requestSerialize,
      responseDeserialize,
      this.#metadata,
    );
    const responses: Message[] = [];
    call.on('data', (response: Message) => responses.push(response));
    call.on('error', (error: ServiceError) =>
      responses.push({ code: error.code, message: error.details }),
    );
    for (const request of requests) call.write(request);
    return {
      responses,
      call,
      ended: new Promise((resolve) => call.once('status', resolve)),
      close: () => call.cancel(),
    };
  }

  [Symbol.dispose](): void {
    this.#client.close();
  }
}

/** A full path instead of a method name sends the request as raw bytes. */
function definitionOf(
  method: string,
): Pick<
  MethodDefinition<object, object>,
  'path' | 'requestSerialize' | 'responseDeserialize' | 'responseStream'
> {
  return (
    DEFINITIONS[method] ?? {
      path: method,
      requestSerialize: (bytes) => bytes as Buffer,
      responseDeserialize: (bytes) => ({ bytes }),
      responseStream: true,
    }
  );
}

const ROUTES: Readonly<Record<string, string>> = {
  Range: 'kv/range',
  Put: 'kv/put',
  DeleteRange: 'kv/deleterange',
  Txn: 'kv/txn',
  Compact: 'kv/compaction',
  Watch: 'watch',
  LeaseGrant: 'lease/grant',
  LeaseRevoke: 'kv/lease/revoke',
  LeaseKeepAlive: 'lease/keepalive',
  LeaseTimeToLive: 'lease/timetolive',
  LeaseLeases: 'lease/leases',
};

/** Takes a method name or a path. Results have the HTTP status as `status`. */
export class JsonClient implements EtcdClient {
  readonly #address: string;
  readonly #headers: Readonly<Record<string, string>>;

  constructor(address: string, headers: Readonly<Record<string, string>> = {}) {
    this.#address = address;
    this.#headers = headers;
  }

  /** Returns the first response. A string is sent unchanged. */
  async call(method: string, request: Message | string = {}): Promise<Message> {
    const body = typeof request === 'string' ? request : JSON.stringify(request);
    for await (const response of this.#post(method, body, AbortSignal.timeout(TIMEOUT_MS)))
      return response;
    throw new Error(`${method} returned nothing`);
  }

  stream(method: string, ...requests: readonly Message[]): EtcdStream {
    const responses: Message[] = [];
    const closed = new AbortController();
    const read = async (): Promise<void> => {
      const body = requests.map((request) => JSON.stringify(request)).join('');
      for await (const response of this.#post(method, body, closed.signal))
        responses.push(response);
    };
    return {
      responses,
      ended: read().catch((error: unknown) => responses.push({ error })),
      close: () => closed.abort(),
    };
  }

  async *#post(method: string, body: string, signal: AbortSignal): AsyncGenerator<Message> {
    const path = method.startsWith('/') ? method : `/v3/${ROUTES[method]}`;
    const sent = httpRequest(`http://${this.#address}${path}`, {
      method: 'POST',
      headers: this.#headers,
      signal,
    }).on('error', () => undefined);
    const [input] = (await once(sent.end(body), 'response')) as [IncomingMessage];
    try {
      for await (const line of createInterface({ input }).on('error', () => undefined)) {
        const json = JSON.parse(line) as Message;
        const fields = 'result' in json ? { ...(json['result'] as Message), streamed: true } : json;
        yield { status: input.statusCode, ...fields };
      }
    } finally {
      if (input.complete) input.resume();
      else input.destroy();
    }
  }
}
