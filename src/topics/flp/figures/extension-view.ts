import { formatInteger } from '#core/format.ts';
import type { ModelExtension } from '../engine/run/extensions.ts';
import type { OutcomeCounts } from '../engine/run/outcome-counts.ts';
import type { FlpState } from '../engine/run/types.ts';

interface ExtensionView {
  readonly oldAssumption: string;
  readonly newAssumption: string;
  /** Counts or probabilities in the plain model (`before`) and the extended one (`after`). */
  readonly rows: readonly {
    readonly label: string;
    readonly before: string;
    readonly after: string;
  }[];
  /** Text on what remains impossible with the extension. */
  readonly limitation: string;
}

const EXTENSION_TEXTS: Readonly<Record<ModelExtension, Omit<ExtensionView, 'rows'>>> = {
  deadlines: {
    oldAssumption: 'A message takes any number of steps.',
    newAssumption:
      'A message takes 6 steps at most, and a timeout is longer than all that together.',
    limitation:
      'What stays impossible is to keep the promise when the network breaks it: one message later than its deadline, and two may decide differently again.',
  },
  detector: {
    oldAssumption: 'Nobody can find out who has stopped.',
    newAssumption: 'A detector names those who have stopped, and never one who lives.',
    limitation:
      'What stays impossible is to build this detector in the old model. Real ones are wrong for a while, and then ballots overtake each other again.',
  },
  'fair-coin': {
    oldAssumption: 'How a coin falls is for the scheduler to choose.',
    newAssumption: 'A coin falls by itself, 0 or 1 with equal chances.',
    limitation: 'What stays impossible is to say by when: every number of rounds can be exceeded.',
  },
};

export function createExtensionView(
  state: FlpState,
  before: OutcomeCounts | null,
  after: OutcomeCounts | null,
): ExtensionView {
  const extension = state.config.hatch!;
  return {
    ...EXTENSION_TEXTS[extension],
    rows: extension === 'fair-coin' ? listProbabilityRows(state) : listCountRows(before, after),
  };
}

function listCountRows(
  before: OutcomeCounts | null,
  after: OutcomeCounts | null,
): ExtensionView['rows'] {
  const formatCell = (counts: OutcomeCounts | null, select: (t: OutcomeCounts) => number) =>
    counts ? formatInteger(select(counts)) : '…';
  const row = (label: string, select: (t: OutcomeCounts) => number) => ({
    label,
    before: formatCell(before, select),
    after: formatCell(after, select),
  });
  return [
    row('configurations, one crash allowed', (t) => t.configurations),
    row('of them with two decisions', (t) => t.conflicted),
    row('ends where all that live have decided', (t) => t.decided),
    row('ends where somebody waits for good', (t) => t.blocked),
  ];
}

function countTosses(state: FlpState): number {
  let tosses = 0;
  for (let at = state.history; at; at = at.previous) tosses += at.coins.length;
  return tosses;
}

function listProbabilityRows(state: FlpState): ExtensionView['rows'] {
  const tosses = countTosses(state);
  const formatProbability = (n: number) => (n === 0 ? '1' : `1/${2 ** n}`);
  return [
    {
      label: 'chance that the tosses so far fell so',
      before: 'chosen',
      after: formatProbability(tosses),
    },
    { label: 'chance of ten bad ones in a row', before: 'chosen', after: formatProbability(10) },
    { label: 'chance of bad ones for ever', before: 'chosen', after: '0' },
  ];
}
