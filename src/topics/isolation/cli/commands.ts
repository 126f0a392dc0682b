import * as v from 'valibot';
import {
  BadInput,
  type CliCommand,
  type CommandContext,
  type CommandInput,
} from '#core/command.ts';
import { decodeText } from '#core/decode-text.ts';
import { formatInteger, formatList } from '#core/format.ts';
import { runToEnd } from '#core/slices.ts';
import { CASES, type Case } from '../engine/cases.ts';
import { evaluateFix, listFailingLevels, listFixes } from '../engine/fixes.ts';
import {
  countInterleavings,
  groupOutcomes,
  runAllInterleavings,
  tallyOutcomes,
} from '../engine/interleavings.ts';
import { ParseError } from '../engine/language/parse.ts';
import { parseRule } from '../engine/language/rule.ts';
import type { Config } from '../engine/scheduler.ts';
import { SYSTEMS } from '../engine/systems/levels.ts';
import type { SqlFix } from '../paste/sql/fixes/find-fixes.ts';

/** Limit on interleavings. A fix can add a line to each transaction, and is run at every level. */
const MAX_CLI_ORDERS = 20_000;

const caseFileSchema = v.object({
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

async function loadCase(
  name: string,
  context: CommandContext,
): Promise<Pick<Case, 'start' | 'txns' | 'rule'>> {
  const builtIn = CASES.find(({ id }) => id === name);
  // A built-in case is judged by serializability: its rule is the goal of a game.
  if (builtIn) return { start: builtIn.start, txns: builtIn.txns };
  if (/^[\w-]+$/.test(name)) {
    throw new BadInput(
      `There is no case ${name}; there are ${formatList(CASES.map(({ id }) => id))}.`,
    );
  }
  const text = decodeText(await context.readFile(name), name);
  try {
    const { rule, ...workload } = v.parse(caseFileSchema, JSON.parse(text));
    if (rule) parseRule(rule);
    return { ...workload, ...(rule && { rule }) };
  } catch (error) {
    if (error instanceof ParseError) throw new BadInput(`${name}: rule: ${error.message}`);
    const path = v.isValiError(error) ? `${v.getDotPath(error.issues[0])}: ` : '';
    throw new BadInput(`${name}: ${path}${(error as Error).message}`);
  }
}

/** Returns the choice that an option names, or the first if the option is absent. */
function resolveOption<Choice extends { readonly id: string }>(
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

/** Reports each fix's result at the configured level, and the levels at which it fails. */
function reportFixes(config: Config): readonly unknown[] {
  return listFixes(config).map((fix) => {
    const { id, title } = fix;
    const result = evaluateFix(fix);
    if (typeof result === 'string') return { cure: id, title, impossible: result };
    const { txns, level } = fix.config as Config;
    const { orders, wrong, waits, aborts } = result;
    const isEffective = wrong.state + wrong.reads === 0;
    return {
      cure: id,
      title,
      level,
      txns,
      cures: isEffective,
      orders,
      wrong,
      waits,
      aborts,
      failsAt: listFailingLevels(fix),
    };
  });
}

const ordersCommand: CliCommand = {
  name: 'orders',
  summary: 'Run transactions in every interleaving, and report the anomalies.',
  arguments: [
    {
      name: 'case',
      summary:
        'ID of a built-in example, or a JSON file with the keys "start" (initial rows), "txns" (transactions) and optionally "rule" (an invariant)',
    },
  ],
  options: [
    {
      flag: '--system',
      value: 'name',
      summary: `database: ${SYSTEMS.map(({ id }) => id).join(', ')} (default: ${SYSTEMS[0]!.id})`,
    },
    {
      flag: '--level',
      value: 'name',
      summary: 'isolation level, such as repeatable-read (default: the database’s weakest level)',
    },
    {
      flag: '--cures',
      value: null,
      summary: 'also test the usual fixes, and report their lock waits and aborts',
    },
  ],
  async run(input, context) {
    const workload = await loadCase(input.arguments.case ?? '', context);
    const system = resolveOption(input, 'system', SYSTEMS);
    const level = resolveOption(input, 'level', system.levels);
    const count = countInterleavings(workload.txns.map(({ length }) => length));
    if (count > MAX_CLI_ORDERS) {
      const limit = formatInteger(MAX_CLI_ORDERS);
      throw new BadInput(
        `These statements have ${formatInteger(count)} interleavings, and the limit is ${limit}.`,
      );
    }
    const config: Config = { ...workload, system: system.id, level: level.id };
    try {
      const outcomes = runToEnd(runAllInterleavings(config));
      const output = {
        system: system.id,
        level: level.id,
        ...tallyOutcomes(outcomes),
        outcomes: groupOutcomes(outcomes).map(
          ({ orders, example: { order, trace, left, verdict } }) => ({
            orders,
            order,
            trace: trace.join(' '),
            left,
            verdict,
          }),
        ),
        ...(input.options.cures && { cures: reportFixes(config) }),
      };
      return { output, passed: true };
    } catch (error) {
      if (error instanceof ParseError) throw new BadInput(error.message);
      throw error;
    }
  },
};

/** Returns the ID that the command prints: for a change of level, that of the level. */
const getOutputFixId = ({ id, config }: SqlFix): string => (id === 'level' ? config.level : id);

const EMPTY_OUTPUT = {
  refusal: null,
  orders: 0,
  wrong: { state: 0, reads: 0 },
  waits: 0,
  aborts: 0,
  never: false,
  harm: null,
  cures: [],
  verdict: null,
  checked: [],
  assumptions: [],
};

const askCommand: CliCommand = {
  name: 'ask',
  summary: 'Check SQL transactions for race conditions, and list the fixes that work.',
  arguments: [
    { name: 'file', summary: 'file with one or two transactions, or - for standard input' },
  ],
  options: [
    {
      flag: '--system',
      value: 'name',
      summary: `database: ${SYSTEMS.map(({ id }) => id).join(', ')} (default: ${SYSTEMS[0]!.id})`,
    },
    {
      flag: '--level',
      value: 'name',
      summary: 'isolation level (default: the database’s own default)',
    },
  ],
  async run(input, context) {
    const system = resolveOption(input, 'system', SYSTEMS);
    const level = input.options.level
      ? resolveOption(input, 'level', system.levels)
      : system.levels.find(({ id }) => id === system.defaultLevel)!;
    const text = decodeText(await context.readFile(input.arguments.file ?? ''));
    const { analyzeSql } = await import('../paste/sql/analyze.ts');
    const { listAssumptions, listChecks } = await import('../paste/sql/describe-model.ts');
    try {
      const analysis = runToEnd(analyzeSql([text], system.id, level.id));
      const { tally, compiled, finding, summary, fixes } = analysis;
      const { orders, wrong, waits, aborts } = tally;
      const output = {
        ...EMPTY_OUTPUT,
        ...{ orders, wrong, waits, aborts, never: !compiled.isViable },
        harm: finding === 'anomaly' || finding === 'autocommit' ? summary : null,
        cures: fixes.map(getOutputFixId),
        verdict: analysis.isClear ? null : analysis.headline,
        checked: listChecks(analysis.runs),
        assumptions: [...listAssumptions(compiled, analysis.input), ...analysis.gaps],
      };
      return { output, passed: true };
    } catch (error) {
      if (error instanceof ParseError)
        return { output: { ...EMPTY_OUTPUT, refusal: error.message }, passed: true };
      throw error;
    }
  },
};

export const commands: readonly CliCommand[] = [ordersCommand, askCommand];
