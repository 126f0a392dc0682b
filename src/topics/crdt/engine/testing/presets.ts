import { SCRIPTS } from '../preset-scripts.ts';
import type { Script, ScriptStep } from '../script.ts';

/** Algorithms with an expected text of their own; RGA's equals the causal tree's. */
export type PresetAlgorithm = 'causal-tree' | 'fugue' | 'fugue-max' | 'yata';

/** Short script with its expected final text in every algorithm. */
export interface Preset {
  readonly id: string;
  readonly title: string;
  readonly script: Script;
  readonly texts: Readonly<Record<PresetAlgorithm, string>>;
}

/** Returns steps in which all replicas send to the last one, which then sends to all. */
export function createFullSync(replicas: readonly string[]): readonly ScriptStep[] {
  const last = replicas.at(-1)!;
  const others = replicas.slice(0, -1);
  return [
    ...others.map((name): ScriptStep => ({ send: [name, last] })),
    ...others.map((name): ScriptStep => ({ send: [last, name] })),
  ];
}

function withFullSync({ replicas, steps }: Script): Script {
  return { replicas, steps: [...steps, ...createFullSync(replicas)] };
}

/** Returns expectations in which only the causal tree differs. */
function createExpectedTexts(causalTree: string, others: string): Preset['texts'] {
  return { 'causal-tree': causalTree, fugue: others, 'fugue-max': others, yata: others };
}

const breadAndCakes: readonly Preset[] = [
  {
    id: 'forward',
    title: 'Two words typed forwards',
    script: withFullSync(SCRIPTS.forward),
    texts: createExpectedTexts('cakesbread', 'breadcakes'),
  },
  {
    id: 'backward',
    title: 'Two words typed backwards',
    script: withFullSync(SCRIPTS.backward),
    texts: createExpectedTexts('cbarkeeasd', 'breadcakes'),
  },
  {
    id: 'backward-swapped',
    title: 'Two words typed backwards, ids swapped',
    script: withFullSync(SCRIPTS['backward-swapped']),
    texts: createExpectedTexts('bcraekaeds', 'cakesbread'),
  },
  {
    id: 'prepended-lists',
    title: 'Two shopping lists, prepended line by line',
    script: withFullSync(SCRIPTS['prepended-lists']),
    texts: createExpectedTexts(
      'FRUIT:BAKERY:apples;bread;cake;bananas;',
      'FRUIT:apples;bananas;BAKERY:bread;cake;',
    ),
  },
];

const laptopAndPhone: Preset = {
  id: 'laptop-and-phone',
  title: 'One author at two devices, another at one',
  script: withFullSync(SCRIPTS['laptop-and-phone']),
  texts: { 'causal-tree': 'abx', fugue: 'xab', 'fugue-max': 'xab', yata: 'axb' },
};

const figure6: readonly Preset[] = [
  {
    id: 'figure-6',
    title: 'Figure 6: a letter that two neighbours want',
    script: withFullSync(SCRIPTS['figure-6']),
    texts: createExpectedTexts('CBAX', 'AXBC'),
  },
  {
    id: 'figure-6-words',
    title: 'Figure 6 in words',
    script: withFullSync(SCRIPTS['figure-6-words']),
    texts: createExpectedTexts('cat dog The old ', 'The old dog cat '),
  },
];

const figures7: readonly Preset[] = [
  {
    id: 'figure-7-agree',
    title: 'Figure 7, in the order of ids that hides it',
    script: withFullSync(SCRIPTS['figure-7-agree']),
    texts: { ...createExpectedTexts('CBAYX', 'AXYBC') },
  },
  {
    id: 'figure-7',
    title: 'Figure 7: Fugue against FugueMax',
    script: withFullSync(SCRIPTS['figure-7']),
    texts: { 'causal-tree': 'CBAXY', fugue: 'AYXBC', 'fugue-max': 'AXYBC', yata: 'AYXBC' },
  },
  {
    id: 'figure-7-words',
    title: 'Figure 7 in words',
    script: withFullSync(SCRIPTS['figure-7-words']),
    texts: {
      'causal-tree': 'cat dog The old big ',
      fugue: 'The big old dog cat ',
      'fugue-max': 'The old big dog cat ',
      yata: 'The big old dog cat ',
    },
  },
];

export const PRESETS: readonly Preset[] = [
  ...breadAndCakes,
  laptopAndPhone,
  ...figure6,
  ...figures7,
];
