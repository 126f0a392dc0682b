import { RANDOM_WRITE_COUNT } from './actions.ts';
import { simEngine } from './engine.ts';
import { getPendingAction } from './manual.ts';
import { getKeyName, listKeyNames } from './names.ts';
import { MAX_VALUE, type SimAction, type SimState } from './types.ts';

/** Lists the keys that a command of random writes puts, in their order. */
function listRandomKeys(start: SimState, command: SimAction): readonly number[] {
  const keys: number[] = [];
  for (let [state, action] = [start, command]; keys.length < RANDOM_WRITE_COUNT;) {
    state = simEngine.step(state, action).state;
    for (const { key, seq } of state.memtable.entries)
      if (seq > start.seq) keys[seq - start.seq - 1] = key;
    action = getPendingAction(state)!;
  }
  return keys;
}

/**
 * Returns the action that names the same keys and value in another store. If that store lacks one of
 * the names, it refuses the action.
 */
export function translateAction(action: SimAction, from: SimState, to: SimState): SimAction {
  const [names, { valueNames = [] }] = [listKeyNames(to.config), to.config];
  const hasSameKeys = JSON.stringify(from.config.keyNames) === JSON.stringify(to.config.keyNames);
  const rename = (key: number): number => names.indexOf(getKeyName(from.config, key));
  const withKey = <T extends object>(part: T): T =>
    'key' in part ? { ...part, key: rename(part.key as number) } : part;
  if (action.type === 'operate') return { ...action, operation: withKey(action.operation) };
  if (action.type !== 'manual') return withKey(action);
  let command = withKey(action.command);
  if (command.kind === 'scan') {
    const [first, last] = [command.from, command.to].map((key) =>
      key === null ? key : rename(key),
    );
    command = { ...command, from: first ?? null, to: last ?? null };
  } else if (command.kind === 'random-writes' && !hasSameKeys)
    command = { kind: 'random-writes', keys: listRandomKeys(from, action).map(rename) };
  else if (command.kind === 'put' && command.value > MAX_VALUE) {
    const index = valueNames.indexOf(from.config.valueNames![command.value - MAX_VALUE - 1]!);
    command = { ...command, value: MAX_VALUE + 1 + (index < 0 ? valueNames.length : index) };
  }
  return { type: 'manual', command };
}
