import { formatList } from '#core/format.ts';
import { getQuery } from '../../engine/format-sql.ts';
import { ParseError } from '../../engine/language/parse.ts';
import type { Rule, Script } from '../../engine/statements.ts';
import { walkExpression } from '../../engine/walk.ts';
import { parseCondition } from './translate.ts';

/**
 * Parses an invariant such as `balance >= 0` or `count(*) <= 30`. Throws `ParseError` if no table
 * has its columns.
 */
export function parseSqlRule(text: string, { tables, rows, program }: Script): Rule {
  const holds = parseCondition(text);
  if (!holds) throw new ParseError('A rule is written as balance >= 0, or count(*) <= 30.');
  const names = [...walkExpression(holds)].flatMap((part) =>
    part.kind === 'name' ? [part.name] : [],
  );
  const listColumns = (table: string): readonly string[] => [
    ...rows.flatMap((row) => (row.table === table ? Object.keys(row.value) : [])),
    ...program.flat(2).flatMap((statement) => {
      const query = getQuery(statement);
      return query?.kind === 'insert' && query.table === table ? Object.keys(query.cells) : [];
    }),
  ];
  const candidates = tables.filter(({ name }) =>
    names.every((column) => listColumns(name).includes(column)),
  );
  const target = candidates.find(({ name }) => isWritten(name, program)) ?? candidates[0];
  if (target) return { table: target.name, holds };
  throw new ParseError(`No table of these has ${formatList(names)}.`);
}

const isWritten = (table: string, program: Script['program']): boolean =>
  program.flat(2).some((statement) => {
    const query = getQuery(statement);
    return (query?.kind === 'insert' || query?.kind === 'change') && query.table === table;
  });
