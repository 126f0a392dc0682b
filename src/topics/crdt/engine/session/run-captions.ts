import {
  type Doc,
  getElementIndex,
  type Id,
  isSameId,
  listVisible,
  type Operation,
} from '../algorithm.ts';
import { getStructure, splitIntoRuns } from '../structure.ts';
import { findDecidingComparison } from './comparison.ts';
import { listLatest, listReceivedChains } from './facts.ts';
import { formatAuthors, getReplica } from './references.ts';
import { describeReason, quoteStart, type StepContext } from './step-captions.ts';
import type { SessionState } from './types.ts';

/** Captions of whole runs: characters that were typed one after another. */

const MAX_QUOTED_ELEMENTS = 60;

/** Quotes the run that starts at an element, up to where it changes between text and tombstones. */
function quoteRun(doc: Doc, id: Id): string {
  const first = getElementIndex(doc, id);
  const { deleted } = doc[first]!;
  const elements = doc.slice(first, first + MAX_QUOTED_ELEMENTS);
  const end = elements.findIndex(
    (each, i) => each.deleted !== deleted || !isSameId(each.id, { ...id, counter: id.counter + i }),
  );
  const run = end < 0 ? elements : elements.slice(0, end);
  return `${quoteStart(run.map(({ value }) => value).join(''))}${deleted ? ' (deleted)' : ''}`;
}

function createContext(state: SessionState, algorithm: number, { id }: { id: Id }): StepContext {
  const { doc } = getReplica(state, algorithm, state.focusedAuthor);
  return {
    algorithm: state.networks[algorithm]!.algorithm,
    insert: doc[getElementIndex(doc, id)]!,
    doc,
    names: state.order.map((author) => state.config.authors[author]!),
  };
}

/** Describes where a run is attached. A left child precedes its parent's run, which is quoted. */
function describeParent({ algorithm, insert: { parent, side }, doc }: StepContext): string {
  const child = algorithm.id.startsWith('fugue') ? `${side} child` : 'child';
  if (!parent) return `a ${child} of the start node`;
  if (side === 'left') return `a ${child} of ${quoteRun(doc, parent)}`;
  return `a ${child} of the character before it`;
}

/** Describes the place of the run that the focused author has just typed. */
export function describeTypedRun(state: SessionState, algorithm: number, length: number): string {
  const context = createContext(state, algorithm, listLatest(state, algorithm, length)[0]!);
  const time =
    context.algorithm.id === 'causal-tree' ? `, with timestamp ${context.insert.time}` : '';
  return `It becomes ${describeParent(context)}${time}.`;
}

/** Describes received operations that add no visible character. */
function describeDeletions(state: SessionState, received: readonly Operation[]): string {
  const receives = `${state.config.authors[state.focusedAuthor]} receives`;
  const undos = received.filter(({ kind }) => kind === 'restore');
  if (undos.length > 0)
    return `${receives} ${formatAuthors(state, undos)}’s undo of a deletion. A character is restored unless another deletion remains.`;
  const deletions = received.filter(({ kind }) => kind === 'delete');
  return `${receives} ${formatAuthors(state, deletions)}’s deletion. The deleted characters stay in the tree as tombstones.`;
}

/** Describes how the focused replica has placed the `count` operations that `from` has sent. */
export function describeReceivedRuns(
  state: SessionState,
  algorithm: number,
  from: number,
  count: number,
): string {
  const [sender, receiver] = [from, state.focusedAuthor].map((i) => state.config.authors[i]!);
  const { doc } = getReplica(state, algorithm, state.focusedAuthor);
  const { indexOf } = getStructure(doc);
  const chains = listReceivedChains(state, algorithm, count);
  const visibleChains = chains.filter(({ text }) => text !== '');
  if (visibleChains.length === 0)
    return describeDeletions(state, listLatest(state, algorithm, count));
  if (visibleChains.length === 1) {
    const {
      elements: [first],
      text,
    } = visibleChains[0]!;
    const receives = `${receiver} receives ${quoteStart(text)}.`;
    if (first!.deleted) return `${receives} Its deleted start stays in the tree as tombstones.`;
    return `${receives} ${describePlace(createContext(state, algorithm, first!))}`;
  }
  const added = new Set(chains.flatMap(({ elements }) => elements));
  const isNew = (id: Id | null): boolean => added.has(doc[indexOf(id)]!);
  const starts = splitIntoRuns(doc).flatMap(
    ({ first, end }) =>
      doc.slice(first, end).find((each) => added.has(each) && !each.deleted) ?? [],
  );
  const runs =
    formatAuthors(state, starts) === sender
      ? `${sender}’s ${starts.length} runs reach ${receiver}.`
      : `${starts.length} runs reach ${receiver} through ${sender}.`;
  if (chains.filter(({ elements }) => !isNew(elements[0]!.parent)).length === 1)
    return `${runs} They form one subtree, so only its root is compared with ${receiver}’s text.`;
  const visible = listVisible(doc);
  const gaps = visible.filter((each, i) => added.has(each) && !added.has(visible[i - 1]!)).length;
  const places = gaps === 1 ? 'one gap' : `${gaps} different gaps`;
  const isEachSorted = !starts.some(({ parent }) => isNew(parent));
  return state.config.algorithms[algorithm] === 'causal-tree' && isEachSorted
    ? `${runs} Each is sorted by its own timestamp, and they land in ${places}.`
    : `${runs} They land in ${places} of the text.`;
}

/** Describes the place of a received run among its siblings. */
function describePlace(context: StepContext): string {
  const { algorithm, doc, insert } = context;
  const comparison = findDecidingComparison(algorithm, doc, insert);
  if (!comparison) return `It is ${describeParent(context)}, and has no sibling.`;
  const sibling = doc[getElementIndex(doc, comparison.with)]!;
  const reason = describeReason(context, comparison.rule, sibling);
  return `It goes ${comparison.outcome} ${quoteRun(doc, sibling.id)}, because ${reason}.`;
}
