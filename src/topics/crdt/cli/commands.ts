import { BadInput, type CliCommand, type CommandInput } from '#core/command.ts';
import { ALGORITHMS } from '../engine/plain/index.ts';
import { mergeScript } from '../engine/replay/merge.ts';
import { ALGORITHM_IDS, type AlgorithmId } from '../engine/replay/plain-text.ts';
import { replayTrace } from '../engine/replay/replay.ts';
import { createReport, measureTask } from '../engine/replay/report.ts';
import { BadScript, parseScript } from '../engine/replay/script-file.ts';
import { BadTrace } from '../engine/replay/trace.ts';
import { parseTrace } from '../engine/replay/trace-file.ts';

const ALGORITHM_OPTION = { flag: '--algorithm', value: 'name', summary: ALGORITHM_IDS.join(', ') };

const mergeCommand: CliCommand = {
  name: 'merge',
  summary:
    'Plays a script of several replicas, and prints their texts and whether those agree that have seen the same. Of the replica that has seen most: its tree, as x(L[left children]R[right children]), * the root and ~x a tombstone, of left origins for rga, yata and yata-list; and switches, how often the author changes among letters typed while others typed. brokenAdjacencies are the most pairs that any replica had apart at any time, against Definition 4 of the Fugue paper and without need by its Lemma 5.',
  arguments: [
    {
      name: 'script',
      summary:
        'JSON: {"replicas":["A","B"],"steps":[…]}, the first replica the lowest; steps {"replica","at","insert"}, {"replica","at","delete":n}, {"replica","at","type"}, with "backward":true the last letter first, {"send":["A","B"]} one way, {"sync":["A","B"]} both. at counts visible characters, or is {"after":"text"}',
    },
  ],
  options: [ALGORITHM_OPTION],
  async run(input, context) {
    const id = parseAlgorithmOption(input);
    const algorithm = ALGORITHMS.find((each) => each.id === id)!;
    const bytes = await context.readFile(input.arguments.script!);
    const script = rethrowAsBadInput(BadScript, () => parseScript(bytes));
    // An illegal step is an input error; the message includes the step's number.
    const output = rethrowAsBadInput(Error, () => mergeScript(algorithm, script));
    return { output, passed: output.converged };
  },
};

const replayCommand: CliCommand = {
  name: 'replay',
  summary:
    'Replays a recorded trace, concurrent edits by real merges, and compares the text with its endContent. operations are the trace’s edits; length counts code points.',
  arguments: [
    { name: 'trace', summary: 'JSON in the format of josephg/editing-traces, gzipped or not' },
  ],
  options: [
    ALGORITHM_OPTION,
    {
      flag: '--plain',
      value: null,
      summary: 'by the plain rules also where there is a fast engine: causal-tree and fugue',
    },
  ],
  async run(input, context) {
    const algorithm = parseAlgorithmOption(input);
    const plain = input.options.plain === true;
    const bytes = await context.readFile(input.arguments.trace!);
    const { result, milliseconds } = rethrowAsBadInput(BadTrace, () => {
      const work = measureTask(replayTrace(parseTrace(bytes), { algorithm, plain }), context.now);
      for (;;) {
        const next = work.next();
        if (next.done) return next.value;
      }
    });
    const { metadataBytes: _, ...output } = await createReport(result, milliseconds);
    return { output, passed: output.matches };
  },
};

/** Runs `work`, and converts errors of class `kind` into `BadInput` (exit 2, no stack trace). */
function rethrowAsBadInput<Result>(
  kind: new (...args: never[]) => Error,
  work: () => Result,
): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof kind) throw new BadInput(error.message);
    throw error;
  }
}

function parseAlgorithmOption(input: CommandInput): AlgorithmId {
  const option = input.options.algorithm;
  const matchingId = ALGORITHM_IDS.find((id) => id === option);
  if (matchingId) return matchingId;
  const what = option === undefined ? 'it was left out' : `not ${JSON.stringify(option)}`;
  throw new BadInput(`--algorithm takes ${ALGORITHM_IDS.join(', ')}; ${what}.`);
}

export const commands: readonly CliCommand[] = [mergeCommand, replayCommand];
