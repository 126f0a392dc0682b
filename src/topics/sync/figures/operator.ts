import type { StageContext } from '#player/stage.ts';
import type { SyncAction, SyncFrame, syncEngine } from '../engine/engine.ts';
import { listLostBookings } from '../engine/invariants.ts';
import {
  isUserAction,
  runScript,
  type Script,
  type ScriptStep,
  toScript,
} from '../engine/script.ts';
import { createState } from '../engine/state.ts';
import type { SyncConfig } from '../engine/types.ts';

type SyncStage = StageContext<typeof syncEngine>;

const MESSAGE_MS = 650;
/** Display time of a rebase or an overwrite, whose caption the reader should have time to read. */
const KEY_FRAME_MS = 3500;

const isKeyFrame = (frames: readonly SyncFrame[], { index, events, state }: SyncFrame): boolean =>
  events[0]?.kind === 'rebase' ||
  (index > 0 && listLostBookings(state).length > listLostBookings(frames[index - 1]!.state).length);

/** Turns a reader's presses into commands for the player. */
export class Operator {
  readonly #stage: SyncStage;
  /** Index of the frame at which the latest automatic delivery ends. */
  #deliveryEnd = 0;

  constructor(stage: SyncStage) {
    this.#stage = stage;
  }

  /** Takes an action. After a user's action, `deliversMessages` plays on until the system settles. */
  act(action: SyncAction, deliversMessages: boolean): void {
    const controller = this.#stage.controller!;
    if (!deliversMessages || !isUserAction(action)) {
      controller.act(action);
      return;
    }
    this.#finishDelivery();
    controller.act(action);
    if (controller.refusedAction) return;
    const { index, state } = this.#stage.frame;
    this.#take(runScript(state, ['settle']));
    this.#playFrom(index);
  }

  /**
   * Runs a script under other settings. Without a script it repeats the reader's run up to the
   * current frame, and plays that run from its first rebase or overwrite.
   */
  replay(config: SyncConfig, script?: Script): void {
    this.#finishDelivery();
    const { frame, frames, controller } = this.#stage;
    const steps = runScript(
      createState(config),
      script ?? toScript(frames.slice(0, frame.index + 1)),
    );
    controller?.configure?.(config);
    this.#take(steps);
    if (script) return;
    const replayed = this.#stage.frames.slice(0, steps.length + 1);
    const keyFrame = replayed.find((each) => isKeyFrame(replayed, each));
    if (keyFrame) this.#playFrom(keyFrame.index - 1);
  }

  /** Goes back to a frame, and plays from there to the current frame. */
  #playFrom(start: number): void {
    const { controller, frame, frames } = this.#stage;
    this.#deliveryEnd = frame.index;
    const durations = frames
      .slice(start + 1, frame.index + 1)
      .map((each) => [each.index, isKeyFrame(frames, each) ? KEY_FRAME_MS : MESSAGE_MS]);
    controller?.goToFrame(start);
    controller?.playTo?.(this.#deliveryEnd, Object.fromEntries(durations));
  }

  #take(steps: readonly ScriptStep[]): void {
    for (const { action } of steps) this.#stage.controller?.act(action);
  }

  /** Skips to the end of a delivery that is playing, so that a quick press does not fork the run. */
  #finishDelivery(): void {
    const { controller, frame } = this.#stage;
    if (controller?.isPlaying && frame.index < this.#deliveryEnd)
      controller.goToFrame(this.#deliveryEnd);
    this.#deliveryEnd = 0;
  }
}
