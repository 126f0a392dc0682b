import type { Corner, commutingEngine } from '../../engine/lemmas/commuting.ts';
import {
  type ChainFacts,
  type ChainProgress,
  describeLinkOutcome,
  formatInputs,
  getBriefProgress,
  type inputChainEngine,
} from '../../engine/lemmas/input-chain.ts';
import type { twinRunsEngine } from '../../engine/lemmas/twin-runs.ts';
import { getProtocolText } from '../../engine/run/captions.ts';
import { listProcesses } from '../configuration/configuration-view.ts';
import { formatValency } from '../valency-style.ts';

export type TableEngine = typeof commutingEngine | typeof inputChainEngine | typeof twinRunsEngine;

/** One frame of Lemma 1 or 2. */
interface LemmaTable {
  readonly title: string;
  /** The first row has the headings. */
  readonly rows: readonly (readonly string[])[];
  /** Text below the table; may be empty. */
  readonly note: string;
}

/** Cell that the argument has not reached, or does not need. */
export const BLANK = '–';

/** Events that lead from C to each of the engine's corners. */
const EVENTS = ['none', 'e₁', 'e₁, e₂', 'e₂', 'e₂, e₁'] as const;

function listCells({ state }: Corner): readonly string[] {
  const processes = listProcesses({ state, events: [] });
  const buffer = processes.flatMap(({ name, messages }) =>
    messages.map(({ text }) => `${text} to ${name}`),
  );
  return [...processes.map((process) => process.state), buffer.join(', ') || 'empty'];
}

function tabulateOrders(corners: readonly Corner[], step: number): LemmaTable {
  const { config, localStates } = corners[0]!.state;
  return {
    title: getProtocolText(config.protocol).title,
    rows: [
      ['Events', ...localStates.map((_, p) => `p${p}`), 'Buffer'],
      ...corners.map((corner, i) => [
        EVENTS[i]!,
        ...listCells(corner).map((cell) => (i <= step ? cell : BLANK)),
      ]),
    ],
    note: `e₁ = ${corners[1]!.via!.name} and e₂ = ${corners[3]!.via!.name}. The first row is C.`,
  };
}

const GENERAL_TABLE: LemmaTable = {
  title: 'Any protocol',
  rows: [
    ['Inputs', 'Assumed valency', 'If p crashes'],
    ['x0y', '0-valent', 'decide v'],
    ['x1y', '1-valent', 'decide v'],
  ],
  note: 'The two neighbours differ only in the input of p.',
};

/** Lists the messages so far, which are the same in the runs from both neighbours. */
function describeMessages({ protocol, links }: ChainFacts, progress: ChainProgress): string {
  const { p, runs } = links[progress.link]!;
  const { formatMessage } = getProtocolText(protocol);
  const sent = runs[0]!.exchanges
    .slice(0, progress.exchanges)
    .map((messages) =>
      messages.map((message) => formatMessage(message).replace(' ', '\u00a0')).join(', '),
    );
  return `Messages in both runs without p${p}: ${sent.join('; ') || 'none yet'}.`;
}

function tabulateChain(facts: ChainFacts, progress: ChainProgress): LemmaTable {
  if (progress.isGeneral) return GENERAL_TABLE;
  const { protocol, chain, links } = facts;
  const outcomes = links.map((link, i) => {
    if (progress.examined.includes(i)) return describeLinkOutcome(link);
    return progress.hasCrashed && i === progress.link ? 'running' : BLANK;
  });
  return {
    title: getProtocolText(protocol).title,
    rows: [
      ['Inputs', 'Valency', ...links.map(({ p }) => `If p${p} crashes`)],
      ...chain.map((start, i) => [
        formatInputs(start),
        progress.isConcluded || i === 0 || i === links.length
          ? formatValency(start.valency)
          : BLANK,
        ...outcomes.map((outcome, link) => (link === i || link === i - 1 ? outcome : BLANK)),
      ]),
    ],
    note: progress.hasCrashed ? describeMessages(facts, progress) : '',
  };
}

export function getLemmaTable(state: ReturnType<TableEngine['init']>): LemmaTable {
  if ('examined' in state) return tabulateChain(state.facts, state);
  const { facts, step } = state;
  return 'corners' in facts
    ? tabulateOrders(facts.corners, step)
    : tabulateChain(facts, getBriefProgress({ ...state, facts }));
}
