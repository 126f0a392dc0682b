import { formatInteger } from '../../../lab/format.ts';
import type { CustomState } from '../engine/custom/engine.ts';
import type { SearchSummary } from '../engine/custom/record.ts';

/** A message in flight, drawn beside its receiver. */
export interface PacketView {
  readonly id: number;
  readonly from: number;
  readonly text: string;
  readonly direction: 'left' | 'right';
  /** Gap that holds the packet: 0 between p0 and p1, 1 between p1 and p2. */
  readonly gap: 0 | 1;
  readonly row: number;
}

/** Only the latest messages are drawn. */
const MAX_PACKETS_PER_GAP = 5;
const MAX_LABEL_LENGTH = 5;

export function layOutPackets({ buffer }: CustomState): readonly PacketView[] {
  return ([0, 1] as const).flatMap((gap) =>
    buffer
      .filter(({ from, to }) => (to === 0 || (to === 1 && from === 0)) === (gap === 0))
      .slice(-MAX_PACKETS_PER_GAP)
      .map(({ id, from, to, message }, row) => ({
        id,
        from,
        gap,
        row,
        text:
          message.length > MAX_LABEL_LENGTH
            ? `${message.slice(0, MAX_LABEL_LENGTH - 1)}…`
            : message,
        direction: to > from ? 'right' : 'left',
      })),
  );
}

const NUMBER_WORDS = [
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
const spellNumber = (count: number) => NUMBER_WORDS[count] ?? String(count);

/** Describes the protocol's failure with a title and a sentence or two. */
export function describeSearchSummary({ fate, configurations, cases, steps }: SearchSummary): {
  readonly title: string;
  readonly detail: string;
} {
  const all = `${formatInteger(configurations)} positions that this protocol can reach`;
  switch (fate.kind) {
    case 'conflict':
      return {
        title: 'Two decide differently',
        detail: `${steps === 1 ? 'One step is' : `${spellNumber(steps)} steps are`} enough. It happens in ${formatInteger(cases)} of the ${all}.`,
      };
    case 'waits':
      return {
        title: `All wait for p${fate.p}`,
        detail: `In ${formatInteger(cases)} of the ${all}, the others cannot decide without it.`,
      };
    case 'loop':
      return {
        title: 'This loop never ends',
        detail: `${spellNumber(steps - fate.stem)} steps lead back to where they began. Everybody moves, every message arrives, and nobody decides.`,
      };
    case 'same':
      return {
        title: `It always decides ${fate.value}`,
        detail: 'So there is nothing to agree on, and the theorem does not speak of it.',
      };
    case 'never':
      return {
        title: 'It never decides at all',
        detail: `There is no decision in any of the ${all}.`,
      };
    case 'stuck':
      return {
        title: 'All are stuck, though nobody stopped',
        detail: `In ${formatInteger(cases)} of the ${all}, no message can lead to a decision any more.`,
      };
  }
}
