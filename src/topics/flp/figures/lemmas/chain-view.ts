import type { ChainFacts, ChainProgress } from '../../engine/lemmas/input-chain.ts';
import { getProtocolText } from '../../engine/run/captions.ts';
import type { Knowledge } from './parts.ts';

/** Initial configuration in the chain. */
interface ChainEntry {
  readonly inputs: readonly string[];
  readonly knowledge: Knowledge;
}

/** One of the two runs, as far as the frame shows it. */
export interface RunView {
  /** The two live processes, then the one whose input differs. */
  readonly lanes: readonly { readonly name: string; readonly input: string }[];
  /** Exchanges so far, with the value that each live process has sent. */
  readonly exchanges: readonly { readonly name: string; readonly values: readonly string[] }[];
  readonly totalExchanges: number;
  /** What the live processes end with; `null` while the run is in progress. */
  readonly outcomes: readonly ('zero' | 'one' | 'blocked' | 'same')[] | null;
}

export interface ChainView {
  /** Title of the protocol; `null` in the schematic frame. */
  readonly protocol: string | null;
  readonly chain: readonly ChainEntry[];
  /** Index of the left one of the two neighbours, and of the input in which they differ. */
  readonly link: number;
  readonly differingInput: number;
  readonly hasCrashed: boolean;
  readonly runs: readonly RunView[];
}

/** The argument for any protocol: a 0-valent and a 1-valent neighbour would decide the same value. */
const GENERAL_VIEW: ChainView = {
  protocol: null,
  chain: [
    { inputs: ['0', '0', '0'], knowledge: 'zero' },
    { inputs: ['x', '0', 'y'], knowledge: 'zero' },
    { inputs: ['x', '1', 'y'], knowledge: 'one' },
    { inputs: ['1', '1', '1'], knowledge: 'one' },
  ],
  link: 1,
  differingInput: 1,
  hasCrashed: true,
  runs: ['0', '1'].map((input) => ({
    lanes: [
      { name: 'q', input: 'x' },
      { name: 'r', input: 'y' },
      { name: 'p', input },
    ],
    exchanges: [{ name: 'steps', values: ['…', '…'] }],
    totalExchanges: 1,
    outcomes: ['same', 'same'],
  })),
};

function getKnowledge(
  { chain, links }: ChainFacts,
  progress: ChainProgress,
  index: number,
): Knowledge {
  if (progress.isConcluded || index === 0 || index === links.length) return chain[index]!.valency;
  const reached = [index - 1, index]
    .filter((link) => progress.examined.includes(link))
    .map((link) => links[link]!.valency);
  if (reached.includes('zero')) return reached.includes('one') ? 'bivalent' : 'reaches-zero';
  return reached.includes('one') ? 'reaches-one' : 'unknown';
}

export function getChainView(facts: ChainFacts, progress: ChainProgress): ChainView {
  if (progress.isGeneral) return GENERAL_VIEW;
  const { link, hasCrashed } = progress;
  const { p, runs } = facts.links[link]!;
  const { title, formatMessage } = getProtocolText(facts.protocol);
  const chain = facts.chain.map(({ inputs }, i) => ({
    inputs: inputs.map(String),
    knowledge: getKnowledge(facts, progress, i),
  }));
  const order = [...chain[0]!.inputs.keys()].toSorted((a, b) => Number(a === p) - Number(b === p));
  return {
    protocol: title,
    chain,
    link,
    differingInput: p,
    hasCrashed,
    runs: runs.map(({ exchanges, decisions }, side) => ({
      lanes: order.map((each) => ({ name: `p${each}`, input: chain[link + side]!.inputs[each]! })),
      exchanges: exchanges.slice(0, progress.exchanges).map((messages) => {
        const words = messages.map((message) => formatMessage(message).split(' '));
        return { name: words[0]![0]!, values: words.map(([, value]) => value!) };
      }),
      totalExchanges: exchanges.length,
      outcomes:
        progress.exchanges < exchanges.length
          ? null
          : decisions.map((value) => (value === null ? 'blocked' : value === 0 ? 'zero' : 'one')),
    })),
  };
}
