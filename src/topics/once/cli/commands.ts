import * as v from 'valibot';
import { BadInput, type CliCommand } from '#core/command.ts';
import { parseJsonFile, readTextFile } from '#paste/command-file.ts';
import { FAULTS } from '../engine/handler.ts';
import { LINES, programSchema } from '../engine/program.ts';
import { listPairRuns, listSingleRuns } from '../engine/recorded-form.ts';
import { listPrograms, PROVIDERS, type Provider, searchPrograms } from '../engine/search.ts';

const MAX_FILE_BYTES = 1_000_000;

/** Searches all programs for each provider, with one, two and three kinds of fault. */
const searchAll = () =>
  (Object.keys(PROVIDERS) as Provider[]).flatMap((provider) => {
    const programs = listPrograms(provider);
    return FAULTS.map((_, i) => {
      const faults = FAULTS.slice(0, i + 1);
      return { provider, faults: faults.join(''), ...searchPrograms(programs, faults) };
    });
  });

const cut: CliCommand = {
  name: 'cut',
  summary:
    'Simulate a failure before each line of a request handler, and count the orders, charges and messages.',
  helpFooter: `The file lists the lines of a request handler: {"prog": ["charge", "order", "answer"]}
Valid lines: ${LINES.join(' ')}
  find, key  look up the idempotency key; insert it
  event      insert an outbox row
  ask        ask the payment provider for an earlier charge
  guard      insert a key that records this transaction
  answer     respond with 200 OK
A line that ends in ! is the idempotent form of that operation.

Each run in the output is a list of three values, such as ["1x", "repeats", "1/2/0/0"]:
  failure  the number of lines that ran before the failure, and then its kind:
           x for a crash, z for a pause, h for a pause that loses the database connection
  client   "repeats" if the client retries, and "once" if it does not
  effects  the numbers of orders, charges, messages and outbox rows,
           marked with ~ if an attempt waited for a lock`,
  arguments: [{ name: 'file', summary: 'JSON with "prog"; - for standard input', optional: true }],
  options: [
    { flag: '--two', value: null, summary: 'also inject a failure into the retry' },
    {
      flag: '--all',
      value: null,
      summary: 'test every possible handler that charges a card, with or without a file',
    },
  ],
  async run({ arguments: { file }, options }, context) {
    if (!file && !options.all) throw new BadInput('Name a file with a program, or use --all.');
    if (!file && options.two) throw new BadInput('--two applies only to the program of a file.');
    const search = options.all ? { search: searchAll() } : {};
    if (!file) return { output: search, passed: true };
    const text = await readTextFile(context, file, MAX_FILE_BYTES);
    const { prog } = parseJsonFile(v.object({ prog: programSchema }), text, file);
    return {
      output: { prog, runs: options.two ? listPairRuns(prog) : listSingleRuns(prog), ...search },
      passed: true,
    };
  },
};

export const commands: readonly CliCommand[] = [cut];
