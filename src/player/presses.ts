import { listOwnFrames } from '#core/line-of-play.ts';
import { isLive } from '#core/live.ts';
import { prepareAction } from '#core/pending.ts';
import { isSettingAction } from '#core/setting-actions.ts';
import type { Player } from './player.svelte.ts';

/** When a press takes effect, and what it does to the playback. */

/**
 * Returns the index of the frame at which to take an action: the one that the reader sees. While an
 * earlier press plays on, the action follows that press's remaining actions, which it would
 * otherwise cut off, and waits for its end if it is possible only there.
 */
export function findActionFrame(player: Player, action: unknown): number {
  const { scenario, branch, frames, index, consequencesEnd: end } = player;
  if (end === null) return index;
  const own = listOwnFrames(scenario, branch);
  const earliest = own.findLast((each) => each > index && each <= end) ?? index;
  const isLegalAt = (at: number): boolean =>
    prepareAction(scenario, frames[at]!.state, action).refusal === null;
  return [earliest, end].find(isLegalAt) ?? index;
}

/** Changes the run. If the simulation has a clock that is running, it keeps running afterwards. */
export function keepClockRunning(player: Player, change: () => void): void {
  const { playback, playEnd, scenario } = player;
  const { isContinuous, hasClock } = scenario.engine;
  change();
  if (playEnd === null || player.refusedAction || player.index === player.last) return;
  if (playback === 'play' && (isContinuous || hasClock)) player.sendForStage({ type: 'PLAY' });
  else if (isContinuous) player.narrator.playConsequences(playEnd);
}

/** Takes an action in a live scenario, on a new run if this one is at its limit, and plays on. */
function operate(player: Player, action: unknown): void {
  const successor = player.scenario.getSuccessor!(player.frame.state);
  if (successor) {
    player.configure(successor, { startsNewRun: true });
    player.sendForStage({ type: 'FIRST' });
  }
  player.act(action);
  if (!player.refusedAction) player.sendForStage({ type: 'PLAY' });
}

/** Takes an action that the reader has chosen, or changes the setting for which it stands. */
export function chooseAction(player: Player, action: unknown): void {
  const { scenario, frame } = player;
  if (isLive(scenario)) {
    operate(player, action);
    return;
  }
  const { engine, settingActions } = scenario;
  const isSetting = isSettingAction(scenario, action) && !settingActions!.isStep?.(action);
  const prepared = isSetting ? prepareAction(scenario, frame.state, action) : null;
  if (prepared?.refusal !== null) {
    player.act(action);
    return;
  }
  let { state } = frame;
  for (const step of [...prepared.steps, action]) state = engine.step(state, step).state;
  const note = settingActions!.explain?.(frame.state, action) ?? null;
  player.configure(settingActions!.toConfig(state), { absorbsSettings: true, note });
}
