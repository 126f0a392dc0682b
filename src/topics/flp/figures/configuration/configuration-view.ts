import type { Bit } from '../../engine/protocol.ts';
import { getProtocolText, hasNoEffect, previewStep } from '../../engine/run/captions.ts';
import { formatProcess, listOutcomes, toDelivery } from '../../engine/run/rules.ts';
import type { FlpAction, FlpFrame, FlpState } from '../../engine/run/types.ts';

/** A buffered message, as shown below its receiver. */
export interface MessageView {
  readonly id: number;
  readonly from: number;
  /** Name of the process `from`. */
  readonly sender: string;
  readonly text: string;
  /** `null` if the protocol has no rounds. */
  readonly round: number | null;
  /** Whether its receiver would ignore the message. */
  readonly isLate: boolean;
  /** Whether this frame's step has sent the message. */
  readonly isNew: boolean;
  readonly action: FlpAction;
}

export interface ProcessView {
  readonly p: number;
  readonly name: string;
  /** Noun such as `bank`; `null` if the run has none. */
  readonly party: string | null;
  readonly role: string;
  readonly state: string;
  readonly output: Bit | null;
  /** Meaning of the output, such as `commit`. */
  readonly outcome: string | null;
  readonly hasCrashed: boolean;
  /** Whether the process took this frame's step. */
  readonly isActive: boolean;
  readonly messages: readonly MessageView[];
}

/** Lists the state of each process, with the buffered messages that are addressed to it. */
export function listProcesses({
  state,
  events,
}: Pick<FlpFrame, 'state' | 'events'>): readonly ProcessView[] {
  const text = getProtocolText(state.config.protocol);
  const step = events.find((event) => event.kind === 'step');
  return state.localStates.map((local, p) => ({
    p,
    name: formatProcess(p),
    party: state.config.parties?.[p] ?? null,
    role: text.getRole?.(local, p) ?? `input ${local.input}`,
    state: text.describeState(local, p, state.localStates.length),
    output: local.output,
    outcome: local.output === null ? null : (text.outcomes?.[local.output] ?? null),
    hasCrashed: state.stopped[p]!,
    isActive: step?.p === p,
    messages: listMessages(state, p, step !== undefined),
  }));
}

function listMessages(state: FlpState, p: number, hasStepped: boolean): readonly MessageView[] {
  const text = getProtocolText(state.config.protocol);
  const pending = state.buffer.filter(({ to }) => to === p);
  return pending.map((each): MessageView => {
    const { id, from, message, sent } = each;
    const record = previewStep(state, p, message);
    const coins =
      state.config.hatch === 'fair-coin' ? '' : listOutcomes(state, p, message)[0]!.coins;
    return {
      id,
      from,
      sender: state.config.parties?.[from] ?? formatProcess(from),
      text: text.formatMessage(message),
      round: text.getRound?.(message) ?? null,
      isLate: hasNoEffect(record),
      isNew: hasStepped && sent === state.steps,
      action: toDelivery(state, each, coins),
    };
  });
}

/** Whether a protocol has few enough messages in flight for one row per receiver. */
export const hasFewMessages = ({ config }: FlpState): boolean =>
  config.protocol.name.startsWith('two-phase') || config.protocol.name === 'leader';
