import { formatInteger } from '../../../lab/format.ts';
import type { OwnState } from '../engine/own/engine.ts';
import type { Verdict } from '../engine/own/record.ts';

/** A message beside the machine that will read it. */
export interface OwnPacket {
  readonly id: number;
  readonly from: number;
  readonly text: string;
  readonly way: 'left' | 'right';
  /** Which of the two gaps between the machines. */
  readonly gap: 0 | 1;
  readonly row: number;
}

/** Messages in a gap: the latest ones. */
const ROWS = 5;
const LETTERS = 5;

export function packetsOf({ buffer }: OwnState): readonly OwnPacket[] {
  return ([0, 1] as const).flatMap((gap) =>
    buffer
      .filter(({ from, to }) => (to === 0 || (to === 1 && from === 0)) === (gap === 0))
      .slice(-ROWS)
      .map(({ id, from, to, message }, row) => ({
        id,
        from,
        gap,
        row,
        text: message.length > LETTERS ? `${message.slice(0, LETTERS - 1)}…` : message,
        way: to > from ? 'right' : 'left',
      })),
  );
}

const NUMBERS = [
  'No',
  'One',
  'Two',
  'Three',
  'Four',
  'Five',
  'Six',
  'Seven',
  'Eight',
  'Nine',
  'Ten',
];
const inWords = (count: number) => NUMBERS[count] ?? String(count);

/** What becomes of the protocol, in a few words and in a sentence or two. */
export function verdictWords({ fate, configurations, cases, steps }: Verdict): {
  readonly title: string;
  readonly line: string;
} {
  const all = `${formatInteger(configurations)} positions that this protocol can reach`;
  switch (fate.kind) {
    case 'conflict':
      return {
        title: 'Two decide differently',
        line: `${steps === 1 ? 'One step is' : `${inWords(steps)} steps are`} enough. It happens in ${formatInteger(cases)} of the ${all}.`,
      };
    case 'waits':
      return {
        title: `All wait for p${fate.p}`,
        line: `In ${formatInteger(cases)} of the ${all}, the others cannot decide without it.`,
      };
    case 'loop':
      return {
        title: 'This loop never ends',
        line: `${inWords(steps - fate.stem)} steps lead back to where they began. Everybody moves, every message arrives, and nobody decides.`,
      };
    case 'same':
      return {
        title: `It always decides ${fate.value}`,
        line: 'So there is nothing to agree on, and the theorem does not speak of it.',
      };
    case 'never':
      return {
        title: 'It never decides at all',
        line: `There is no decision in any of the ${all}.`,
      };
    case 'stuck':
      return {
        title: 'All are stuck, though nobody stopped',
        line: `In ${formatInteger(cases)} of the ${all}, no message can lead to a decision any more.`,
      };
  }
}
