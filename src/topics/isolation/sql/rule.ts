import { formatList } from '../../../lab/format.ts';
import { Misread } from '../engine/language/parse.ts';
import { queryIn } from '../engine/print.ts';
import type { Rule, Script } from '../engine/statements.ts';
import { partsOf } from '../engine/walk.ts';
import { conditionIn } from './translate.ts';

/**
 * What has to hold in the end, as somebody types it: `balance >= 0`, `count(*) <= 30`. Throws
 * `Misread` where it is about no table of these transactions.
 */
export function ruleIn(text: string, { tables, rows, program }: Script): Rule {
  const holds = conditionIn(text);
  if (!holds) throw new Misread('A rule is written as balance >= 0, or count(*) <= 30.');
  const names = [...partsOf(holds)].flatMap((part) => (part.kind === 'name' ? [part.name] : []));
  const columnsOf = (table: string): readonly string[] => [
    ...rows.flatMap((row) => (row.table === table ? Object.keys(row.value) : [])),
    ...program.flat(2).flatMap((statement) => {
      const query = queryIn(statement);
      return query?.kind === 'insert' && query.table === table ? Object.keys(query.cells) : [];
    }),
  ];
  const fitting = tables.filter(({ name }) =>
    names.every((column) => columnsOf(name).includes(column)),
  );
  const written = fitting.find(({ name }) => isWritten(name, program)) ?? fitting[0];
  if (written) return { table: written.name, holds };
  throw new Misread(`No table of these has ${formatList(names)}.`);
}

const isWritten = (table: string, program: Script['program']): boolean =>
  program.flat(2).some((statement) => {
    const query = queryIn(statement);
    return (query?.kind === 'insert' || query?.kind === 'change') && query.table === table;
  });
