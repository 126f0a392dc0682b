import { runToEnd } from '#core/slices.ts';
import {
  applyEventId,
  type Configuration,
  encodeConfiguration,
  listApplicableEvents,
} from '../graph.ts';
import type { Bit } from '../protocol.ts';
import type { ProtocolSpec } from '../protocols/index.ts';
import { TransitionSystem } from '../transition-system.ts';
import { getWaitReason, isTimeout, type ModelExtension } from './extensions.ts';
import { getProtocol } from './rules.ts';

/**
 * Counts over all configurations reachable from one input vector, with at most one crash at any
 * time.
 */
export interface OutcomeCounts {
  readonly configurations: number;
  /** Configurations in which both values are decided. */
  readonly conflicted: number;
  /** Configurations that no live process can change. */
  readonly terminal: number;
  /**
   * Terminal configurations in which all live processes have decided; `blocked` counts the rest.
   */
  readonly decided: number;
  readonly blocked: number;
}

interface CrashState {
  readonly configuration: Configuration;
  /** ID of the crashed process; -1 for none. */
  readonly stopped: number;
}

const MAX_CONFIGURATIONS = 400_000;

/**
 * Explores a protocol with up to one crash, in the plain or an extended model. The step bound on
 * message delay is ignored: it only removes runs.
 */
export function* countOutcomesSliced(
  spec: ProtocolSpec,
  inputs: readonly Bit[],
  extension: ModelExtension | null,
  sliceSize = 200,
): Generator<number, OutcomeCounts, void> {
  const system = new TransitionSystem(getProtocol(spec));
  const start = {
    configuration: { stateIds: system.getInitialStateIds(inputs), buffer: [] },
    stopped: -1,
  };
  const seen = new Map<string, CrashState>([[encodeState(start), start]]);
  let [conflicted, decided, blocked] = [0, 0, 0];
  let turn = 0;
  for (const [, state] of seen) {
    if (++turn % sliceSize === 0) yield seen.size;
    const next = [...listSuccessors(system, spec, state, extension)];
    if (state.stopped < 0) for (const p of inputs.keys()) visit({ ...state, stopped: p });
    for (const successor of next) visit(successor);
    const outputs = state.configuration.stateIds.map((id) => system.getState(id).output);
    if (outputs.includes(0) && outputs.includes(1)) conflicted += 1;
    if (next.length > 0) continue;
    if (outputs.every((output, p) => output !== null || p === state.stopped)) decided += 1;
    else blocked += 1;
  }
  return { configurations: seen.size, conflicted, terminal: decided + blocked, decided, blocked };

  function visit(state: CrashState): void {
    const key = encodeState(state);
    if (seen.has(key)) return;
    if (seen.size >= MAX_CONFIGURATIONS)
      throw new RangeError(`${spec.name} has more than ${MAX_CONFIGURATIONS} with a crash.`);
    seen.set(key, state);
  }
}

export const countOutcomes = (
  spec: ProtocolSpec,
  inputs: readonly Bit[],
  extension: ModelExtension | null,
): OutcomeCounts => runToEnd(countOutcomesSliced(spec, inputs, extension));

const encodeState = ({ configuration, stopped }: CrashState) =>
  `${stopped} ${encodeConfiguration(configuration)}`;

/** Yields the result of every allowed step that has an effect. */
function* listSuccessors(
  system: TransitionSystem,
  spec: ProtocolSpec,
  { configuration, stopped }: CrashState,
  extension: ModelExtension | null,
): Generator<CrashState> {
  const isTimeoutForbidden =
    extension !== null && mustWait(system, spec, { configuration, stopped }, extension);
  for (const event of listApplicableEvents(system, configuration)) {
    const p = system.getProcess(event);
    if (p === stopped) continue;
    const next = applyEventId(system, configuration, event);
    if (next === configuration) continue;
    if (isTimeoutForbidden && event === p) {
      const [before, updated] = [configuration, next].map((c) => system.getState(c.stateIds[p]!));
      if (isTimeout(spec, p, before!, updated!)) continue;
    }
    yield { configuration: next, stopped };
  }
}

function mustWait(
  system: TransitionSystem,
  spec: ProtocolSpec,
  { configuration, stopped }: CrashState,
  extension: ModelExtension,
): boolean {
  const localStates = configuration.stateIds.map((id) => system.getState(id));
  const envelopes = configuration.buffer.map((id) => system.getEnvelope(id));
  const stoppedFlags = localStates.map((_, p) => p === stopped);
  return getWaitReason(extension, spec, { localStates, envelopes, stopped: stoppedFlags }) !== null;
}
