import type { CampaignId } from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { bytesOf } from '../wire/byte-string.js';
import {
  bound,
  choice,
  expectLength,
  flag,
  name,
  optional,
  row,
  taggedRow,
  text,
  unknownTag,
} from '../wire/fields.js';
import { boundBytesMax, type WireLimits } from '../wire/limits.js';
import { WATCH_TARGET } from '../wire/tags.js';
import type { WatchTarget, WatchView } from './frames.js';
import { packOthers, readOthers } from '../commands/operations.js';

const ONLY = ['put', 'delete'] as const;

/**
 * Encodes a watch's options as `[only, previous]`: the only event type to deliver, if any, and
 * whether events include the key's previous record.
 */
export function packView({ only, previous }: WatchView): readonly unknown[] {
  return [only === undefined ? undefined : ONLY.indexOf(only), previous];
}

export function readView(value: unknown): WatchView {
  const fields = row(value, 'view', 2);
  return {
    only: optional(fields[0], (only) => choice(only, 'only', ONLY)),
    previous: flag(fields[1], 'previous'),
  };
}

export function packTarget(target: WatchTarget): readonly unknown[] {
  const tag = WATCH_TARGET[target.type];
  switch (target.type) {
    case 'range': {
      const end = target.end === undefined ? undefined : bytesOf(target.end);
      return [tag, bytesOf(target.start), end, ...packOthers(target.others)];
    }
    case 'election':
      return [tag, target.election];
    case 'elections':
      return [tag, target.prefix];
    case 'campaign':
      return [tag, target.election, target.campaignId];
    default:
      return assertNever(target);
  }
}

export function readTarget(value: unknown, limits: WireLimits): WatchTarget {
  const fields = taggedRow(value, 'target');
  const { nameCharsMax } = limits;
  const keyBytesMax = boundBytesMax(limits);
  switch (fields[0]) {
    case WATCH_TARGET.range:
      if (fields.length !== 4) expectLength(fields, 'target', 3);
      return {
        type: 'range',
        start: bound(fields[1], 'start', keyBytesMax),
        end: optional(fields[2], (end) => bound(end, 'end', keyBytesMax)),
        ...readOthers(fields[3], limits),
      };
    case WATCH_TARGET.election:
      expectLength(fields, 'target', 2);
      return { type: 'election', election: name(fields[1], 'election', nameCharsMax) };
    case WATCH_TARGET.elections:
      expectLength(fields, 'target', 2);
      return { type: 'elections', prefix: text(fields[1], 'prefix', nameCharsMax) };
    case WATCH_TARGET.campaign:
      expectLength(fields, 'target', 3);
      return {
        type: 'campaign',
        election: name(fields[1], 'election', nameCharsMax),
        campaignId: name<CampaignId>(fields[2], 'campaignId', nameCharsMax),
      };
    default:
      throw unknownTag('target', fields[0]);
  }
}
