import type { TextInput } from '../../engine/session/input.ts';

/** Value and selection of a text field; offsets in code units. */
export interface FieldSnapshot {
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

/**
 * Derives the replaced range from snapshots around an input event, which does not report it for
 * text fields. Relies on the text after the caret being unchanged.
 */
export function deriveInput(
  before: FieldSnapshot,
  after: FieldSnapshot,
  inputType = '',
): TextInput {
  const tail = after.value.length - after.end;
  // Dropped text is selected afterwards.
  const first = inputType === 'insertFromDrop' ? after.start : Math.min(before.start, after.end);
  const to = before.value.length - tail;
  let from = Math.min(first, to);
  // A correction can reach further back than the selection did.
  while (!after.value.startsWith(before.value.slice(0, from))) from -= 1;
  return { from, to, text: after.value.slice(from, after.end) };
}
