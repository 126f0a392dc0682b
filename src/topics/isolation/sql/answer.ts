import type { SlicedTask } from '../../../lab/slices.ts';
import { harmIn } from '../engine/harm.ts';
import { everyOrder, type Tally, tallyOf } from '../engine/orders.ts';
import { begin, play, press } from '../engine/play.ts';
import { queryIn } from '../engine/print.ts';
import type { Outcome } from '../engine/verdict.ts';
import { conjuncts } from '../engine/walk.ts';
import { type Cure, curesFor } from './cures/cures.ts';
import { type Reading, readingOf } from './reading.ts';

/** What all orders of two pasted transactions come to. */
export interface Judged {
  readonly reading: Reading;
  readonly outcomes: readonly Outcome[];
  readonly tally: Tally;
  /** Orders that do harm: rows are wrong, or a report is. */
  readonly harmed: number;
  /** A heading, and the same with its numbers. */
  readonly verdict: string;
  readonly says: string;
  readonly cures: readonly Cure[];
}

/** Whoever only reads, and more than once, is harmed by what it reads. */
const isReport = ({ lines }: Reading): boolean =>
  lines.some((own) => {
    const queries = own.flatMap(({ statements }) =>
      statements.flatMap((each) => queryIn(each) ?? []),
    );
    return queries.length > 1 && queries.every(({ kind }) => kind === 'select');
  });

/** The first line of a transaction that is sent in no order. */
function neverSent({ lines, config }: Reading, outcomes: readonly Outcome[]): string {
  const line = lines[0]!.find(({ statements }, at) => {
    const isGuarded = statements.some(
      (each) => each.kind === 'guard' && each.does.kind !== 'rollback',
    );
    return (
      isGuarded &&
      outcomes.every(
        ({ trace }) =>
          trace
            .filter((token) => token.startsWith('1') && !token.endsWith('~'))
            [at]?.endsWith('-') ?? true,
      )
    );
  });
  const where = line ? ` Line ${line.line} is never sent, whatever the rows are.` : '';
  const isNull = /[=<>]\s*null\b/i.test(
    config.txns
      .flat()
      .join(' ')
      .replace(/\bset\b.*?\bwhere\b/gi, ''),
  );
  return `Nothing was tried out.${where}${isNull ? ' “= NULL” finds no row; IS NULL does.' : ''}`;
}

/**
 * A change that finds nothing left to do once the other transaction is through, and the line after
 * it that is sent all the same.
 */
function sentInVain({ lines, config }: Reading): { line: number; next: number } | null {
  let { state } = play(
    begin(config),
    lines[0]!.map(() => 0),
  );
  for (const [at, { line, statements }] of lines[1]!.entries()) {
    const pressed = press(state, 1);
    state = pressed.state;
    const [change] = statements.map(queryIn);
    const isDone = pressed.events.some(({ kind }) => kind === 'wrote');
    const asks =
      change?.kind === 'change'
        ? conjuncts(change.where).length > (change.keys ? 1 : 0)
        : change?.kind === 'insert' && change.ifThere === 'ignore';
    if (statements.length > 1 || isDone || !asks) continue;
    const next = lines[1]!
      .slice(at + 1)
      .find((each) => ['insert', 'change'].includes(each.statements[0]!.kind));
    if (line && next?.line) return { line, next: next.line };
  }
  return null;
}

function calm({ orders, waits, aborts }: Tally): string {
  if (aborts > 0)
    return `In ${aborts} of ${orders} timings one of the two gets an error, which your program has to catch.`;
  return waits > 0
    ? `In ${waits} of ${orders} timings one waits for the other.`
    : 'Nobody has to wait.';
}

/** Plays two pasted transactions, or one in both consoles. Throws `Misread` where it cannot. */
export function* judged(
  texts: readonly string[],
  system: string,
  level: string,
): SlicedTask<number, Judged> {
  const reading = yield* readingOf(texts, system, level);
  const outcomes = yield* everyOrder(reading.config);
  const tally = tallyOf(outcomes);
  const reads = isReport(reading) ? tally.wrong.reads : 0;
  const harmed = tally.wrong.state + reads;
  const same = { reading, outcomes, tally, harmed };
  if (!reading.works) {
    return {
      ...same,
      verdict: 'A statement is never sent.',
      says: neverSent(reading, outcomes),
      cures: [],
    };
  }
  if (harmed === 0) {
    const sent = sentInVain(reading);
    return sent
      ? {
          ...same,
          verdict: `Line ${sent.next} is sent in any case.`,
          says: `Line ${sent.next} is sent also where line ${sent.line} changes no row: look at the number of changed rows before it. Timing changes nothing here.`,
          cures: [],
        }
      : { ...same, verdict: 'No timing goes wrong.', says: calm(tally), cures: [] };
  }
  const cures = yield* curesFor(
    reading.config,
    ({ wrong }) => wrong.state + (reads > 0 ? wrong.reads : 0) > 0,
  );
  const [one, other] = reading.config.txns.map((lines) => lines.join('\n'));
  const who = one === other ? 'two of these' : 'both';
  const often = `This happens in ${harmed} of ${tally.orders} possible timings.`;
  if (tally.wrong.state === 0) {
    const says = `If ${who} run at once, the report can have numbers that were never there together. ${often}`;
    return { ...same, verdict: 'The report can be wrong.', says, cures };
  }
  const { verdict, happens, instead } = harmIn(reading.config, outcomes, tally);
  const says = `If ${who} run at once, the second can look before the first has committed: ${happens}, and ${instead}. ${often}`;
  return { ...same, verdict, says, cures };
}
