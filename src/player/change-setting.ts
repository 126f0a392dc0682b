import { changeConfig, type SettingOptions } from '#core/configure.ts';
import type { Player } from './player.svelte.ts';
import { keepClockRunning } from './presses.ts';

export interface ConfigureOptions extends SettingOptions {
  /** Explains the change, unless its effect on the reader's actions needs a note. */
  readonly note?: string | null;
  /** Starts to play the new run. */
  readonly play?: (() => void) | undefined;
}

const NEW_RUN_NOTE = 'This setting starts a new run. Your earlier run stays open.';

/**
 * Repeats the reader's run under another configuration, and shows the corresponding frame. Returns
 * the note for the caption; `null` if there is none.
 */
export function changeSetting(
  player: Player,
  config: unknown,
  { note, play, ...options }: ConfigureOptions,
): string | null {
  const { timeline, branchId: branch, scenario, watchedRuns } = player;
  const frame = (scenario.engine.isContinuous ? null : player.consequencesEnd) ?? player.index;
  const { unwatched } = watchedRuns.state;
  const result = changeConfig(timeline, { ...options, config, branch, frame, unwatched });
  keepClockRunning(player, () => player.show(result));
  play?.();
  watchedRuns.noteChange(timeline, result, unwatched);
  // A literal replay shows its refusal when it gets there.
  if (play && options.isLiteral) return null;
  const settingNote = result.hasLeftActions ? NEW_RUN_NOTE : player.branch.stop?.message;
  const notes = [player.scenario.explainConfig?.(config), settingNote ?? note];
  return notes.filter(Boolean).join(' ') || null;
}
