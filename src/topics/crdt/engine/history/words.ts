import { formatInteger } from '../../../../lab/format.ts';
import { textOf } from '../algorithm.ts';
import type { Edit } from './graph.ts';
import { applied, operationOf } from './transform.ts';
import type { MergingAction, MergingEvent, MergingState } from './types.ts';

/** A text in quotes; of a long one the first words and the last. */
export function quoted(letters: readonly string[], most = 60): string {
  const text = letters.join('').replaceAll('\n', ' ');
  if (letters.length <= most) return `“${text}”`;
  const first = text.slice(0, most * 0.6).replace(/\s\S*$/, '');
  return `“${first} … ${text.slice(-most * 0.35).replace(/^\S*\s/, '')}”`;
}

const count = (n: number, one: string) =>
  `${n === 1 ? 'one' : formatInteger(n)} ${one}${n === 1 ? '' : 's'}`;

function didWords({ at, remove, insert }: Pick<Edit, 'at' | 'remove' | 'insert'>): string {
  if (insert.length === 0) return `deletes ${count(remove, 'letter')} at place ${at}`;
  const over = remove > 0 ? ` over ${count(remove, 'letter')}` : '';
  return `writes ${quoted(insert)}${over} at place ${at}`;
}

export function describe({ config }: MergingState, action: MergingAction): string {
  if (action.type === 'merge') return 'Merge on';
  const { author, at, remove, insert } = action;
  return `${config.authors[author]} ${didWords({ at, remove, insert: [...insert] })}`;
}

export function caption(state: MergingState, [event]: readonly MergingEvent[]): string {
  const { config, history, shared, piece } = state;
  const [here, there] = config.authors;
  switch (event?.kind) {
    case undefined: {
      const edits = history.length;
      const how =
        edits > 1 ? `, written in ${formatInteger(edits)} edits, one after the other` : '';
      return `${here} and ${there} both have ${quoted(state.walker.text)}${how}.`;
    }
    case 'written':
      return writtenWords(state, event.author, history[event.edit]!);
    case 'arrived': {
      const edit = history[event.edit]!;
      const naive = applied(state.walker.text, operationOf(edit));
      return `What ${there} wrote at place ${edit.at} reaches ${here}, whose text has changed. Put in at place ${edit.at}, it would read ${quoted(naive)}.`;
    }
    case 'merged':
      return mergedWords(state, event.direct);
    case 'dropped': {
      const before =
        shared > 1
          ? ` Eg-walker never built one for the ${formatInteger(piece.length)} letters from before the fork.`
          : '';
      return `Both have ${quoted(state.walker.text)}, so eg-walker drops its tree. The CRDT keeps its own.${before}`;
    }
  }
}

function writtenWords(
  { config, history, shared }: MergingState,
  author: number,
  edit: Edit,
): string {
  const [own, other] = [config.authors[author]!, config.authors[1 - author]!];
  const apart = history.slice(shared).some(({ id }) => id.replica !== author);
  const unseen = apart
    ? `${own} has not seen what ${other} wrote.`
    : `${other} is offline and does not see it.`;
  return `${own} ${didWords(edit)}. ${unseen}`;
}

function mergedWords(state: MergingState, direct: boolean): string {
  const { config, crdt, walker, transformed, history } = state;
  const [here, there] = config.authors;
  const text = textOf(crdt.replicas[0]!.doc);
  const other = transformed.text.join('');
  const left = history.length - walker.merged.length;
  const reads =
    other === text
      ? `All three read ${quoted([...text])}`
      : `OT reads ${quoted([...other])}, the other two ${quoted([...text])}`;
  if (direct)
    return `${here} has written nothing meanwhile, so the edit goes in at its place. ${reads}.`;
  if (left > 0)
    return `${reads}. ${count(left, 'edit')} of ${there}’s ${left === 1 ? 'is' : 'are'} still to come.`;
  return `${reads}. Each has found the place in its own way.`;
}
