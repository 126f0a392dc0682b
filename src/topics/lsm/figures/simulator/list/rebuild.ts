import { isSameValue } from '#core/timeline.ts';
import type { StageContext } from '#player/stage.ts';
import { RANDOM_WRITE_COUNT } from '../../../engine/sim/actions.ts';
import type { simEngine } from '../../../engine/sim/engine.ts';
import { getKeyName } from '../../../engine/sim/names.ts';
import { type Command, MAX_VALUE, type SimConfig } from '../../../engine/sim/types.ts';
import { formatOperation } from './format.ts';

/** Writes a command as a line of a list. One that a list cannot express becomes a comment. */
function formatCommand(config: SimConfig, command: Command): string {
  const name = (key: number | null): string | null =>
    key === null ? null : getKeyName(config, key);
  switch (command.kind) {
    case 'put': {
      const value = config.valueNames?.[command.value - MAX_VALUE - 1] ?? String(command.value);
      return formatOperation({ kind: 'put', key: name(command.key)!, value });
    }
    case 'get':
    case 'delete':
      return formatOperation({ kind: command.kind, key: name(command.key)! });
    case 'scan':
      return formatOperation({ ...command, from: name(command.from), to: name(command.to) });
    case 'random-writes':
      return `# ${RANDOM_WRITE_COUNT} random writes`;
    case 'crash':
      return '# crash';
    default:
      return formatOperation({ kind: command.kind });
  }
}

/** Writes the reader's commands in a run as a list, without those of the preset's own script. */
export function rebuildList({ frames, scenario }: StageContext<typeof simEngine>): string {
  const first = frames.findIndex(({ action }, index) => {
    if (action?.type !== 'manual') return false;
    const context = { hasDeviated: false, actionCount: index - 1 };
    return !isSameValue(action, scenario.course(frames[index - 1]!.state, context));
  });
  return (first < 0 ? [] : frames.slice(first))
    .flatMap(({ action, state }) =>
      action?.type === 'manual' ? formatCommand(state.config, action.command) : [],
    )
    .join('\n');
}
