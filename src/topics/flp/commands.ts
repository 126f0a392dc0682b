import { formatInteger } from '../../lab/format.ts';
import { runToEnd } from '../../lab/slices.ts';
import {
  BadInput,
  type CliCommand,
  type CommandContext,
  type CommandInput,
  type CommandResult,
  parseChoiceOption,
  parseIntegerOption,
} from '../../lab/topic.ts';
import { type Analysis, bivalentRoots, isCritical } from './engine/analysis.ts';
import { type Classification, classified, MOST_CLASSIFIED } from './engine/classify.ts';
import { TooMany } from './engine/graph.ts';
import { judge } from './engine/own/fate.ts';
import { fairLoopIn } from './engine/own/loop.ts';
import { nearest } from './engine/own/nearest.ts';
import { Faulty, Program } from './engine/own/program.ts';
import { ownProtocol } from './engine/own/protocol.ts';
import { type FlpEvent, ProtocolError } from './engine/protocol.ts';
import { type Choice, PROTOCOLS, type ProtocolName, protocolOf } from './engine/protocols/index.ts';
import { TIES } from './engine/protocols/majority-rounds.ts';
import { eventsAlong } from './engine/run/outlook.ts';

/** Further ahead, a coin makes more configurations than are classified. */
const FARTHEST_LEAD = 6;
/** Where a run can end that is asked for: a critical configuration is one step before a hook. */
const ENDS = ['decision', 'hook', 'loop'] as const;
/** Options that only one protocol has. */
const OWN_OPTIONS: Readonly<Record<string, ProtocolName>> = {
  tie: 'majority-rounds',
  lead: 'majority-rounds',
  ballots: 'paxos',
};

const classifying: CliCommand = {
  name: 'classify',
  summary: 'Explores every configuration of a protocol and counts what can still be decided.',
  arguments: [
    {
      name: 'file',
      optional: true,
      summary: 'a protocol of your own, as its figure takes it; it needs no options',
    },
  ],
  options: [
    { flag: '--protocol', value: 'name', summary: PROTOCOLS.join(', ') },
    { flag: '--processes', value: 'n', summary: '2 to 4; majority-rounds is for 3' },
    {
      flag: '--tie',
      value: 'rule',
      summary: `of majority-rounds: ${TIES.join(', ')}; one unless told`,
    },
    {
      flag: '--lead',
      value: 'g',
      summary: `of majority-rounds: phases that the fastest may be ahead, 2 to ${FARTHEST_LEAD}, 2 unless told`,
    },
    { flag: '--ballots', value: 'n', summary: 'of paxos: 1 unless told, one a process at most' },
    { flag: '--run', value: 'end', summary: `prints a shortest run to a ${ENDS.join(', a ')}` },
  ],
  async run(input, context) {
    if (input.arguments.file) return classifyFile(input.arguments.file, context);
    const choice = choiceFrom(input);
    const end = parseChoiceOption(input, 'run', ENDS);
    const begun = context.now();
    try {
      const { analysis, counts } = classified(protocolOf(choice));
      const run = end && { run: runTo(end, analysis) };
      const seconds = (context.now() - begun) / 1000;
      return { output: { ...shown(analysis, counts), ...run, seconds }, passed: true };
    } catch (error) {
      if (!(error instanceof TooMany)) throw error;
      const most = formatInteger(MOST_CLASSIFIED);
      throw new BadInput(
        `${choice.name} has more than ${most} configurations with ${choice.processes} processes, and no more are classified.`,
      );
    }
  },
};

/** What becomes of a protocol in a file, the run that shows it, and its counts. */
async function classifyFile(path: string, context: CommandContext): Promise<CommandResult> {
  const text = new TextDecoder().decode(await context.readFile(path));
  const begun = context.now();
  try {
    const protocol = ownProtocol(await Program.of(text));
    const { fate, cases, inputs, run } = runToEnd(judge(protocol));
    const events = run.map((event) => ('stops' in event ? `stop p${event.stops}` : told(event)));
    const { analysis, counts } = classified(protocol);
    const seconds = (context.now() - begun) / 1000;
    const output = { fate, cases, inputs, run: events, ...shown(analysis, counts), seconds };
    return { output, passed: true };
  } catch (error) {
    if (!(error instanceof Faulty || error instanceof ProtocolError)) throw error;
    throw new BadInput(`${path}: ${error.message}`);
  }
}

const told = ({ p, message }: FlpEvent): string => `p${p} ${message ?? '∅'}`;

/** The shortest run to such a place, or none. */
function runTo(end: (typeof ENDS)[number], analysis: Analysis) {
  if (end === 'loop') {
    const loop = runToEnd(fairLoopIn(analysis));
    return loop && { inputs: loop.inputs, events: loop.events.map(told), before: loop.stem };
  }
  const isIt =
    end === 'decision'
      ? ({ decided }: Analysis, node: number) => decided[node] !== 0
      : (all: Analysis, node: number) => isCritical(all, node);
  const way = nearest(analysis, isIt);
  return way && { inputs: way.inputs, events: eventsAlong(analysis, way.edges, 0).map(told) };
}

/** What is printed, in this order. */
function shown(analysis: Analysis, counts: Classification) {
  const { configurations, edges, zero, one, bivalent, bivalentUndecided, conflicted } = counts;
  const { blocked, open, critical, hooks, bivalentInitial, diamonds, stuckIfStops } = counts;
  const { holds, fails } = counts.lemma3;
  return {
    configurations,
    edges,
    zero,
    one,
    bivalent,
    bivalentUndecided,
    conflicted,
    blocked,
    open,
    critical,
    hooks,
    bivalentInitial,
    openInputs: bivalentRoots(analysis).map(({ inputs }) => inputs.join('')),
    diamonds,
    lemma3: { holds, fails },
    stuckIfStops,
  };
}

function choiceFrom(input: CommandInput): Choice {
  required(input, 'protocol', PROTOCOLS.join(', '));
  const name = parseChoiceOption(input, 'protocol', PROTOCOLS)!;
  required(input, 'processes', 'a whole number from 2 to 4');
  const processes = parseIntegerOption(input, 'processes', 3, { min: 2, max: 4 });
  if (name === 'majority-rounds' && processes !== 3) {
    throw new BadInput(`majority-rounds is for 3 processes, not for ${processes}.`);
  }
  for (const [option, owner] of Object.entries(OWN_OPTIONS)) {
    if (owner === name || input.options[option] === undefined) continue;
    throw new BadInput(`--${option} goes with ${owner} alone, not with ${name}.`);
  }
  return {
    name,
    processes,
    ballots: parseIntegerOption(input, 'ballots', 1, { min: 1, max: processes }),
    tie: parseChoiceOption(input, 'tie', TIES) ?? 'one',
    lead: parseIntegerOption(input, 'lead', 2, { min: 2, max: FARTHEST_LEAD }),
  };
}

function required(input: CommandInput, option: string, wanted: string): void {
  if (input.options[option] !== undefined) return;
  throw new BadInput(`--${option} takes ${wanted}; it was left out.`);
}

export const commands: readonly CliCommand[] = [classifying];
