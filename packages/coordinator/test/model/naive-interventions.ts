import type { ClientCommand } from '../../src/index.js';
import type { NaiveCampaign, NaiveState } from './naive-state.js';

type Intervention = Extract<
  ClientCommand,
  { type: `election-${'evict' | 'transfer' | 'pause' | 'resume'}` }
>;

/** Models the operator commands: evict, transfer, pause and resume. */
export function intervene(model: NaiveState, command: Intervention): string {
  const { election } = command;
  const holders = model.holders(election);
  const leader = holders[0]?.token;
  switch (command.type) {
    case 'election-evict': {
      const evicted = holders.filter(({ token }) => token === command.expectToken);
      if (evicted.length === 0) return `FENCED ${election} ${leader}`;
      return endByWord(model, election, evicted, 'evicted', command.now);
    }
    case 'election-transfer': {
      const { expectToken } = command;
      const expected = holders.filter(({ token }) => token === expectToken);
      if (expectToken !== undefined && expected.length === 0) return `FENCED ${election} ${leader}`;
      const chosen = model.queue(election).find(({ id }) => id === command.to);
      if (chosen === undefined) return 'CANDIDATE_NOT_FOUND';
      const all = chosen.shared ? holders.slice(0, 1) : holders;
      const moved = expectToken === undefined ? all : expected;
      model.transfers += 1;
      chosen.preferred = model.transfers;
      const { permits } = model.settingsOf(election);
      const isFull = permits > 0 && holders.length >= permits;
      const joins = !isFull && [chosen, ...holders].every(({ shared }) => shared);
      const reply = endByWord(model, election, moved, 'transferred', command.now);
      if (joins) {
        model.history.recordAction(election, 'transferred');
        model.promote([election]);
      }
      return reply;
    }
    case 'election-pause': {
      const isNew = !model.paused.has(election);
      model.paused.add(election);
      if (!model.vacantSinceMs.has(election)) model.vacantSinceMs.set(election, model.nowMs);
      return endByWord(model, election, holders, isNew ? 'paused' : undefined, false);
    }
    case 'election-resume':
      if (!model.paused.delete(election)) return 'intervention 0 0';
      model.happened.push('resumed');
      model.history.recordAction(election, 'resumed');
      model.vacantSinceMs.set(election, model.nowMs);
      if (model.promote([election]) > 0) model.happened.push('promotion on resumption');
      return 'intervention 0 0';
  }
}

function endByWord(
  model: NaiveState,
  election: string,
  holders: readonly NaiveCampaign[],
  operatorAction: string | undefined,
  now: boolean,
): string {
  if (operatorAction !== undefined) model.happened.push(operatorAction);
  const leftMs = (holder: NaiveCampaign): number => Math.max(0, endOf(model, holder) - model.nowMs);
  const marked = holders.filter((holder) => leftMs(holder) > 0 && !now);
  const ended = holders.filter((holder) => !marked.includes(holder));
  const waitMs = Math.max(0, ...marked.map(leftMs));
  const overlapMs = Math.max(0, ...ended.map(leftMs)) - model.settingsOf(election).lockDelayMs;
  if (overlapMs > 0) model.happened.push('overlap');
  for (const holder of marked) {
    if (holder.endsAtMs === undefined) holder.operatorAction = operatorAction;
    holder.endsAtMs ??= model.nowMs + leftMs(holder);
  }
  if (operatorAction !== undefined && (holders.length === 0 || ended.length > 0)) {
    model.history.recordAction(election, operatorAction);
  }
  model.drop(ended, { released: false });
  if (holders.length === 0) model.promote([election]);
  for (const holder of ended) {
    const lease = model.lease(holder.lease);
    if (lease !== undefined) model.endIfReleased(lease);
  }
  return `intervention ${waitMs} ${Math.max(0, overlapMs)}`;
}

function endOf(model: NaiveState, holder: NaiveCampaign): number {
  return holder.endsAtMs ?? model.lease(holder.lease)?.expiresAtMs ?? model.nowMs;
}
