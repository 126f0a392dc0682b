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
  summary: 'Cut a handler before each of its lines, and print how often each effect has happened.',
  helpFooter: `The file holds one program: {"prog": ["charge", "order", "answer"]}
Lines: ${LINES.join(' ')}
A run is [cut, "repeats" or "once", "orders/charges/messages/outbox rows"], with ~ if an attempt
waited. The cut "1x" comes after 1 line: x never wakes, z wakes later, h wakes without its database.`,
  arguments: [{ name: 'file', summary: 'JSON with "prog"; - for standard input', optional: true }],
  options: [
    { flag: '--two', value: null, summary: 'cut the second attempt too' },
    {
      flag: '--all',
      value: null,
      summary: 'search all programs that charge a card; needs no file',
    },
  ],
  async run({ arguments: { file }, options }, context) {
    if (!file && !options.all) throw new BadInput('Name a file with a program, or use --all.');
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
