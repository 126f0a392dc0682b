import * as v from 'valibot';
import { BadInput, type CliCommand } from '#core/command.ts';
import { IllegalAction } from '#core/engine.ts';
import { formatInteger } from '#core/format.ts';
import { parseActions, parseJsonFile, readTextFile } from '#paste/command-file.ts';
import { configSchema } from '../engine/config.ts';
import { clusterEngine } from '../engine/engine.ts';
import { runHistory } from '../engine/history.ts';
import { DEFAULT_CONFIG } from '../engine/state.ts';
import { LEVELS, WRITE_IDS } from '../engine/types.ts';

const MAX_FILE_BYTES = 5_000_000;
const MAX_ACTIONS = 10_000;

const SETTINGS = v.partial(v.omit(configSchema, ['level'])).entries;

const fileSchema = v.object({
  config: v.optional(
    v.pipe(
      v.custom((value) => !Array.isArray(value), 'Expected an object, not a list'),
      v.strictObject(
        SETTINGS,
        `Expected an object with some of the settings ${Object.keys(SETTINGS).join(', ')}`,
      ),
    ),
    {},
  ),
  actions: v.pipe(
    v.array(v.unknown()),
    v.maxLength(MAX_ACTIONS, `A history has at most ${formatInteger(MAX_ACTIONS)} actions`),
  ),
});

const run: CliCommand = {
  name: 'run',
  summary:
    'Run writes, crashes and a failover on a primary with two standbys, and list the lost writes.',
  helpFooter: `The file holds one history of at most ${formatInteger(MAX_ACTIONS)} actions, ${WRITE_IDS.length} writes and one promotion:
  {"config": {"count": 1}, "actions": [{"type": "write", "node": "A", "level": "on"},
   {"type": "ship", "node": "B", "to": "disk"}, {"type": "promote", "node": "C"}]}

Settings in "config" (the first value is the default):
  system    postgres, redis, mongodb
  count     0, 1, 2: standbys that a commit waits for
  method    any, first: as in synchronous_standby_names
  promotes  any, latest (longest log among running standbys), both (the same, and both must run)
  fences    false, true: whether a promotion disconnects the standbys from the old primary

Actions. Each but cancel has a "node": A (the first primary), B or C. Writes are named a, b, c...
The figures show write a as #1, b as #2, and so on.
  write     "level": ${LEVELS.join(', ')}
  ship      send the next write to a standby; "to": memory, disk, visible
  flush     write the node's log to disk
  apply     make a standby's log visible to reads
  read      "mode": local, token (needs the last acknowledged write), majority (mongodb)
  cancel    end the wait of a commit; "write": its name
  degrade   switch a primary to asynchronous replication
  cut       disconnect a standby
  follow    connect a standby; "primary": a node
  crash, restart, promote, rewind

The output has one step for each action. "shows" is what a read returns at each node (null if it is
down), and "told" is each write's status: waiting, ok, warned or unknown. "lost" lists the
acknowledged writes that the current primary lacks at the end. The exit status is 0 even if writes
are lost, and 2 for malformed input or a refused action. Actions are counted from 0.`,
  arguments: [{ name: 'file', summary: 'JSON with "config" and "actions"; - for standard input' }],
  options: [],
  async run({ arguments: { file = '' } }, context) {
    const text = await readTextFile(context, file, MAX_FILE_BYTES);
    const history = parseJsonFile(fileSchema, text, file);
    const actions = parseActions(clusterEngine.actions, history.actions, file);
    try {
      return {
        output: runHistory(Object.assign({ ...DEFAULT_CONFIG }, history.config), actions),
        passed: true,
      };
    } catch (error) {
      throw error instanceof IllegalAction ? new BadInput(`${file}: ${error.message}`) : error;
    }
  },
};

export const commands: readonly CliCommand[] = [run];
