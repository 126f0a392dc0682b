import { BadInput, type CliCommand, type CommandContext } from '#core/command.ts';
import { defineCommand } from '#core/options.ts';
import { LIMIT_OPTIONS } from '#core/search/search-command.ts';
import { type ExploreOptions, explore } from '../api/explore.ts';
import { LOADS, type RunOptions, run, runCsv } from '../api/run.ts';
import {
  type ExplainOptions,
  explain,
  type ReplayOptions,
  replay,
  type StoreFiles,
} from '../api/store.ts';
import { MAX_UNIVERSAL_TRIGGER } from '../engine/fast/strategies.ts';
import { STORE_NAMES } from '../engine/others/stores.ts';
import { BREAKABLE_RULES } from '../engine/sim/breakable.ts';
import { operationsGrammar } from '../paste/operations/reading.ts';

async function listStoreFiles(dir: string, context: CommandContext): Promise<StoreFiles> {
  const names = await context.listFiles(dir);
  return Object.fromEntries(
    names.map((name) => [name, () => context.readFile(`${dir}/${name}`, Infinity)]),
  );
}

const replayCommand = defineCommand<ReplayOptions>({
  name: 'replay',
  summary:
    'Replay a LevelDB directory, and check that the simulation picks the same files for each compaction.',
  arguments: [
    { name: 'dir', summary: 'a LevelDB directory; only MANIFEST, CURRENT and LOG are read' },
  ],
  options: [
    {
      flag: '--max-file-size',
      value: 'bytes',
      summary: 'the store’s max_file_size (default: inferred from its SSTables)',
    },
  ],
  async run(options, { dir }, context) {
    const output = await replay(await listStoreFiles(dir!, context), options, dir);
    return { output, passed: output.disagree.length === 0 };
  },
});

const explainCommand = defineCommand<ExplainOptions>({
  name: 'explain',
  summary: 'Describe the levels of a LevelDB directory, and predict its next compaction.',
  arguments: replayCommand.arguments,
  options: [
    {
      flag: '--count',
      value: null,
      summary:
        'also read the SSTables, and count the bytes that are neither overwritten nor deleted',
    },
  ],
  async run(options, { dir }, context) {
    const output = await explain(await listStoreFiles(dir!, context), options, dir);
    return { output, passed: true };
  },
});

const runCommand = defineCommand<RunOptions & { readonly csv?: string }>({
  name: 'run',
  summary:
    'Run a workload, and print its write, space and read amplification and the final levels.',
  arguments: [],
  options: [
    {
      flag: '--scenario',
      value: 'id',
      summary: `workload to run: a scenario ID from "list lsm", or one of ${Object.keys(LOADS).join(', ')}`,
    },
    {
      flag: '--csv',
      value: 'file',
      summary:
        'CSV file with your own workload (columns: op, key, valueBytes), which runs with LevelDB’s default options',
    },
    {
      flag: '--strategy',
      value: 'name',
      summary: `compaction strategy or storage engine: ${STORE_NAMES.join(', ')} (default: leveled)`,
    },
    {
      flag: '--trigger',
      value: 'n',
      summary: `number of sorted runs at which the universal strategy starts to merge, from 2 to ${MAX_UNIVERSAL_TRIGGER} (default: 4)`,
    },
    { flag: '--seed', value: 'n', summary: 'random seed (default: the scenario’s)' },
    {
      flag: '--operations',
      value: 'n',
      summary: 'number of operations (default: the scenario’s)',
    },
  ],
  async run({ csv, ...options }, _, context) {
    if (csv === undefined) return { output: run(options), passed: true };
    const unused = (['scenario', 'seed', 'operations'] as const).find(
      (name) => options[name] !== undefined,
    );
    if (unused) throw new BadInput(`--${unused} does not apply to the workload of --csv.`);
    const bytes = await context.readFile(csv, operationsGrammar.maxBytes);
    const { strategy, trigger } = options;
    return { output: runCsv(bytes, { strategy, trigger }, csv), passed: true };
  },
});

const exploreCommand = defineCommand<ExploreOptions>({
  name: 'explore',
  summary: 'Check the invariants in every state that a very small LSM tree can reach.',
  arguments: [],
  options: [
    {
      flag: '--break',
      value: 'rule',
      summary: `introduce one bug: ${BREAKABLE_RULES.join(', ')}`,
    },
    { flag: '--keys', value: 'n', summary: 'number of keys, 1 to 4 (default: 1)' },
    { flag: '--writes', value: 'n', summary: 'maximum number of writes, 1 to 12 (default: 3)' },
    {
      flag: '--snapshots',
      value: 'n',
      summary: 'maximum number of snapshots held at once (default: 1)',
    },
    { flag: '--without-crashes', value: null, summary: 'do not explore crashes' },
    ...LIMIT_OPTIONS,
  ],
  run(options) {
    const output = explore(options);
    return { output, passed: output.violation === null };
  },
});

export const commands: readonly CliCommand[] = [
  replayCommand,
  explainCommand,
  runCommand,
  exploreCommand,
];
