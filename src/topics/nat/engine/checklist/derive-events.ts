import { comparePairs } from '../ice/checklist.ts';
import { findPair, listActivePairs } from '../ice/context.ts';
import { findSelectedPair } from '../ice/nominate.ts';
import { CREDENTIALS } from '../ice/pair.ts';
import { getIceAgents } from '../ice/run.ts';
import { hasPermission } from '../ice/schedule.ts';
import type { CandidatePair, IceState, PairTransition, ValidPair } from '../ice/types.ts';
import type { Payload } from '../net/payloads.ts';
import { describeDropper } from '../net/reasons.ts';
import type { NetEvent, NetState, Packet } from '../net/types.ts';
import type { PeerId } from '../pair.ts';
import type { ChecklistEvent, CheckReason, SentCheck } from './types.ts';

export const SIDES = ['a', 'b'] as const;

/** Returns the payload inside TURN Send and Data indications. */
const unwrapTurn = (payload: Payload): Payload =>
  payload.is === 'turn-send' || payload.is === 'turn-data' ? unwrapTurn(payload.payload) : payload;

/**
 * Identifies the connectivity check in a packet; `null` if it has none. Uses USERNAME, since a TURN
 * server forwards checks as its own packets.
 */
export function identifyCheck({ payload }: Packet): { side: PeerId; transaction: number } | null {
  const check = unwrapTurn(payload);
  if (check.is !== 'check') return null;
  const own = check.username.split(':')[1];
  const side = SIDES.find((s) => CREDENTIALS[s].ufrag === own);
  return side ? { side, transaction: check.transaction } : null;
}

/** Records the result of the transaction's earliest pending transmission. */
function endCheck(
  checks: readonly SentCheck[],
  side: PeerId,
  transaction: number,
  result: NonNullable<SentCheck['result']>,
  at: number,
): readonly SentCheck[] {
  const found = checks.find(
    (c) => c.side === side && c.transaction === transaction && c.result === null,
  );
  return found ? checks.map((c) => (c === found ? { ...c, result, endedAt: at } : c)) : checks;
}

/** Checklist events of one network step, and the updated log of check transmissions. */
export interface DerivedEvents {
  readonly events: readonly ChecklistEvent[];
  readonly checks: readonly SentCheck[];
}

/** Derives checklist events by comparing the network states before and after a step. */
export function deriveEvents(
  before: NetState,
  after: NetState,
  netEvents: readonly NetEvent[],
  sent: readonly SentCheck[],
): DerivedEvents {
  const [previous, current] = [getIceAgents(before), getIceAgents(after)];
  const events: ChecklistEvent[] = [];
  let checks = sent;
  for (const event of netEvents) {
    const derived = derivePacketEvents(event, after, checks);
    checks = derived.checks;
    events.push(...derived.events);
  }
  for (const side of SIDES) {
    if (previous[side] === current[side]) continue;
    const newChecks = listNewTransmissions(side, previous[side], current[side], after.now);
    checks = [...checks, ...newChecks];
    events.push(
      ...deriveAgentEvents(side, previous[side], current[side], checks, after.now, newChecks),
    );
  }
  return { events, checks };
}

/** Derives the events that agent states do not show: drops and 487 responses. */
function derivePacketEvents(
  event: NetEvent,
  after: NetState,
  checks: readonly SentCheck[],
): DerivedEvents {
  if (event.kind === 'drop') return deriveDropEvents(event, after, checks);
  if (event.kind !== 'receive' && event.kind !== 'emit') return { events: [], checks };
  const side = SIDES.find((s) => s === event.host);
  const payload = unwrapTurn(event.packet.payload);
  if (!side || (payload.is !== 'check-answer' && payload.is !== 'check-error')) {
    return { events: [], checks };
  }
  if (event.kind === 'receive') {
    const end = payload.is === 'check-answer' ? 'answered' : 'refused';
    return { events: [], checks: endCheck(checks, side, payload.transaction, end, after.now) };
  }
  const refuses = payload.is === 'check-error' && payload.code === 487;
  return {
    events: refuses ? [createRoleConflictEvent(side, payload.transaction, after, checks)] : [],
    checks,
  };
}

function createRoleConflictEvent(
  side: PeerId,
  transaction: number,
  net: NetState,
  checks: readonly SentCheck[],
): ChecklistEvent {
  const agents = getIceAgents(net);
  const sender = side === 'a' ? 'b' : 'a';
  const sent = checks.find((c) => c.side === sender && c.transaction === transaction);
  const pair = (sent && findPair(agents[sender], sent.pair)) ?? null;
  const { role } = agents[side];
  return { kind: 'refuses', side, role, pair, late: agents[sender].role !== role };
}

/** Derives the event for a dropped connectivity check; none for other packets. */
export function deriveDropEvents(
  event: Extract<NetEvent, { readonly kind: 'drop' }>,
  net: NetState,
  checks: readonly SentCheck[],
): DerivedEvents {
  const check = identifyCheck(event.packet);
  if (!check) return { events: [], checks };
  const { side, transaction } = check;
  const sent = checks.find((c) => c.side === side && c.transaction === transaction);
  const pair = sent && findPair(getIceAgents(net)[side], sent.pair);
  const left = endCheck(checks, side, transaction, 'died', net.now);
  if (!pair) return { events: [], checks: left };
  const isFirstNomination =
    sent.cause === 'nomination' &&
    !hasPeerReceivedNomination(getIceAgents(net), side, pair.component);
  const dropText = event.reason.code === 'by-hand' ? null : describeDropper(net.topology, event);
  const carried = isFirstNomination ? 'unheard nomination' : 'check';
  return { events: [{ kind: 'died', side, pair, words: dropText, carried }], checks: left };
}

/** Whether the peer of `side` has received any nomination for the component. */
function hasPeerReceivedNomination(
  agents: Readonly<Record<PeerId, IceState>>,
  side: PeerId,
  component: number,
): boolean {
  const peer = agents[side === 'a' ? 'b' : 'a'];
  const accepted = peer.pairs.some((p) => p.component === component && p.nomination === 'accepted');
  return accepted || findSelectedPair(peer, component) !== undefined;
}

/** Checks that were sent in a step: new transactions, and those that were sent once more. */
function listNewTransmissions(
  side: PeerId,
  previous: IceState,
  current: IceState,
  at: number,
): readonly SentCheck[] {
  return current.transactions.flatMap(({ id, purpose, sendCount }): readonly SentCheck[] => {
    if (purpose.is !== 'check') return [];
    const earlier = previous.transactions.find((t) => t.id === id)?.sendCount ?? 0;
    if (sendCount === earlier) return [];
    const { pair, cause } = purpose;
    return [
      {
        side,
        transaction: id,
        pair,
        at,
        cause,
        retransmission: sendCount - 1,
        result: null,
        endedAt: null,
      },
    ];
  });
}

function deriveAgentEvents(
  side: PeerId,
  previous: IceState,
  current: IceState,
  checks: readonly SentCheck[],
  now: number,
  newChecks: readonly SentCheck[],
): readonly ChecklistEvent[] {
  const events: ChecklistEvent[] = [];
  if (previous.phase === 'gathering' && current.phase !== 'gathering') {
    events.push({ kind: 'offers', side, candidates: current.local });
  }
  if (previous.checklist === null && current.checklist !== null) {
    const waiting = current.pairs.filter(({ state }) => state === 'Waiting').length;
    events.push({ kind: 'formed', side, waiting, of: current.pairs.length });
    return events;
  }
  if (previous.role !== current.role) {
    const isAfter487 = previous.tiebreaker !== current.tiebreaker;
    events.push({ kind: 'role', side, role: current.role, told: isAfter487 });
  }
  for (const { pair: id, cause, retransmission } of newChecks) {
    const pair = findPair(current, id);
    if (!pair) continue;
    events.push({
      kind: 'check',
      side,
      pair,
      cause,
      again: retransmission,
      why: getCheckReason(previous, pair, cause, retransmission, now),
    });
  }
  for (const pair of current.pairs)
    events.push(...derivePairEvents(side, previous, current, pair, checks, now));
  for (const valid of current.validList) {
    if (!valid.nominated || findSelectedPair(previous, valid.component)) continue;
    const { generatingPairId, local, remote } = valid;
    events.push({
      kind: 'selected',
      side,
      pair: generatingPairId,
      local,
      remote,
      role: current.role,
    });
  }
  if (previous.checklist !== 'Failed' && current.checklist === 'Failed')
    events.push({ kind: 'failed', side });
  return events;
}

/** Infers from the previous state why the pair was scheduled. */
function getCheckReason(
  previous: IceState,
  pair: CandidatePair,
  cause: SentCheck['cause'],
  again: number,
  now: number,
): CheckReason {
  const before = findPair(previous, pair.id);
  if (again > 0) return { is: 'silence', ms: now - (before?.lastSentAt ?? now) };
  if (cause === 'nomination') return { is: 'nomination' };
  if (cause === 'triggered') {
    if (before?.state === 'Succeeded') return { is: 'confirm' };
    const queued = pair.history.findLast(({ to }) => to === 'Waiting');
    return { is: queued?.cause === 'role-conflict' ? 'role' : 'came-in' };
  }
  if (before?.state === 'Frozen') return { is: 'idle' };
  const behind = listActivePairs(previous).filter(
    (p) => p.state === 'Waiting' && comparePairs(p, pair) < 0 && !hasPermission(previous, p),
  ).length;
  const thawed = pair.history.at(-2)?.cause === 'foundation-succeeded';
  return { is: 'highest', behind, thawed };
}

function derivePairEvents(
  side: PeerId,
  previous: IceState,
  current: IceState,
  pair: CandidatePair,
  checks: readonly SentCheck[],
  now: number,
): readonly ChecklistEvent[] {
  const before = findPair(previous, pair.id);
  if (before === pair) return [];
  if (!before) return [{ kind: 'learned', side, pair }];
  const events = pair.history
    .slice(before.history.length)
    // The `check` event already covers In-Progress.
    .filter(({ to }) => to !== 'In-Progress')
    .map((change) => createStateEvent(side, current, pair, change, checks, now));
  if (before.nomination !== 'accepted' && pair.nomination === 'accepted') {
    events.push({ kind: 'accepts', side, pair });
  }
  if (before.nomination !== 'wanted' && pair.nomination === 'wanted') {
    events.push({ kind: 'nominates', side, pair, hoped: getNominationWaitMs(current, pair, now) });
  }
  return events;
}

function createStateEvent(
  side: PeerId,
  current: IceState,
  pair: CandidatePair,
  { to, cause }: PairTransition,
  checks: readonly SentCheck[],
  now: number,
): ChecklistEvent {
  const answered = checks.findLast(
    (c) => c.side === side && c.pair === pair.id && c.result === 'answered' && c.endedAt === now,
  );
  const took = to === 'Succeeded' && answered ? now - answered.at : null;
  const valid = to === 'Succeeded' ? findValidPair(current, pair) : undefined;
  const seenAs = valid && valid.local.type !== pair.local.type ? valid.local : null;
  return { kind: 'state', side, pair, to, cause, took, seenAs };
}

const findValidPair = ({ validList }: IceState, { id }: CandidatePair): ValidPair | undefined =>
  validList.findLast(({ generatingPairId }) => generatingPairId === id);

const PENDING_STATES = ['Frozen', 'Waiting', 'In-Progress'];

/** Returns how long the agent waited for a better pair; `null` if none is pending. */
function getNominationWaitMs(current: IceState, pair: CandidatePair, now: number): number | null {
  const best = findValidPair(current, pair);
  const better = listActivePairs(current).some(
    (p) =>
      p.id !== pair.id && best && PENDING_STATES.includes(p.state) && comparePairs(p, best) < 0,
  );
  const valid = current.validList.filter(({ component }) => component === pair.component);
  return better ? now - Math.min(...valid.map(({ validatedAt }) => validatedAt)) : null;
}
