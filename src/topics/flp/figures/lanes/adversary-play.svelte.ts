import type { StageContext } from '#player/stage.ts';
import { isLost, isWon, planDetour } from '../../engine/run/adversary-game.ts';
import { planTurn } from '../../engine/run/adversary-moves.ts';
import { getProtocolText } from '../../engine/run/captions.ts';
import type { flpEngine } from '../../engine/run/engine.ts';
import { findReceived } from '../../engine/run/rules.ts';
import type { FlpState, SentMessage } from '../../engine/run/types.ts';

export interface Hint {
  /** The message to deliver next. */
  readonly message: SentMessage;
  /** Name of that message, such as “p2’s report to p0”. */
  readonly name: string;
  /** Number of deliveries before that of the due message. */
  readonly delay: number;
}

/** The outcome and the help of the adversary's game. */
export class AdversaryPlay {
  readonly #stage: StageContext<typeof flpEngine>;

  constructor(stage: StageContext<typeof flpEngine>) {
    this.#stage = stage;
  }

  get #state(): FlpState {
    return this.#stage.frame.state;
  }

  /** `null` if the run is not the game. */
  readonly outcome: 'playing' | 'won' | 'lost' | null = $derived.by(() => {
    if (!this.#state.config.maxDelay) return null;
    return isLost(this.#state) ? 'lost' : isWon(this.#state) ? 'won' : 'playing';
  });

  /** `null` unless the reader has asked for a hint at this frame. */
  readonly hint: Hint | null = $derived.by(() => {
    const isOpen = this.#stage.controller?.selection.hint !== undefined;
    const detour = isOpen ? planDetour(this.#state) : null;
    if (!detour) return null;
    const message = findReceived(this.#state, detour[0]!)!;
    const [kind] = getProtocolText(this.#state.config.protocol)
      .formatMessage(message.message)
      .split(' ');
    return {
      message,
      name: `p${message.from}’s ${kind} to p${message.to}`,
      delay: detour.length - 1,
    };
  });

  /** The hint as a caption. */
  get remark(): string | undefined {
    if (!this.hint) return undefined;
    const { name, delay } = this.hint;
    const advice = `Deliver ${name} first${delay > 1 ? `, and then ${delay - 1} more` : ''}.`;
    if (this.#stage.controller!.selection.hint! > 0)
      return `That position could not be won, so the run went back. ${delay === 0 ? 'Deliver the due message.' : advice}`;
    return delay === 0
      ? 'The due message is safe now. Always deliver it when it is safe, and the configuration will soon repeat.'
      : `${advice} After that, the due message keeps the configuration bivalent.`;
  }

  /** Goes back to the latest frame from which the game can be won. */
  readonly rewind = (): void => {
    const { frame, frames, controller } = this.#stage;
    const run = frames.slice(0, frame.index + 1);
    controller!.goToFrame(run.findLastIndex(({ state }) => planDetour(state) !== null));
  };

  /** Opens the hint. Its selection is the number of frames by which it had to go back. */
  readonly showHint = (): void => {
    const { index } = this.#stage.frame;
    this.rewind();
    this.#stage.controller!.select('hint', index - this.#stage.frame.index);
  };

  readonly playTurn = (): void => {
    if (this.outcome !== 'won') this.rewind();
    this.#stage.controller!.actInTurn(planTurn(this.#state), 'The scheduler moves…');
  };
}
