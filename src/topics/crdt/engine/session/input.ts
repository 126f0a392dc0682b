import { splitGraphemes } from '../script.ts';
import type { EditAction } from './editing.ts';
import {
  createAnchor,
  findElement,
  getReplica,
  getVisibleElements,
  idToRef,
  refToId,
  resolveAnchor,
  toSpans,
  type VisibleElements,
} from './references.ts';
import type { Anchor, OperationRef, SessionState } from './types.ts';

/**
 * Keystroke or paste as a text field reports it: the range `from` to `to`, in code units, is
 * replaced by `text`. A diff would be ambiguous between equal adjacent characters.
 */
export interface TextInput {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Converts an input into an edit. Its offsets refer to `displayed`: by default the author's text in
 * the algorithm at this index, or an older text if the field has not caught up with remote edits.
 */
export function createEditAction(
  state: SessionState,
  algorithm: number,
  author: number,
  input: TextInput,
  displayed = getVisibleElements(state, algorithm, author),
): EditAction {
  const { first, last, text } = widenToElements(displayed, input);
  const { doc } = getReplica(state, algorithm, author);
  const removed = displayed.slice(first, last).filter(({ id }) => !findElement(doc, id)!.deleted);
  const at =
    text === ''
      ? anchorAfter(state, displayed[first - 1])
      : createAnchor(state, displayed, author, first);
  const remove = toSpans(removed.map(({ id }) => idToRef(state, id)));
  return { type: 'edit', author, at, remove, text };
}

/**
 * Returns `displayed` updated by the author's input that was just applied, without remote edits.
 */
export function withInput(
  state: SessionState,
  author: number,
  displayed: VisibleElements,
  input: TextInput,
): VisibleElements {
  const { first, last, text } = widenToElements(displayed, input);
  const typed = splitGraphemes(text);
  const refs = state.undoStack.findLast((edit) => edit.author === author)!.inserted;
  const elements = typed.map((value, i) => ({
    id: refToId(state, refs[refs.length - typed.length + i]!),
    value,
  }));
  return [...displayed.slice(0, first), ...elements, ...displayed.slice(last)];
}

/**
 * Finds the elements that an input replaces, and their new text. A field can change a part of a
 * grapheme, as Backspace does in Thai. An element is a whole grapheme, so its rest is typed again.
 */
function widenToElements(
  elements: VisibleElements,
  { from, to, text }: TextInput,
): { readonly first: number; readonly last: number; readonly text: string } {
  const [first, last] = [offsetToIndex(elements, from), offsetToIndex(elements, to, true)];
  const values = elements.slice(first, last).map(({ value }) => value);
  const old = values.join('');
  const start = elements.slice(0, first).reduce((sum, { value }) => sum + value.length, 0);
  return { first, last, text: old.slice(0, from - start) + text + old.slice(to - start) };
}

/** Converts an offset in code units into an element index, rounding within a grapheme. */
function offsetToIndex(elements: VisibleElements, offset: number, roundUp = false): number {
  let [at, index] = [0, 0];
  while (index < elements.length && at + (roundUp ? 1 : elements[index]!.value.length) <= offset) {
    at += elements[index]!.value.length;
    index += 1;
  }
  return index;
}

const anchorAfter = (
  state: SessionState,
  element: VisibleElements[number] | undefined,
): Anchor => ({
  of: element ? idToRef(state, element.id) : null,
  side: 'after',
});

/** Converts a caret's offset in code units into an anchor, which remote edits do not displace. */
export function offsetToAnchor(
  state: SessionState,
  algorithm: number,
  author: number,
  offset: number,
  displayed = getVisibleElements(state, algorithm, author),
): Anchor {
  return anchorAfter(state, displayed[offsetToIndex(displayed, offset) - 1]);
}

/** Returns an anchor's current offset in an author's text, in code units. */
export function anchorToOffset(
  state: SessionState,
  algorithm: number,
  author: number,
  caret: Anchor,
): number {
  const { doc } = getReplica(state, algorithm, author);
  const left = resolveAnchor(state, doc, caret);
  if (!left) return 0;
  let offset = 0;
  for (const { id, value, deleted } of doc) {
    if (!deleted) offset += value.length;
    if (id.replica === left.replica && id.counter === left.counter) break;
  }
  return offset;
}

/** Size above which an edit, and so one undo step, stops growing. */
const MAX_COALESCED_ELEMENTS = 200;

/**
 * Combines two edits of an author if the second continues the first, by typing or by deleting;
 * otherwise returns `null`. `state` is the state after the first.
 */
export function coalesceEdits(
  state: SessionState,
  first: EditAction,
  next: EditAction,
): EditAction | null {
  const last = state.undoStack.findLast(({ author }) => author === next.author);
  if (
    first.author !== next.author ||
    !last ||
    last.inserted.length + last.removed.length > MAX_COALESCED_ELEMENTS
  ) {
    return null;
  }
  if (first.text === '' && next.text === '') {
    const removed = next.remove.at(-1);
    const isBackspace = isSameRef(
      first.at.of,
      removed && [removed[0], removed[1] + removed[2] - 1],
    );
    const isForwardDelete = isSameRef(first.at.of, next.at.of);
    if (!isBackspace && !isForwardDelete) return null;
    return { ...next, remove: [...first.remove, ...next.remove] };
  }
  const continuesTyping =
    first.text !== '' &&
    !first.text.endsWith('\n') &&
    next.remove.length === 0 &&
    next.at.side === 'after' &&
    isSameRef(next.at.of, last.inserted.at(-1));
  if (!continuesTyping) return null;
  const text = first.text + next.text;
  // A grapheme is never extended, since other replicas may have it already.
  return splitGraphemes(text).length > last.inserted.length ? { ...first, text } : null;
}

const isSameRef = (one: OperationRef | null, other: OperationRef | null | undefined): boolean =>
  other !== undefined && `${one}` === `${other}`;
