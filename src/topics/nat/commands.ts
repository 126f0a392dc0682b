import { type CliCommand, type CommandInput, parseIntegerOption } from '../../lab/topic.ts';
import { byteCommands } from './byte-commands.ts';
import { connect } from './engine/connect.ts';
import { discoverClassic } from './engine/discovery/classic.ts';
import { discover } from './engine/discovery/discover.ts';
import { KIND_IDS } from './engine/kinds.ts';
import { PLAIN } from './engine/pair.ts';
import { PRESETS } from './engine/presets.ts';
import { fix, type Tried } from './engine/remedies/fix.ts';
import { choice, frontOption, PAIR_OPTIONS, pairFrom } from './pair-options.ts';

const seedOf = (input: CommandInput): number =>
  parseIntegerOption(input, 'seed', 1, { min: 0, max: 0x7fffffff });

const SEED = { flag: '--seed', value: 'N', summary: 'seed of what is drawn at random; 1' } as const;

const connectCommand: CliCommand = {
  name: 'connect',
  summary: 'two peers find a way to each other, packet by packet',
  arguments: [],
  options: [...PAIR_OPTIONS, SEED],
  async run(input) {
    const outcome = connect(pairFrom(input), seedOf(input));
    return { output: outcome, passed: true };
  },
};

/** What was played, without the world that it was played in. */
const told = ({ outcome, config, ...change }: Tried) => {
  const { path, learned, firstDataAtMs, afterPause, packets, reason } = outcome;
  return { ...change, path, learned, firstDataAtMs, afterPause, packets, reason };
};

const fixCommand: CliCommand = {
  name: 'fix',
  summary: 'plays a pair that finds no way of its own with every remedy, the cheapest first',
  arguments: [],
  options: [...PAIR_OPTIONS, SEED],
  async run(input) {
    const { before, needed, works, fails } = fix(pairFrom(input), seedOf(input));
    const output = { before, needed, works: works.map(told), fails: fails.map(told) };
    return { output, passed: true };
  },
};

const matrixCommand: CliCommand = {
  name: 'matrix',
  summary: 'every kind against every kind',
  arguments: [],
  options: [SEED],
  async run(input) {
    const seed = seedOf(input);
    const pairs = KIND_IDS.flatMap((a) =>
      KIND_IDS.map((b) => {
        const { frames, ...outcome } = connect({ ...PLAIN, a, b, relay: true }, seed);
        return { a, b, ...outcome };
      }),
    );
    return { output: { seed, pairs }, passed: true };
  },
};

const discoverCommand: CliCommand = {
  name: 'discover',
  summary: 'tests by which a host finds out about its NAT',
  arguments: [],
  options: [
    {
      flag: '--kind',
      value: 'DEVICE',
      summary: 'what stands in front of it, as for connect',
    },
    {
      flag: '--test',
      value: 'WHICH',
      summary: 'rfc5780, or classic: RFC 3489, as most testers do; rfc5780',
    },
    { flag: '--ignores-change', value: null, summary: 'the server ignores CHANGE-REQUEST' },
    SEED,
  ],
  async run(input) {
    const test = choice(input, 'test', { rfc5780: discover, classic: discoverClassic });
    const { kind, rules } = frontOption(input, 'kind');
    const more = { rules: rules ?? {}, ignoresChange: input.options['ignores-change'] === true };
    const output = (test ?? discover)(kind, seedOf(input), more);
    return { output, passed: true };
  },
};

const presetsCommand: CliCommand = {
  name: 'presets',
  summary: 'devices by the names that people know, each with its source',
  arguments: [],
  options: [],
  async run() {
    return { output: PRESETS, passed: true };
  },
};

export const commands: readonly CliCommand[] = [
  connectCommand,
  fixCommand,
  matrixCommand,
  discoverCommand,
  presetsCommand,
  ...byteCommands,
];
