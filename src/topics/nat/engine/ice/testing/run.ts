import { createNetState } from '../../net/start.ts';
import { advance } from '../../net/step.ts';
import type { NetEvent, NetState } from '../../net/types.ts';
import { buildIceTopology, type IcePairConfig } from '../pair.ts';
import { getIceAgents, isIceSettled } from '../run.ts';
import type { CandidatePair, CandidateType, IceState, Role, ValidPair } from '../types.ts';

/** Final state of one agent. Times are in milliseconds from the start. */
export interface IceAgentResult {
  readonly checklist: IceState['checklist'];
  /** Selected pairs, ordered by component. */
  readonly selected: readonly ValidPair[];
  /** Candidate types of each selected pair. */
  readonly types: readonly { readonly local: CandidateType; readonly remote: CandidateType }[];
  readonly role: Role;
  readonly roleSwitches: number;
  readonly firstValidAtMs: number | null;
  readonly concludedAtMs: number | null;
  /** All pairs with their history, including removed ones. */
  readonly pairs: readonly CandidatePair[];
}

export interface IceOutcome {
  readonly a: IceAgentResult;
  readonly b: IceAgentResult;
  /** Whether both checklists are Completed. */
  readonly connected: boolean;
  /** Whether data goes through a TURN server; `null` where none goes. */
  readonly relayed: boolean | null;
  readonly frames: number;
  readonly endedAtMs: number;
}

/** Safety limit that no correct run reaches. */
const MAX_STEPS = 60_000;

/** State and events after one network step. */
export interface IceFrame {
  readonly state: NetState;
  readonly events: readonly NetEvent[];
}

/**
 * Yields every frame from the initial state until ICE settles or, if given, until the time `until`
 * in milliseconds.
 */
export function* generateIceFrames(
  config: IcePairConfig,
  seed: number,
  until: number | null = null,
): Generator<IceFrame> {
  let state = createNetState(buildIceTopology(config), seed);
  yield { state, events: [] };
  for (let step = 1; step < MAX_STEPS; step += 1) {
    const [due] = state.queue;
    const over = until === null ? isIceSettled(state) : !due || due.at > until;
    if (over) return;
    const stepped = advance(state);
    state = stepped.state;
    yield stepped;
  }
}

function summarizeAgent({
  checklist,
  validList,
  role,
  roleSwitches,
  pairs,
  ...agent
}: IceState): IceAgentResult {
  const selected = validList
    .filter(({ nominated }) => nominated)
    .toSorted((a, b) => a.component - b.component);
  return {
    checklist,
    selected,
    types: selected.map(({ local, remote }) => ({ local: local.type, remote: remote.type })),
    role,
    roleSwitches,
    firstValidAtMs: agent.firstValidAt,
    concludedAtMs: agent.concludedAt,
    pairs,
  };
}

/** Plays two ICE agents to their end, packet by packet. */
export function runIce(config: IcePairConfig, seed: number): IceOutcome {
  let last: NetState | null = null;
  let frames = 0;
  for (const { state } of generateIceFrames(config, seed)) {
    last = state;
    frames += 1;
  }
  const agents = getIceAgents(last!);
  const [a, b] = [summarizeAgent(agents.a), summarizeAgent(agents.b)];
  const connected = [a, b].every(({ checklist }) => checklist === 'Completed');
  const through = [...a.types, ...b.types].flatMap(({ local, remote }) => [local, remote]);
  return {
    a,
    b,
    connected,
    relayed: connected ? through.includes('relayed') : null,
    frames,
    endedAtMs: last!.now,
  };
}
