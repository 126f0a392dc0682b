import { getProtocolText } from '../../engine/run/captions.ts';
import { isLate } from '../../engine/run/cycle.ts';
import { flpEngine } from '../../engine/run/engine.ts';
import { listOutcomes, toDelivery } from '../../engine/run/rules.ts';
import type { FlpState, SentMessage, StepAction } from '../../engine/run/types.ts';
import type { Valency } from '../../engine/valency.ts';

/** Returns the valency of a state: `null` outside the graph, `undefined` if it is not shown. */
export type ValencyReader = (state: FlpState) => Valency | null | undefined;

/** Button at the end of a lane: a message in flight, all late ones, or a process's first step. */
export interface Chip {
  readonly id: string;
  readonly title: string;
  readonly note: string;
  /** Message and sender for screen readers, if the title and the note do not name them. */
  readonly hiddenName?: string;
  /** The message that a press delivers; `null` for a first step. */
  readonly message: SentMessage | null;
  readonly isLate: boolean;
  /** Whether the rules of the game forbid the step now. */
  readonly isRefused: boolean;
  /** Valency after the step; `undefined` if it is not shown. */
  readonly valency: Valency | null | undefined;
  readonly action: StepAction;
}

/** Lists the buttons of process p, oldest first. The late messages share that of their oldest. */
export function listChips(state: FlpState, p: number, readValency: ValencyReader): readonly Chip[] {
  if (state.stopped[p]) return [];
  const text = getProtocolText(state.config.protocol);
  const pending = state.buffer.filter(({ to }) => to === p);
  const late = pending.filter((message) => isLate(state, message));
  const complete = (chip: Omit<Chip, 'isRefused' | 'valency'>): Chip => {
    const isRefused = flpEngine.refusalReason(state, chip.action) !== null;
    if (isRefused) return { ...chip, isRefused, valency: undefined };
    const next = chip.isLate ? state : flpEngine.step(state, chip.action).state;
    return { ...chip, isRefused, valency: readValency(next) };
  };
  const chips = pending.flatMap((message): readonly Chip[] => {
    const [id, title] = [`message ${message.id}`, text.formatMessage(message.message)];
    if (late.includes(message)) {
      if (message !== late[0]) return [];
      const words = {
        title: `too late${late[1] ? ` ×${late.length}` : ''}`,
        note: 'no effect',
        hiddenName: `${title} from p${message.from}`,
      };
      return [
        complete({ id, ...words, message, isLate: true, action: toDelivery(state, message) }),
      ];
    }
    const round = `round ${text.getRound!(message.message)}`;
    const isOtherRound = text.getRole!(state.localStates[p]!, p) !== round && state.firstStep[p];
    return listCoins(state, message).map((coins, i) => {
      const detail = coins ? `coin ${coins}` : isOtherRound ? round : '';
      return complete({
        id: i === 0 ? id : `${id} ${coins}`,
        title,
        note: detail ? `p${message.from}, ${detail}` : `from p${message.from}`,
        message,
        isLate: false,
        action: toDelivery(state, message, coins),
      });
    });
  });
  if (state.firstStep[p] !== null) return chips;
  const words = { id: `start ${p}`, title: 'start', note: 'no message' };
  const action = { type: 'step', p, message: null } as const;
  return [complete({ ...words, message: null, isLate: false, action }), ...chips];
}

/** Lists the results of a delivery's coin tosses among which the scheduler chooses. */
const listCoins = (state: FlpState, { to, message }: SentMessage): readonly string[] =>
  state.config.protocol.tie === 'coin' && !state.config.hatch
    ? listOutcomes(state, to, message).map(({ coins }) => coins)
    : [''];

/** Number of buttons that fit into a lane beside an article's text. */
const MAX_BUTTONS = 6;

/**
 * Selects the chips that a lane shows. If they do not all fit, one button turns the page. The first
 * page has the hinted message, or else the oldest.
 */
export function selectPage<T>(
  chips: readonly T[],
  hintedIndex: number,
  turns: number,
): readonly T[] {
  if (chips.length <= MAX_BUTTONS) return chips;
  const size = MAX_BUTTONS - 1;
  const page =
    (Math.floor(Math.max(0, hintedIndex) / size) + turns) % Math.ceil(chips.length / size);
  const start = Math.min(page * size, chips.length - size);
  return chips.slice(start, start + size);
}
