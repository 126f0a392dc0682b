/** Statements for the levels that are a server setting or have a special keyword. */
const SPECIAL_STATEMENTS: Readonly<Record<string, string>> = {
  'repeatable-read-snapshot': 'set innodb_snapshot_isolation = on',
  immediate: 'begin immediate',
};

/** Returns the SQL that sets a transaction's isolation level. */
export function formatLevelStatement(system: string, level: string): string {
  const name = level.replaceAll('-', ' ');
  return (
    SPECIAL_STATEMENTS[level] ??
    (system.startsWith('postgresql')
      ? `begin isolation level ${name}`
      : `set transaction isolation level ${name}`)
  );
}

/** Returns the instruction on where to put the level statement. */
export function describeLevelPlacement(system: string, level: string): string {
  if (level === 'repeatable-read-snapshot') return 'Once in each session';
  const replacesBegin = level === 'immediate' || system.startsWith('postgresql');
  return replacesBegin ? 'Instead of BEGIN' : 'Before START TRANSACTION';
}

const BEGIN = /^\s*(?:begin|start\s+transaction)(?:\s+(?:transaction|work))?\s*;/im;

/** Inserts the level statement into a transaction's SQL. */
export function withLevel(text: string, system: string, level: string): string {
  const statement = formatLevelStatement(system, level);
  const begin = statement.startsWith('begin') ? `${statement};` : `${statement};\nbegin;`;
  return BEGIN.test(text) ? text.replace(BEGIN, begin) : `${begin}\n${text}`;
}
