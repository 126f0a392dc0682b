import { capitalize, formatCount } from '#core/format.ts';
import type { IcePairConfig } from '../ice/pair.ts';
import { getIceAgents } from '../ice/run.ts';
import type { CandidateType, IceCandidate, PairState } from '../ice/types.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import type { PeerId } from '../pair.ts';
import { SIDES } from './derive-events.ts';
import type { ChecklistEvent, ChecklistState, CheckReason } from './types.ts';

const formatPeer = (side: PeerId): string => side.toUpperCase();
const formatOtherPeer = (side: PeerId): string => (side === 'a' ? 'B' : 'A');
const formatCandidate = (c: IceCandidate): string =>
  `${CANDIDATE_TYPE_LABELS[c.type]} ${formatEndpoint(c)}`;

type EventOfKind<Kind extends ChecklistEvent['kind']> = Extract<
  ChecklistEvent,
  { readonly kind: Kind }
>;

/** The figure's one-word names of the candidate types of RFC 8445 §5.1.1. */
export const CANDIDATE_TYPE_LABELS: Readonly<Record<CandidateType, string>> = {
  host: 'host',
  'server-reflexive': 'srflx',
  'peer-reflexive': 'prflx',
  relayed: 'relay',
};

/** Names of components 1 and 2. RFC 8445 §4. */
export const COMPONENT_NAMES = ['RTP', 'RTCP'] as const;

/** Formats a pair, with its component if there are several. */
type PairFormatter = (pair: {
  readonly local: IceCandidate;
  readonly remote: IceCandidate;
}) => string;

export const createPairFormatter =
  ({ components }: IcePairConfig): PairFormatter =>
  ({ local, remote }) => {
    // A reflexive local candidate is shown as its base. RFC 8445 §6.1.2.4.
    const from = local.type === 'relayed' ? 'relay' : 'host';
    const pair = `${from} → ${CANDIDATE_TYPE_LABELS[remote.type]}`;
    return components === 1 ? pair : `${pair} (${COMPONENT_NAMES[local.component - 1]})`;
  };

export const PAIR_STATE_LABELS: Readonly<Record<PairState, string>> = {
  Frozen: 'Frozen',
  Waiting: 'Waiting',
  'In-Progress': 'In progress',
  Succeeded: 'Succeeded',
  Failed: 'Failed',
};

function describeCheckReason(side: PeerId, why: CheckReason): string {
  switch (why.is) {
    case 'highest': {
      const first = why.thawed
        ? 'Another pair of its foundation has succeeded, and that has thawed it.'
        : 'Of the pairs that wait it has the highest priority.';
      const later = `${formatCount(why.behind, 'higher one has', 'higher ones have')} to wait until the TURN server permits it.`;
      return why.behind > 0
        ? `Of those that may be sent it has the highest priority: ${later}`
        : first;
    }
    case 'idle':
      return 'No pair was waiting and none of its foundation is in progress, so it is thawed.';
    case 'came-in':
      return `It jumps the queue, since a check from ${formatOtherPeer(side)} came in for it.`;
    case 'role':
      return 'It jumps the queue, since its last check claimed a role that is no longer so.';
    case 'confirm':
      return `After the change of roles it asks once more whether ${formatOtherPeer(side)} is controlled.`;
    case 'nomination':
      return 'This time with USE-CANDIDATE, which nominates the pair.';
    case 'silence':
      return `For ${why.ms} ms there was no answer.`;
  }
}

function describeStateChange(event: EventOfKind<'state'>, formatPair: PairFormatter): string {
  const { side, pair, to, cause, took, seenAs } = event;
  const [agentName, peer, pairText] = [formatPeer(side), formatOtherPeer(side), formatPair(pair)];
  if (to === 'Succeeded') {
    const after = took === null ? '' : ` after ${took} ms`;
    const seen = seenAs ? ` ${peer} saw ${agentName} as ${formatCandidate(seenAs)}.` : '';
    return `${agentName}’s check of ${pairText} is answered${after}: the pair has succeeded.${seen}`;
  }
  if (to === 'Failed')
    return `${agentName} gives up on ${pairText}: ${FAILURE_TEXTS[cause] ?? 'it has failed'}.`;
  if (cause === 'triggered') {
    return `A check from ${peer} comes in at ${agentName} for ${pairText}. So ${agentName} queues its own check of that pair ahead of the ordinary ones.`;
  }
  if (cause === 'role-conflict') {
    return `${agentName} has to check ${pairText} again, in its new role.`;
  }
  return `${agentName}’s pair ${pairText} is thawed: another one of its foundation has succeeded.`;
}

const FAILURE_TEXTS: Readonly<Record<string, string>> = {
  timeout: 'it was asked seven times, and never answered',
  error: 'the check was refused',
  asymmetry: 'the answer came from another address than the check went to',
  'no-permission': 'the TURN server does not permit sending there',
};

/** Definition of a foundation. RFC 8445 §5.1.1.3. */
const FOUNDATION_TEXT = 'candidates of the same types, from the same machines and servers';

/** A success unfreezes the pairs of its foundation. RFC 8445 §7.2.5.3.3. */
function describeUnfreezing(
  thawed: readonly EventOfKind<'state'>[],
  formatPair: PairFormatter,
): string {
  const [first] = thawed;
  return thawed.length === 1
    ? `That thaws ${formatPair(first!.pair)}: it is of the same foundation, so it is likely to work too.`
    : `That thaws ${thawed.length} pairs of the same foundation: they are likely to work too.`;
}

function describeCheck(
  { side, pair, cause, again, why }: EventOfKind<'check'>,
  formatPair: PairFormatter,
): string {
  const more = again > 0 || why.is === 'nomination' || why.is === 'confirm' ? ' again' : '';
  const reason =
    why.is === 'silence' && cause === 'nomination'
      ? `For ${why.ms} ms its nomination was not answered, so it goes out once more, with USE-CANDIDATE as before.`
      : describeCheckReason(side, why);
  return `${formatPeer(side)} checks ${formatPair(pair)}${more}. ${reason}`;
}

function describeDrop(
  { side, pair, words, carried }: EventOfKind<'died'>,
  formatPair: PairFormatter,
): string {
  const check = `${formatPeer(side)}’s check of ${formatPair(pair)}`;
  const fate =
    words === null ? `${check} is lost, by hand.` : `${check} dies. ${capitalize(words)}.`;
  if (carried === 'check') return fate;
  return `${fate} It was the nomination: ${formatOtherPeer(side)} has not heard it and selects nothing yet, nor may ${formatPeer(side)} before it is answered.`;
}

/** Lists the gathered candidates, merging those that differ only in the port. */
function describeCandidates({ side, candidates }: EventOfKind<'offers'>): string {
  const alike = (c: IceCandidate, d: IceCandidate) => c.type === d.type && c.ip === d.ip;
  const firsts = candidates.filter((c, i) => candidates.findIndex((d) => alike(c, d)) === i);
  const each = firsts.map((first) => {
    const ports = candidates.filter((c) => c !== first && alike(c, first)).map((c) => c.port);
    return [formatCandidate(first), ...ports.map((port) => `:${port}`)].join(' and ');
  });
  return `${formatPeer(side)} sends ${formatOtherPeer(side)} its candidates: ${each.join(', ')}.`;
}

/** The lead event of a caption also explains foundations. */
function describeChecklist({ side, waiting, of }: EventOfKind<'formed'>, isLead: boolean): string {
  const frozen = of - waiting;
  const intro = `${formatPeer(side)} pairs its candidates with ${formatOtherPeer(side)}’s, which makes ${formatCount(of, 'pair', 'pairs')} to check`;
  if (frozen === 0) {
    return `${intro}, the highest priority first.`;
  }
  if (!isLead)
    return `${intro}: ${formatCount(waiting, 'waits', 'wait')}, and ${formatCount(frozen, 'is', 'are')} frozen.`;
  return `${intro}. Two are of one foundation if they have ${FOUNDATION_TEXT}: the first of each waits, and ${formatCount(frozen, 'other is', 'others are')} frozen until it has succeeded or nothing else waits.`;
}

function describeSelection(
  event: EventOfKind<'selected'>,
  { components }: IcePairConfig,
  formatPair: PairFormatter,
): string {
  const why =
    event.role === 'controlling'
      ? `${formatOtherPeer(event.side)} has agreed to it`
      : `${formatOtherPeer(event.side)} has nominated it`;
  const which = components === 1 ? '' : ` for ${COMPONENT_NAMES[event.local.component - 1]}`;
  return `${formatPeer(event.side)} selects ${formatPair(event)}: ${why}. The other pairs${which} no longer matter.`;
}

function describeRoleConflict(
  { side, role, pair, late }: EventOfKind<'refuses'>,
  formatPair: PairFormatter,
): string {
  const [agentName, peer] = [formatPeer(side), formatOtherPeer(side)];
  const pairText = pair ? ` of ${formatPair(pair)}` : '';
  const follows = late
    ? `${peer} sent it before it gave way, so nothing more follows.`
    : `By the tiebreakers ${agentName} stays so, and ${peer} is to give way.`;
  return `${agentName} answers ${peer}’s check${pairText} with 487, Role Conflict, since it claims to be ${role} too. ${follows}`;
}

/** `isLead` is true for the first event of a caption. */
function describeEvent(event: ChecklistEvent, config: IcePairConfig, isLead: boolean): string {
  const formatPair = createPairFormatter(config);
  switch (event.kind) {
    case 'offers':
      return describeCandidates(event);
    case 'formed':
      return describeChecklist(event, isLead);
    case 'check':
      return describeCheck(event, formatPair);
    case 'state':
      return describeStateChange(event, formatPair);
    case 'learned':
      return `A check comes in at ${formatPeer(event.side)} from ${formatEndpoint(event.pair.remote)}, which is not on its checklist. That makes a new pair, ${formatPair(event.pair)}, whose check goes ahead of the ordinary ones.`;
    case 'refuses':
      return describeRoleConflict(event, formatPair);
    case 'role':
      return event.told
        ? `${formatPeer(event.side)} was answered with 487, and is ${event.role} from now on.`
        : `${formatOtherPeer(event.side)}’s check claims the role that ${formatPeer(event.side)} has. By the tiebreakers ${formatPeer(event.side)} gives way, and is ${event.role} from now on.`;
    case 'nominates':
      return event.hoped === null
        ? `${formatPeer(event.side)} nominates ${formatPair(event.pair)}: no better pair can come any more.`
        : `${formatPeer(event.side)} nominates ${formatPair(event.pair)}. It has hoped for a better pair for ${event.hoped} ms, and hopes no longer.`;
    case 'accepts':
      return `${formatPeer(event.side)} takes the nomination of ${formatPair(event.pair)}, and selects it once its own check succeeds.`;
    case 'selected':
      return describeSelection(event, config, formatPair);
    case 'died':
      return describeDrop(event, formatPair);
    case 'failed':
      return `${formatPeer(event.side)} has no pair left to check: its checklist has failed.`;
  }
}

/** Order in which simultaneous events compete to lead the caption. */
const EVENT_PRIORITY: readonly ChecklistEvent['kind'][] = [
  'selected',
  'died',
  'role',
  'refuses',
  'learned',
  'check',
  'state',
  'accepts',
  'nominates',
  'offers',
  'formed',
  'failed',
];

/** Event kinds that may follow each lead event in a caption. */
const SECONDARY_EVENTS: Readonly<
  Partial<Record<ChecklistEvent['kind'], readonly ChecklistEvent['kind'][]>>
> = {
  state: ['nominates', 'failed', 'accepts'],
  offers: ['formed'],
  learned: ['accepts'],
};

export function caption(state: ChecklistState, events: readonly ChecklistEvent[]): string {
  if (events.length === 0) return describeIdleState(state);
  const thaws = (e: ChecklistEvent): e is EventOfKind<'state'> =>
    e.kind === 'state' && e.cause === 'foundation-succeeded';
  const sorted = events.toSorted(
    (x, y) =>
      EVENT_PRIORITY.indexOf(x.kind) - EVENT_PRIORITY.indexOf(y.kind) ||
      Number(thaws(x)) - Number(thaws(y)),
  );
  const first = sorted[0]!;
  const beside = sorted.slice(1).find((e) => SECONDARY_EVENTS[first.kind]?.includes(e.kind));
  const thawed = sorted.filter(thaws);
  const queued = sorted.filter((e) => e.kind === 'state' && e.cause === 'role-conflict');
  const sentences = [describeEvent(first, state.config, true)];
  if (beside) sentences.push(describeEvent(beside, state.config, false));
  else if (first.kind === 'state' && first.to === 'Succeeded' && thawed.length > 0) {
    sentences[0] = describeEvent({ ...first, seenAs: null }, state.config, true);
    sentences.push(describeUnfreezing(thawed, createPairFormatter(state.config)));
  } else if (first.kind === 'role' && queued.length > 0) {
    sentences.push(
      `It sends ${formatCount(queued.length, 'check', 'checks')} again in its new role.`,
    );
  }
  return sentences.join(' ');
}

/** Describes the initial or final state. */
function describeIdleState({ config, net, checks }: ChecklistState): string {
  const agents = getIceAgents(net);
  if (checks.length === 0 && net.now === 0) {
    const [a, b] = [
      formatDeviceKind(getDeviceKind(config.a)),
      formatDeviceKind(getDeviceKind(config.b)),
    ];
    const roles =
      agents.a.role === agents.b.role
        ? `Both believe that they are ${agents.a.role}`
        : `A is ${agents.a.role}, B is ${agents.b.role}`;
    const needs =
      config.components === 1
        ? ''
        : ' Two components need a pair each: RTP, and RTCP with a port of its own.';
    const kinds = a === b ? `In front of both: ${a}` : `In front of A: ${a}; in front of B: ${b}`;
    return `${kinds}; ${config.turn ? 'there is a TURN server' : 'there is no TURN server'}. ${roles}, and neither has a checklist yet.${needs}`;
  }
  const [done, lost] = [
    SIDES.filter((s) => agents[s].checklist === 'Completed'),
    SIDES.filter((s) => agents[s].checklist !== 'Completed'),
  ];
  const pair = config.components === 1 ? 'a pair' : 'a pair for RTP and one for RTCP';
  if (lost.length === 0) return `Both have selected ${pair}, and ICE is completed.`;
  if (done.length === 0)
    return `Neither has selected ${pair}: there is no way from one to the other.`;
  return `${formatPeer(done[0]!)} has selected ${pair}, and ${formatPeer(lost[0]!)} has not.`;
}
