import type { Step } from '../../../../lab/engine.ts';
import { formatList } from '../../../../lab/format.ts';
import { isolationEngine } from '../engine.ts';
import { begin } from '../play.ts';
import { unsent } from '../run.ts';
import { captionOf, inside, verdictWords } from '../words.ts';
import type { IsolationEvent, State } from '../world.ts';
import type { Tile, Trial, Whole } from './engine.ts';

/** An order that is played line by line, and how far it has come. */
export interface Opened {
  readonly order: string;
  readonly state: State;
  /** Somebody has pressed out of turn, and the rest is theirs to press. */
  readonly isOwn: boolean;
}

export const opening = ({ config }: Whole, { id }: Trial, order: string): Opened => ({
  order,
  state: begin({ ...config, story: id }),
  isOwn: false,
});

/** The orders that begin as this one has so far. */
export const stillPossible = ({ tiles }: Whole, { state }: Opened): readonly Tile[] =>
  tiles.filter((tile) => state.sent.every((txn, at) => tile.sent[at] === txn));

const tileOf = ({ tiles }: Whole, { order }: Opened): Tile =>
  tiles.find((tile) => tile.order === order)!;

/** Who presses Enter next in it; `undefined` where all is done. */
export const nextIn = (whole: Whole, opened: Opened): number | undefined =>
  tileOf(whole, opened).sent[opened.state.sent.length];

export function whyNotIn(whole: Whole, opened: Opened, txn: number): string | null {
  const { state } = opened;
  const goesOn = stillPossible(whole, opened).some(({ sent }) => sent[state.sent.length] === txn);
  return goesOn ? null : (isolationEngine.refusalReason(state, { txn }) ?? 'It is not their turn.');
}

/** A press of Enter. Another than comes next in this order makes it another order. */
export function pressIn(whole: Whole, opened: Opened, txn: number): Step<Opened, IsolationEvent> {
  const { txns } = opened.state;
  // Whoever the database has ended begins again at the first line.
  const isAgain = txns[txn]!.status === 'aborted';
  const ready = isAgain ? { ...opened.state, txns: txns.with(txn, unsent()) } : opened.state;
  const { state, events } = isolationEngine.step(ready, { txn });
  const possible = stillPossible(whole, { ...opened, state });
  const { order } = possible.find((tile) => tile.order === opened.order) ?? possible[0]!;
  const isOwn = opened.isOwn || txn !== nextIn(whole, opened);
  return { state: { order, state, isOwn }, events };
}

export function openedWords(
  whole: Whole,
  opened: Opened,
  events: readonly IsolationEvent[],
): string {
  const { order, state } = opened;
  if (state.sent.length === 0) {
    const names = [...order].map((digit) => inside(state, Number(digit) - 1));
    return `One order, line by line: ${formatList(names)}.`;
  }
  const { verdict } = tileOf(whole, opened);
  const isOver = nextIn(whole, opened) === undefined;
  if (!isOver) return captionOf(state, events);
  const { config, harm, tally } = whole;
  const isTold = config.script && verdict === 'state' && order === tally.nearest?.order;
  const end = isTold ? ` So ${harm}.` : verdictWords(state, verdict);
  return `${captionOf(state, events)}${end}`;
}
