import { runCaptured } from '../../src/cli/testing/run-captured.ts';
import { INVOCATIONS, SITE_INVOCATIONS, splitArguments } from '../invocations.ts';
import { collectFieldTypes, collectResults } from './document.ts';

/** Exit status of a command line, with the types and values of its output by path. */
export interface Outcome {
  readonly status: number;
  readonly fields?: Readonly<Record<string, string>>;
  readonly results?: Readonly<Record<string, unknown>>;
}

export interface CommandsSnapshot {
  /** By command. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /** By line of `INVOCATIONS`. */
  readonly outcomes: Readonly<Record<string, Outcome>>;
}

/** Reads the flags of a command from its help, or those of the commands that it groups. */
export async function listFlags(...words: readonly string[]): Promise<CommandsSnapshot['flags']> {
  const { stdout } = await runCaptured([...words, '--help']);
  const group = /^Commands:\n((?: .*\n)+)/m.exec(stdout)?.[1];
  if (!group) return { [words.join(' ')]: stdout.match(/(?<=^ {2})--[\w-]+/gm) ?? [] };
  const flags = {};
  for (const name of group.match(/(?<=^ {2})(?!help )[\w-]+/gm)!)
    Object.assign(flags, await listFlags(...words, name));
  return flags;
}

/** Fields of prose beside those that `collectResults` omits. Only their types are compared. */
const PROSE_FIELDS =
  /(^|\.)(advice|captions?|harm|lines|missing|refused\.(move|rule|reasons)|stopped|verdict|warnings)(\.length)?$/;
/** Prose of `read`: the scope of its check, and the texts of the form for corrections. */
const READ_PROSE_FIELDS =
  /^(checked|assumptions|cannotShow|model\.boundaries\.value|model\..*\.(label|note|options).*)(\.length)?$/;

export async function invoke(line: string): Promise<Outcome> {
  const { status, stdout } = await runCaptured(splitArguments(line));
  if (!/^[[{]/.test(stdout)) return { status };
  const document = JSON.parse(stdout);
  // The list of scenarios may grow.
  const results = line.startsWith('list') ? [] : Object.entries(collectResults(document));
  const isProse = (path: string): boolean =>
    PROSE_FIELDS.test(path) || (line.startsWith('read') && READ_PROSE_FIELDS.test(path));
  return {
    status,
    fields: collectFieldTypes(document),
    results: Object.fromEntries(results.filter(([path]) => !isProse(path))),
  };
}

export async function observe(): Promise<CommandsSnapshot> {
  const flags = await listFlags();
  const unused = Object.keys(flags).filter(
    (name) =>
      ![...INVOCATIONS, ...SITE_INVOCATIONS].some((line) => `${line} `.startsWith(`${name} `)),
  );
  if (unused.length > 0) throw new Error(`compat/invocations.ts lacks ${unused.join(', ')}.`);
  const outcomes: Record<string, Outcome> = {};
  for (const line of INVOCATIONS) outcomes[line] = await invoke(line);
  return { flags, outcomes };
}
