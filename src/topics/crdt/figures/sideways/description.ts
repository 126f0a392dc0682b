import type { Description } from '#drawing/description.svelte.ts';
import { getText } from '../../engine/algorithm.ts';
import { quote } from '../../engine/session/step-captions.ts';
import type { Panel } from './panels.ts';
import type { Row } from './rows.ts';

const nameRow = ({ text, author }: Row): string =>
  author === null ? text.body : quote(text.body + text.last);

function describeRow(row: Row, { rows, source }: Panel): readonly string[] {
  const parent = rows.find(({ top }) => top === row.parentTop);
  const side = { L: 'left ', R: 'right ' }[row.label];
  const author = source.authors.find(({ index }) => index === row.author);
  const id = side || !row.label ? '' : `, ID ${row.label}`;
  return [
    `${nameRow(row)}${id}${row.isDeleted && author ? ', deleted' : ''}`,
    author?.name ?? 'folded',
    `${side ?? ''}child of ${parent ? nameRow(parent) : 'the start'}`,
  ];
}

/** Describes each tree for screen readers: its text with any verdict, and a table of its runs. */
export const describePanels = (panels: readonly Panel[]): Description =>
  Object.fromEntries(
    panels.flatMap((panel) => {
      const { title, rows, badge, source } = panel;
      const verdict = badge ? ` (${badge.text.replace(/^[✕✓] /, '')})` : '';
      const table = rows.map((row) => describeRow(row, panel));
      return [
        [`${title}, text`, `${rows.length > 0 ? quote(getText(source.doc)) : 'empty'}${verdict}`],
        [title, rows.length > 0 && [['Run', 'Author', 'Place in the tree'], ...table]],
      ];
    }),
  );
