import type { Operation } from './model.js';
import { describeValue, type Value } from './value.js';

export interface KvPut {
  readonly type: 'put';
  readonly key: string;
  readonly value: Value;
  /** For a leased key, the earliest true time at which the lease may expire or be revoked. */
  readonly leaseEndsFromMs?: number | undefined;
}

export interface KvGet {
  readonly type: 'get';
  readonly key: string;
}

export interface KvDelete {
  readonly type: 'delete';
  readonly key: string;
}

/** An operation on one key, either on its own or as a step of a transaction. */
export type KvAction = KvPut | KvGet | KvDelete;

export type KvOperator = '=' | '!=' | '<' | '>';

/**
 * A comparison in a transaction. A missing key has version and revisions 0. Of the value
 * comparisons, only `!=` holds for a missing key.
 */
export type KvCompare =
  | {
      readonly key: string;
      readonly target: 'value';
      readonly operator: KvOperator;
      readonly operand: Value;
    }
  | {
      readonly key: string;
      readonly target: 'version' | 'create-revision' | 'mod-revision';
      readonly operator: KvOperator;
      readonly operand: number;
    };

/** Runs `then` if every comparison holds, and `else` otherwise. All changes share one revision. */
export interface KvTxn {
  readonly type: 'txn';
  readonly compare: readonly KvCompare[];
  readonly then: readonly KvAction[];
  readonly else: readonly KvAction[];
}

export type KvInput = KvAction | KvTxn;

/** A spontaneous operation: the key is deleted because its lease ended. */
export interface KvExpire {
  readonly type: 'vanish';
  readonly put: KvPut;
}

/** A record in a reply. Undefined fields were not recorded and are not checked. */
export interface KvReplyRecord {
  readonly value: Value;
  readonly version?: number | undefined;
  readonly createRevision?: number | undefined;
  readonly modRevision?: number | undefined;
}

export type KvActionOutput =
  | { readonly type: 'put'; readonly version?: number | undefined }
  | { readonly type: 'get'; readonly record: KvReplyRecord | undefined }
  | { readonly type: 'delete'; readonly deleted?: number | undefined };

/**
 * The reply to an operation. `revision` is the revision of the change, or the revision that was
 * read if nothing changed.
 */
export type KvOutput = (
  | KvActionOutput
  | {
      readonly type: 'txn';
      readonly succeeded: boolean;
      /** One result for each action that ran, in order. */
      readonly results?: readonly KvActionOutput[] | undefined;
    }
) & { readonly revision?: number | undefined };

export type KvOperation = Operation<KvInput, KvOutput>;

/** The actions that may have run: both branches, unless the reply identifies one. */
export function possibleActions({ input, output }: KvOperation): readonly KvAction[] {
  if (input.type !== 'txn') return [input];
  if (output?.type !== 'txn') return [...input.then, ...input.else];
  return output.succeeded ? input.then : input.else;
}

/** The result of each action in a reply. */
export function replyResults(
  operation: KvOperation,
): readonly { readonly action: KvAction; readonly result: KvActionOutput | undefined }[] {
  const { input, output } = operation;
  if (output === undefined) return [];
  if (input.type !== 'txn') {
    return output.type === 'txn' ? [] : [{ action: input, result: output }];
  }
  const results = output.type === 'txn' ? output.results : undefined;
  return possibleActions(operation).map((action, at) => ({ action, result: results?.[at] }));
}

export function describeKv(input: KvInput | KvExpire, output: KvOutput | undefined): string {
  if (input.type === 'vanish') return `the lease of ${describeAction(input.put)} ends`;
  const at = output?.revision === undefined ? '' : ` @${output.revision}`;
  if (input.type !== 'txn') {
    const result = output?.type === 'txn' ? undefined : output;
    return `${describeAction(input)} → ${describeResult(result)}${at}`;
  }
  const compares = input.compare.map(describeCompare).join(' and ');
  const then = input.then.map(describeAction).join(', ');
  const otherwise = input.else.map(describeAction).join(', ');
  const asked = `if (${compares}) then [${then}] else [${otherwise}]`;
  if (output?.type !== 'txn') return `${asked} → unknown`;
  const results = (output.results ?? []).map(describeResult).join(', ');
  return `${asked} → ${output.succeeded ? 'then' : 'else'} [${results}]${at}`;
}

function describeAction(action: KvAction): string {
  if (action.type === 'put') return `put(${action.key}, ${describeValue(action.value)})`;
  return `${action.type}(${action.key})`;
}

function describeCompare({ key, target, operator, operand }: KvCompare): string {
  return `${target}(${key}) ${operator} ${describeValue(operand)}`;
}

function describeResult(result: KvActionOutput | undefined): string {
  switch (result?.type) {
    case 'put':
      return result.version === undefined ? 'ok' : `version ${result.version}`;
    case 'get':
      return result.record === undefined ? 'absent' : describeShown(result.record);
    case 'delete':
      return result.deleted === undefined ? 'ok' : `deleted ${result.deleted}`;
    default:
      return 'unknown';
  }
}

function describeShown({ value, version, createRevision, modRevision }: KvReplyRecord): string {
  const counts = [
    version === undefined ? [] : [`version ${version}`],
    createRevision === undefined ? [] : [`created at ${createRevision}`],
    modRevision === undefined ? [] : [`modified at ${modRevision}`],
  ].flat();
  return describeValue(value) + (counts.length === 0 ? '' : ` (${counts.join(', ')})`);
}
