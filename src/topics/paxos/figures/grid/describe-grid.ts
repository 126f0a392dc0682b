import type { Description } from '#drawing/description.svelte.ts';
import { valueName } from '../../engine/game/names.ts';
import type { GridCell, GridView } from './grid-view.ts';

function describeContent({ votes, isChosen, isUnknown, isClosed, note }: GridCell): string {
  if (votes.length > 0)
    return `accepted ${votes.map(valueName).join(' and ')}${isChosen ? ', chosen' : ''}`;
  return note?.[0] ?? (isUnknown ? 'unknown' : isClosed ? 'closed by a promise' : 'empty');
}

/** Describes a board for screen readers: a row for each acceptor, and a column for each ballot. */
export function describeGrid({ columns, rows }: GridView): Description {
  const headings = columns.map(({ ballot, subtitle, outcome }) =>
    [`Ballot ${ballot}`, subtitle[0], outcome?.[0]].filter(Boolean).join(', '),
  );
  return {
    'Acceptors and ballots': [
      ['Acceptor', 'Status', ...headings],
      ...rows.map(({ name, note, cells }) => [name, note || 'none', ...cells.map(describeContent)]),
    ],
  };
}
