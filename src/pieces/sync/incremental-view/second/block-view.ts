import { formatWeight, listDoneBlocks, TERMS, type ViewState } from './engine.ts';
import { type Block, joinBlocks, type Match, type Row } from './join.ts';

interface MatchView extends Match {
  readonly tone: 'data' | 'active' | 'done' | 'lost';
  readonly text: string;
}

/** One of the four blocks of the join's grid. */
interface BlockView {
  readonly block: Block;
  readonly name: string;
  readonly isOld: boolean;
  /** Whether the latest term has joined this block. */
  readonly isActive: boolean;
  readonly matches: readonly MatchView[];
}

export const PARTS = ['old', 'changes'] as const;

/** An inserted row keeps its shared ID when it is stored, so that it moves there. */
export const getId = ({ show, value, weight }: Row): string => `${show} ${value} ${weight}`;
export const getMatchId = ({ booking, show }: Match): string => `${getId(booking)} ${getId(show)}`;

const countBlock = (blocks: readonly Block[], [rows, columns]: Block): number =>
  blocks.filter((block) => block[0] === rows && block[1] === columns).length;

/** Returns how often all terms of the rule together join a block. */
const countJoins = ({ config }: ViewState, block: Block): number =>
  countBlock(
    TERMS[config.rule].flatMap(({ blocks }) => blocks),
    block,
  );

function nameBlock({ config }: ViewState, block: Block): string {
  const terms = TERMS[config.rule];
  const numbers = terms.flatMap(({ blocks }, index) =>
    countBlock(blocks, block) ? [index + 1] : [],
  );
  if (numbers.length === 0) return 'never joined';
  if (numbers.length > 1) return `joins ${numbers.join(' and ')}`;
  const isRest = countBlock(terms[numbers[0]! - 1]!.blocks.slice(1), block) > 0;
  return `${isRest ? 'rest of' : 'partial'} join ${numbers[0]}`;
}

/** Marks a match as wrong unless the view has counted it once. */
const markCount = (match: MatchView, count: number): MatchView =>
  count === 1 ? match : { ...match, tone: 'lost', text: count === 0 ? 'missed' : 'twice' };

function createOldBlock(state: ViewState, changedPairs: readonly Match[]): BlockView {
  const block: Block = ['old', 'old'];
  const changedIds = new Set(changedPairs.map(getMatchId));
  const matches = joinBlocks(state, [block]).map((match) => {
    const count = changedIds.has(getMatchId(match)) ? countJoins(state, ['changes', 'changes']) : 1;
    return markCount({ ...match, tone: 'data', text: '1' }, count);
  });
  return { block, name: 'already counted', isOld: true, isActive: false, matches };
}

function createChangedBlock(state: ViewState, block: Block): BlockView {
  const terms = TERMS[state.config.rule];
  const isActive = countBlock(terms[state.terms - 1]?.blocks ?? [], block) > 0;
  const count = countBlock(listDoneBlocks(state), block);
  const isMissed = state.terms === terms.length && countJoins(state, block) === 0;
  const shown = count > 0 || isMissed ? joinBlocks(state, [block]) : [];
  const tone = isActive ? 'active' : 'done';
  const matches = shown.map((match) =>
    markCount({ ...match, tone, text: formatWeight(match.weight) }, count),
  );
  return { block, name: nameBlock(state, block), isOld: false, isActive, matches };
}

/** `changedPairs` are the matches whose two rows have changed in the same batch. */
export const listBlocks = (
  state: ViewState,
  changedPairs: readonly Match[],
): readonly BlockView[] => [
  createOldBlock(state, changedPairs),
  createChangedBlock(state, ['old', 'changes']),
  createChangedBlock(state, ['changes', 'old']),
  createChangedBlock(state, ['changes', 'changes']),
];
