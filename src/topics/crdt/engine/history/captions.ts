import { formatInteger } from '#core/format.ts';
import { getText } from '../algorithm.ts';
import type { EditEvent } from './graph.ts';
import { applyOperation, toOperation } from './transform.ts';
import type { MergingAction, MergingEvent, MergingState } from './types.ts';

/** Quotes a text, eliding the middle of a long one. */
export function quote(letters: readonly string[], maxLength = 60): string {
  const text = letters.join('').replaceAll('\n', ' ');
  if (letters.length <= maxLength) return `“${text}”`;
  const first = text.slice(0, maxLength * 0.6).replace(/\s\S*$/, '');
  return `“${first} … ${text.slice(-maxLength * 0.35).replace(/^\S*\s/, '')}”`;
}

const spellCount = (n: number, one: string) =>
  `${n === 1 ? 'one' : formatInteger(n)} ${one}${n === 1 ? '' : 's'}`;

function describeEdit({ at, remove, insert }: Pick<EditEvent, 'at' | 'remove' | 'insert'>): string {
  if (insert.length === 0) return `deletes ${spellCount(remove, 'letter')} at place ${at}`;
  const over = remove > 0 ? ` over ${spellCount(remove, 'letter')}` : '';
  return `writes ${quote(insert)}${over} at place ${at}`;
}

export function describeAction({ config }: MergingState, action: MergingAction): string {
  if (action.type === 'merge') return 'Merge on';
  const { author, at, remove, insert } = action;
  return `${config.authors[author]} ${describeEdit({ at, remove, insert: [...insert] })}`;
}

export function getCaption(state: MergingState, [event]: readonly MergingEvent[]): string {
  const { config, history, forkIndex, baseText } = state;
  const [localName, remoteName] = config.authors;
  switch (event?.kind) {
    case undefined: {
      const edits = history.length;
      const how =
        edits > 1 ? `, written in ${formatInteger(edits)} edits, one after the other` : '';
      return `${localName} and ${remoteName} both have ${quote(state.walker.text)}${how}.`;
    }
    case 'written':
      return describeWrite(state, event.author, history[event.edit]!);
    case 'arrived': {
      const edit = history[event.edit]!;
      const naive = applyOperation(state.walker.text, toOperation(edit));
      return `What ${remoteName} wrote at place ${edit.at} reaches ${localName}, whose text has changed. Put in at place ${edit.at}, it would read ${quote(naive)}.`;
    }
    case 'merged':
      return describeMerge(state, event.direct);
    case 'dropped': {
      const before =
        forkIndex > 1
          ? ` Eg-walker never built one for the ${formatInteger(baseText.length)} letters from before the fork.`
          : '';
      return `Both have ${quote(state.walker.text)}, so eg-walker drops its tree. The CRDT keeps its own.${before}`;
    }
  }
}

function describeWrite(
  { config, history, forkIndex }: MergingState,
  author: number,
  edit: EditEvent,
): string {
  const [name, other] = [config.authors[author]!, config.authors[1 - author]!];
  const isConcurrent = history.slice(forkIndex).some(({ id }) => id.replica !== author);
  const unseen = isConcurrent
    ? `${name} has not seen what ${other} wrote.`
    : `${other} is offline and does not see it.`;
  return `${name} ${describeEdit(edit)}. ${unseen}`;
}

function describeMerge(state: MergingState, direct: boolean): string {
  const { config, crdt, walker, ot, history } = state;
  const [localName, remoteName] = config.authors;
  const text = getText(crdt.replicas[0]!.doc);
  const other = ot.text.join('');
  const left = history.length - walker.appliedEdits.length;
  const reads =
    other === text
      ? `All three read ${quote([...text])}`
      : `OT reads ${quote([...other])}, the other two ${quote([...text])}`;
  if (direct)
    return `${localName} has written nothing meanwhile, so the edit goes in at its place. ${reads}.`;
  if (left > 0)
    return `${reads}. ${spellCount(left, 'edit')} of ${remoteName}’s ${left === 1 ? 'is' : 'are'} still to come.`;
  return `${reads}. Each has found the place in its own way.`;
}
