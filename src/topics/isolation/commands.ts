import * as v from 'valibot';
import { formatInteger, formatList } from '../../lab/format.ts';
import { runToEnd } from '../../lab/slices.ts';
import {
  BadInput,
  type CliCommand,
  type CommandContext,
  type CommandInput,
} from '../../lab/topic.ts';
import { decodeText } from '../../reading/text.ts';
import { CASES, type Case } from './engine/cases.ts';
import { curesOf, failsAt, tried } from './engine/cures.ts';
import { Misread } from './engine/language/parse.ts';
import { alike, everyOrder, howMany, tallyOf } from './engine/orders.ts';
import type { Config } from './engine/play.ts';
import { SYSTEMS } from './engine/systems/levels.ts';
import type { Cure } from './sql/cures/cures.ts';

/** A cure can add a line to each transaction, and is tried at every level. */
const MOST_ORDERS = 20_000;

const given = v.object({
  start: v.record(
    v.pipe(v.string(), v.regex(/^[a-z]\w{0,19}$/)),
    v.pipe(v.number(), v.safeInteger()),
  ),
  txns: v.pipe(
    v.array(v.array(v.pipe(v.string(), v.maxLength(200)))),
    v.minLength(1),
    v.maxLength(4),
  ),
  rule: v.optional(v.string()),
});

async function caseFrom(
  name: string,
  context: CommandContext,
): Promise<Pick<Case, 'start' | 'txns'>> {
  const known = CASES.find(({ id }) => id === name);
  if (known) return known;
  if (/^[\w-]+$/.test(name)) {
    throw new BadInput(
      `There is no case ${name}; there are ${formatList(CASES.map(({ id }) => id))}.`,
    );
  }
  const text = new TextDecoder().decode(await context.readFile(name));
  try {
    return v.parse(given, JSON.parse(text));
  } catch (error) {
    const place = v.isValiError(error) ? `${v.getDotPath(error.issues[0])}: ` : '';
    throw new BadInput(`${name}: ${place}${(error as Error).message}`);
  }
}

/** The choice that an option names; without the option, the first. */
function chosen<Choice extends { readonly id: string }>(
  input: CommandInput,
  option: string,
  choices: readonly Choice[],
): Choice {
  const id = input.options[option] ?? choices[0]!.id;
  const found = choices.find((choice) => choice.id === id);
  if (found) return found;
  const ids = formatList(choices.map((choice) => choice.id));
  throw new BadInput(`--${option} takes one of ${ids}, not ${id}.`);
}

/** What a cure gives here, and where else it would not be one. */
function curesFor(config: Config): readonly unknown[] {
  return curesOf(config).map((cure) => {
    const { id, title } = cure;
    const result = tried(cure);
    if (typeof result === 'string') return { cure: id, title, impossible: result };
    const { txns, level } = cure.config as Config;
    const { orders, wrong, waits, aborts } = result;
    const cures = wrong.state + wrong.reads === 0;
    return {
      cure: id,
      title,
      level,
      txns,
      cures,
      orders,
      wrong,
      waits,
      aborts,
      failsAt: failsAt(cure),
    };
  });
}

const orders: CliCommand = {
  name: 'orders',
  summary: 'plays transactions in every order of their lines, and says which orders go wrong',
  arguments: [
    {
      name: 'case',
      summary: 'the id of a case, or a JSON file with start, the rows, and txns, the lines of each',
    },
  ],
  options: [
    {
      flag: '--system',
      value: 'name',
      summary: `${formatList(SYSTEMS.map(({ id }) => id))}; the first unless told`,
    },
    {
      flag: '--level',
      value: 'name',
      summary: 'one of the system’s, such as repeatable-read; its weakest unless told',
    },
    { flag: '--cures', value: null, summary: 'tries what people change, and says what each costs' },
  ],
  async run(input, context) {
    const { start, txns } = await caseFrom(input.arguments.case ?? '', context);
    const system = chosen(input, 'system', SYSTEMS);
    const level = chosen(input, 'level', system.levels);
    const count = howMany(txns.map(({ length }) => length));
    if (count > MOST_ORDERS) {
      const most = formatInteger(MOST_ORDERS);
      throw new BadInput(
        `There are ${formatInteger(count)} orders of these lines, and ${most} are played at most.`,
      );
    }
    const config: Config = { start, txns, system: system.id, level: level.id };
    try {
      const outcomes = runToEnd(everyOrder(config));
      const output = {
        system: system.id,
        level: level.id,
        ...tallyOf(outcomes),
        outcomes: alike(outcomes).map(({ orders, example: { order, trace, left, verdict } }) => ({
          orders,
          order,
          trace: trace.join(' '),
          left,
          verdict,
        })),
        ...(input.options.cures && { cures: curesFor(config) }),
      };
      return { output, passed: true };
    } catch (error) {
      if (error instanceof Misread) throw new BadInput(error.message);
      throw error;
    }
  },
};

/** A cure by the name that it has in an answer. */
const cureId = ({ id, config }: Cure): string => (id === 'level' ? config.level : id);

const NOTHING = {
  refusal: null,
  orders: 0,
  wrong: { state: 0, reads: 0 },
  waits: 0,
  aborts: 0,
  never: false,
  harm: null,
  cures: [],
};

const ask: CliCommand = {
  name: 'ask',
  summary:
    'plays pasted SQL in every order of its lines, and says what goes wrong and what mends it',
  arguments: [
    { name: 'file', summary: 'one transaction, or the two that meet, or - for standard input' },
  ],
  options: [
    {
      flag: '--system',
      value: 'name',
      summary: `${formatList(SYSTEMS.map(({ id }) => id))}; the first unless told`,
    },
    { flag: '--level', value: 'name', summary: 'one of the system’s; its default unless told' },
  ],
  async run(input, context) {
    const system = chosen(input, 'system', SYSTEMS);
    const level = input.options.level
      ? chosen(input, 'level', system.levels)
      : system.levels.find(({ id }) => id === system.usual)!;
    const text = decodeText(await context.readFile(input.arguments.file ?? ''));
    const { judged } = await import('./sql/answer.ts');
    try {
      const { tally, reading, harmed, says, cures } = runToEnd(judged([text], system.id, level.id));
      const { orders, wrong, waits, aborts } = tally;
      const output = {
        ...NOTHING,
        ...{ orders, wrong, waits, aborts, never: !reading.works },
        harm: harmed > 0 ? says : null,
        cures: cures.map(cureId),
      };
      return { output, passed: true };
    } catch (error) {
      if (error instanceof Misread)
        return { output: { ...NOTHING, refusal: error.message }, passed: true };
      throw error;
    }
  },
};

export const commands: readonly CliCommand[] = [orders, ask];
