import type { StageController } from '#player/stage.ts';
import { getSupportedLevel } from '../engine/display/level-names.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import { atLevel, type Setup } from '../engine/simulator/setup.ts';

type Controller = StageController<typeof simulatorEngine>;

/** Applies a change of settings. Both sessions get the same level, which the database has to have. */
export function patchSetup(setup: Setup, patch: Partial<Setup>): Setup {
  const patched = { ...setup, ...patch };
  return atLevel(patched, getSupportedLevel(patched.system, patched.level));
}

export function changeSettings(controller: Controller, setup: Setup, patch: Partial<Setup>): void {
  const { system, level, again } = patchSetup(setup, patch);
  controller.act({ type: 'configure', system, level, again });
}

/** Plays an interleaving from its first statement. */
export function replayOrder(controller: Controller, order: string): void {
  controller.act({ type: 'select', order });
  controller.playToEnd('story');
}
