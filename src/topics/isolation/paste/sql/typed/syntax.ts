import { astVisitor, type SelectFromStatement, type Statement } from 'pgsql-ast-parser';
import { ParseError } from '../../../engine/language/parse.ts';
import { AGGREGATES } from '../operators.ts';
import { parseSql } from '../translate.ts';

/*
 * The translator was written for pasted logs, and drops or approximates what rarely changes their
 * anomalies. These checks refuse all such syntax.
 */

const APPROXIMATED: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/::|\bcast ?\(/i, 'a cast'],
  [/\//, 'division, which each database rounds differently,'],
  [/\|\|/, 'the operator ||, which means OR in MySQL,'],
  [/\bilike\b/i, 'ILIKE'],
  [/\breturning\b/i, 'RETURNING'],
  [/\bjoin\b/i, 'a join'],
  [/\bdefault\b/i, 'DEFAULT'],
  [/\boffset\b/i, 'OFFSET'],
  [/\bnulls (?:first|last)\b/i, 'NULLS FIRST or LAST'],
  [/\bon conflict\b.*\bwhere\b|\bon constraint\b/i, 'ON CONFLICT with WHERE or ON CONSTRAINT'],
  [/\bnot in ?\( ?select\b/i, 'NOT IN with a subquery'],
  [/^select exists\b/i, 'SELECT EXISTS'],
  [
    /\b(?:current_(?:date|time|timestamp)|localtime(?:stamp)?)\b|\b(?:now|statement_timestamp|sysdate|getdate|datetime|curdate|today) ?\(/i,
    'the current time',
  ],
  [/\b(?:\w*uuid\w*|nextval) ?\(/i, 'a generated value'],
];

/** Throws `ParseError` if a statement or condition has a keyword or operator that is not exact. */
export function assertExactWords(sql: string): void {
  const bare = sql.replaceAll(/'[^']*'|"[^"]*"|`[^`]*`/g, "''");
  const found = APPROXIMATED.find(([pattern]) => pattern.test(bare));
  if (found) throw new ParseError(`${found[1]} is not supported.`);
}

/** Lists the columns and aggregates of a select list that lie outside aggregates and subqueries. */
function listOuterParts({ columns }: SelectFromStatement): readonly string[] {
  const parts: string[] = [];
  const visitor = astVisitor((self) => ({
    selection: () => {},
    ref: () => void parts.push('column'),
    case(expr) {
      parts.push('column');
      self.super().case(expr);
    },
    call(call) {
      if (AGGREGATES.includes(call.function.name.toLowerCase())) parts.push('aggregate');
      else self.super().call(call);
    },
  }));
  for (const { expr } of columns ?? []) visitor.expr(expr);
  return parts;
}

/** Names the part of a SELECT that the engine would not run as written; `null` if none. */
function findInexactPart(select: SelectFromStatement): string | null {
  const { from, limit } = select;
  const [columns, orderBy] = [select.columns ?? [], select.orderBy ?? []];
  const parts = listOuterParts(select);
  if (parts.includes('aggregate') && (limit || parts.includes('column')))
    return 'an aggregate together with a column, CASE or LIMIT';
  if (columns.length > 1 && columns.some(({ expr }) => expr.type === 'ref' && expr.name === '*'))
    return '* together with other columns';
  if (limit?.limit && limit.limit.type !== 'integer') return 'a LIMIT that is not a number';
  const aliases = columns.map(({ alias }) => alias?.name);
  if (orderBy.some(({ by }) => by.type !== 'ref' || aliases.includes(by.name)))
    return 'ORDER BY anything but a column of the table';
  const hasClause = orderBy.length > 0 || select.for || select.groupBy || select.distinct;
  return from?.[0]?.type === 'statement' && hasClause ? 'a query over another one' : null;
}

/** Returns the names by which a statement's columns may be qualified. */
function listQualifiers(statement: Statement): readonly (string | undefined)[] {
  if (statement.type === 'update') return [statement.table.alias ?? statement.table.name];
  if (statement.type === 'delete') return [statement.from.alias ?? statement.from.name];
  if (statement.type === 'insert') return [statement.into.alias ?? statement.into.name, 'excluded'];
  const from = statement.type === 'select' ? statement.from?.[0] : undefined;
  if (from?.type === 'statement') return [from.alias];
  return from?.type === 'table' ? [from.name.alias ?? from.name.name] : [];
}

/** Parses a query. Throws `ParseError` if the translator would change its meaning. */
export function parseExactly(sql: string): Statement {
  assertExactWords(sql);
  const { statement } = parseSql(sql);
  let qualifiers = listQualifiers(statement);
  astVisitor((self) => ({
    selection(select) {
      const part = findInexactPart(select);
      if (part) throw new ParseError(`${part} is not supported.`);
      const outer = qualifiers;
      qualifiers = listQualifiers(select);
      self.super().selection(select);
      qualifiers = outer;
    },
    ref({ table, name }) {
      if (table && !qualifiers.includes(table.name))
        throw new ParseError(`${table.name}.${name} is a column of another table or query.`);
    },
    insert(insert) {
      const { columns, insert: source } = insert;
      const row =
        source?.type === 'values' ? source.values[0] : source?.type === 'select' && source.columns;
      if (columns && row && columns.length !== row.length)
        throw new ParseError('the numbers of columns and values differ.');
      self.super().insert(insert);
    },
  })).statement(statement);
  return statement;
}
