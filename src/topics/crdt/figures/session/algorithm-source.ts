import { formatCount } from '#core/format.ts';
import type { AlgorithmSource } from '#player/views/algorithm/source.ts';
import { formatChange, StepNotes } from '#player/views/algorithm/step-notes.ts';
import { type Id, type InsertStep, listVisible } from '../../engine/algorithm.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import { getStepAtBeat } from '../../engine/session/merge.ts';
import { findElement, getReplica } from '../../engine/session/references.ts';
import { formatCharacter, quoteStart } from '../../engine/session/step-captions.ts';
import type { SessionState } from '../../engine/session/types.ts';
import { formatId } from '../tree/source.ts';
import { createFocusedTree, type FocusedTree, findFocus, listApplied } from './focus.ts';

/** The state comes last, because a low view closes the later blocks first. */
const LINES = [
  { id: 'insert', depth: 0, text: 'Insert at the cursor' },
  { id: 'left', depth: 1, text: 'left origin = character before the cursor, or start' },
  { id: 'time', depth: 1, text: 'ID = (highest timestamp += 1, replica ID)' },
  { id: 'causal-tree', depth: 0, text: 'Causal tree: place a character' },
  { id: 'parent', depth: 1, text: 'make it a child of the left origin; send it' },
  { id: 'by-time', depth: 1, text: 'siblings: higher timestamp first' },
  { id: 'by-higher-id', depth: 2, text: 'if equal: higher replica ID first' },
  { id: 'fugue', depth: 0, text: 'Fugue: place a character' },
  { id: 'right', depth: 1, text: 'right origin = next character, even a deleted one' },
  { id: 'if-free', depth: 1, text: 'if the left origin has no right child, even a deleted one:' },
  { id: 'right-child', depth: 2, text: 'make it a right child of the left origin' },
  { id: 'left-child', depth: 1, text: 'else: make it a left child of the right origin' },
  { id: 'send', depth: 1, text: 'only the author picks; send parent and side' },
  { id: 'by-lower-id', depth: 1, text: 'siblings on a side: lower replica ID first' },
  { id: 'receive', depth: 0, text: 'Receive an operation' },
  { id: 'wait', depth: 1, text: 'wait for those that it depends on' },
  { id: 'apply', depth: 1, text: 'apply it once, at the place that was sent' },
  { id: 'raise', depth: 1, text: 'raise my highest timestamp to the operation’s' },
  { id: 'delete', depth: 0, text: 'Delete a character' },
  { id: 'tombstone', depth: 1, text: 'mark it as a tombstone, on every replica' },
  {
    id: 'undo',
    depth: 1,
    text: 'to undo: cancel my deletion; unmark it if no other remains',
    isFolded: true,
  },
  { id: 'read', depth: 0, text: 'Read a node, from start' },
  { id: 'read-left', depth: 1, text: 'in Fugue: read each left child' },
  { id: 'output', depth: 1, text: 'output its character unless it is a tombstone' },
  { id: 'read-right', depth: 1, text: 'read each remaining child' },
  { id: 'state', depth: 0, text: 'Each replica, on disk before it sends' },
  { id: 'state-id', depth: 1, text: 'a unique replica ID; the highest timestamp seen' },
  { id: 'state-tree', depth: 1, text: 'a tree of characters, at first only start' },
] as const;
type Notes = StepNotes<(typeof LINES)[number]['id']>;

/** Tests whether a kind of step belongs to the frame. Most frames have all steps of an insertion. */
type StepFilter = (kind: InsertStep['kind']) => boolean;

function name({ doc, authors }: FocusedTree, id: Id | null, boundary = 'start'): string {
  const element = id && findElement(doc, id);
  return element ? `${formatCharacter(element.value)} (${formatId(element, authors)})` : boundary;
}

/** Describes the deciding comparison, with the two values that it has compared. */
function describeOrder(tree: FocusedTree): string {
  const { current, comparison, doc, authors } = tree;
  const pair = [current!, findElement(doc, comparison!.with)!];
  const values = pair.map(({ time, id }) =>
    comparison!.rule === 'timestamp' ? time : authors[id.replica]!.name[0],
  );
  return values.join(` ${comparison!.outcome} `);
}

function readCausalTree(notes: Notes, tree: FocusedTree, has: StepFilter): void {
  const { current, comparison } = tree;
  if (has('choose-side') || has('attach')) notes.run('parent', name(tree, current!.parent));
  if (!has('compare')) return;
  if (!comparison) notes.note('by-time', 'no sibling');
  else if (comparison.rule === 'timestamp') notes.run('by-time', describeOrder(tree));
  else {
    notes.run('by-time', `both ${current!.time}`);
    notes.run('by-higher-id', describeOrder(tree));
  }
}

function readFugue(notes: Notes, tree: FocusedTree, has: StepFilter, isLocal: boolean): void {
  const { side, parent, rightOrigin } = tree.current!;
  if (isLocal && has('right-origin')) notes.run('right', name(tree, rightOrigin, 'end'));
  if (isLocal && has('choose-side'))
    notes.run('if-free', side === 'right' ? 'it has none' : 'it has one');
  if (has('choose-side') || has('attach')) {
    if (isLocal) notes.run(`${side}-child`, name(tree, parent));
    notes.run('send', isLocal ? null : `received: ${side} of ${name(tree, parent)}`);
  }
  if (!has('compare')) return;
  if (tree.comparison) notes.run('by-lower-id', describeOrder(tree));
  else notes.note('by-lower-id', 'no sibling');
}

function readTexts(notes: Notes, state: SessionState): void {
  const { algorithms, authors } = state.config;
  const { doc } = getReplica(state, 0, state.focusedAuthor);
  const { length } = listVisible(doc);
  notes.note('read', authors[state.focusedAuthor]!);
  if (algorithms.some((id) => id.startsWith('fugue'))) notes.run('read-left');
  notes.run('output', `${length} of ${doc.length} characters`);
  notes.run('read-right');
}

/** The Algorithm view of `sessionEngine`. Of a run, it follows the first character. */
export default {
  lines: LINES,
  read(before, frame) {
    const notes: Notes = new StepNotes(LINES, () => false);
    const { state, events, action } = frame;
    const { merging, config, focusedAuthor: author } = state;
    const who = config.authors[author]!;
    const applied = listApplied(before, state, author);
    const isLocal = merging ? merging.from === merging.to : action?.type !== 'deliver';
    const step =
      config.detail === 'steps' && merging
        ? getStepAtBeat(merging.algorithmMerges[0]!, merging.beat).kind
        : null;
    const has: StepFilter = (kind) =>
      step === null || step === kind || (step === 'settle' && kind === 'attach');

    if (action?.type === 'deliver') {
      const [{ kind }] = events as [(typeof events)[number]];
      notes.note('receive', who);
      if (applied.length > 0) {
        notes.pass('wait', 'all are here');
        notes.run('apply');
        const [old, now] = [before, state].map((each) => getReplica(each, 0, author).clock);
        notes.run('raise', formatChange(old!, now!));
      } else if (kind === 'duplicate') notes.run('apply', 'ignores a duplicate');
      else notes.run('wait', 'buffered');
    }
    const marked = applied.filter(({ kind }) => kind !== 'insert').length;
    const deleted = applied.filter(({ kind }) => kind === 'delete').length;
    if (marked > 0) notes.note('delete', who);
    if (deleted > 0) notes.run('tombstone', formatCount(deleted, 'character'));
    if (marked > deleted) notes.run('undo', formatCount(marked - deleted, 'character'));
    if (step === 'traverse' || action?.type === 'compare') readTexts(notes, state);
    if (!merging && applied.length === marked) return notes;

    const focus = findFocus(before, frame, author);
    for (const [index, id] of config.algorithms.entries()) {
      if (index > 0 && id !== 'causal-tree' && id !== 'fugue') continue;
      const tree = createFocusedTree(state, index, author, focus);
      const { value, leftOrigin } = tree.current!;
      const subject = `${who}: ${quoteStart(value)} (${formatId(tree.current!, tree.authors)})`;
      if (isLocal && has('left-origin')) {
        notes.note('insert', who);
        notes.run('left', name(tree, leftOrigin));
        notes.run('time', formatId(tree.current!, tree.authors));
      }
      if (id !== 'causal-tree' && id !== 'fugue') continue;
      notes.note(id, subject);
      if (id === 'fugue') readFugue(notes, tree, has, isLocal);
      else readCausalTree(notes, tree, has);
    }
    return notes;
  },
} satisfies AlgorithmSource<typeof sessionEngine>;
