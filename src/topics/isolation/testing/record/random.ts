import { drawInt, type RandomState, seedRandom } from '#core/random.ts';

/** Initial rows, the lines of each transaction, and a schedule of transaction indices. */
export interface TestCase {
  readonly start: Readonly<Record<string, number>>;
  readonly txns: readonly (readonly string[])[];
  readonly order: readonly number[];
}

const KEYS = ['a', 'b', 'c', 'd', 'e'];
const LOCKS = ['', '', ' for update', ' for share'];

/** Random choices that follow from a seed. */
export interface RandomSource {
  /** Draws an integer; both bounds are inclusive. */
  draw(low: number, high: number): number;
  pick<T>(choices: readonly T[]): T;
}

export function createRandomSource(seed: number): RandomSource {
  let random: RandomState = seedRandom(seed);
  const draw = (low: number, high: number): number => {
    const [value, next] = drawInt(random, low, high);
    random = next;
    return value;
  };
  return { draw, pick: (choices) => choices[draw(0, choices.length - 1)]! };
}

/** Draws an interleaving of transactions with the given numbers of lines. */
export function drawOrder({ draw }: RandomSource, lines: readonly number[]): readonly number[] {
  const left = lines.flatMap((length, txn) => Array<number>(length).fill(txn));
  const order: number[] = [];
  while (left.length > 0) order.push(...left.splice(draw(0, left.length - 1), 1));
  return order;
}

/** Two or three small transactions in a table of three rows, and an order of their lines. */
export function drawTestCase(seed: number, withLocks = true): TestCase {
  const dice = createRandomSource(seed);
  const { draw, pick } = dice;
  const lock = () => {
    const drawn = pick(LOCKS);
    return withLocks ? drawn : '';
  };
  // Written values are unique, so that a read identifies its write.
  let lastValue = 100;
  const nextValue = () => {
    lastValue += 1;
    return lastValue;
  };
  const kinds: readonly (() => string)[] = [
    () => `read ${pick(KEYS)}${lock()}`,
    () => `read ${pick(KEYS)}, ${pick(KEYS)}${lock()}`,
    () => `find v ${pick(['>', '<'])} ${draw(10, 110)}${lock()}`,
    () => `set ${pick(KEYS)} = ${nextValue()}`,
    () => `set ${pick(KEYS)} = ${nextValue()}`,
    () => `add ${pick(KEYS)} ${nextValue()}`,
    () => `add where v > ${draw(10, 110)} ${nextValue()}`,
    () => `insert ${pick(KEYS)} = ${nextValue()}`,
    () => `delete ${pick(KEYS)}`,
    () => `delete where v < ${draw(10, 60)}`,
  ];
  const txns = Array.from({ length: draw(2, 3) }, () => [
    ...Array.from({ length: draw(1, 3) }, () => pick(kinds)()),
    draw(1, 8) === 1 ? 'rollback' : 'commit',
  ]);
  const order = drawOrder(
    dice,
    txns.map(({ length }) => length),
  );
  return { start: { a: 10, b: 20, c: 30 }, txns, order };
}
