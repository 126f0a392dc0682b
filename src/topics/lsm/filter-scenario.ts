import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { bitsOf, makeFilter, mayHold } from './engine/filter/bloom.ts';
import { type FilterConfig, filterCourse, filterEngine } from './engine/filter/engine.ts';

const TABLES = 7;
const KEYS = 12;
const BITS = 10;

const tables = Array.from({ length: TABLES }, (_, table) =>
  Array.from({ length: KEYS }, (_, i) => `user${100 + i * TABLES + table}`),
);

/** Whether a key's bits lie far enough apart to be told from each other in a picture. */
function isSpread(key: string): boolean {
  const bits = bitsOf(key, makeFilter(tables[0]!, BITS)).sort((a, b) => a - b);
  return bits.every((bit, i) => i === 0 || bit - bits[i - 1]! > 3);
}

/** The first user that no table has, and for whom one filter still says “maybe”: found, not rolled. */
function unlucky(): string {
  const filters = tables.map((keys) => makeFilter(keys, BITS));
  for (let i = 1000; ; i++) {
    const at = filters.flatMap((filter, table) => (mayHold(filter, `user${i}`) ? [table] : []));
    const [only, another] = at;
    if (only! > 1 && only! < TABLES - 1 && another === undefined && isSpread(`user${i}`))
      return `user${i}`;
  }
}

const config: FilterConfig = { tables, bitsPerKey: BITS, lookups: [tables[4]![7]!, unlucky()] };

export const filters: AnyScenario = defineScenario(filterEngine, {
  id: 'filters',
  title: 'Seven files, and one that has the key',
  summary:
    'Bloom filters keep six of seven files shut. Then a key that nobody has opens one in vain.',
  config,
  course: filterCourse,
  maxFrames: 60,
  labels: {
    'first-no': ({ state }) => state.answers.length === 1,
    found: ({ state }) => state.answers.at(-1) === 'found',
    'in-vain': ({ state }) => state.answers.at(-1) === 'in vain',
    end: ({ state }) => state.lookup === 1 && state.answers.length === TABLES,
  },
  opening: {
    from: 0,
    prompt: `Seven files may have ${config.lookups[0]}. How many of them must be opened to find it?`,
    buttonLabel: 'Look it up',
  },
  figures: ['Filter'],
  poster: 'found',
});
