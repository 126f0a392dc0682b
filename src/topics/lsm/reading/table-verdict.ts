import type { Store } from './store.ts';
import { definedOnly, NO_LINES, rounded, type Verdict } from './verdict.ts';
import { counted } from './words.ts';

/** The table of the property leveldb.stats, as LevelDB and goleveldb print it. */
export function tableVerdict({ families, maker }: Store): Verdict | null {
  const rows = [...(families.get('')?.levels.values() ?? [])].sort((a, b) => a.level - b.level);
  if (rows.length === 0) return null;
  const written = rows.reduce((sum, row) => sum + (row.written ?? 0), 0);
  const [first] = rows;
  const flushed = first?.level === 0 ? first.written : undefined;
  const wAmp = flushed && rows.length > 1 ? rounded(written / flushed, 1) : undefined;
  const files = rows.map((row) => row.files);
  return {
    heading: wAmp
      ? `Each byte is written ${counted(Math.round(wAmp), 'time')}.`
      : 'One level alone tells little.',
    causeLines: NO_LINES,
    summary: wAmp
      ? `${Math.round(flushed!)} MB came in and ${Math.round(written)} MB were written, ${Math.round(wAmp)} times as much, since the store was opened.`
      : `Level ${first!.level} has ${counted(first!.files, 'file')}.`,
    isCalm: true,
    advice: [],
    facts: definedOnly({ wAmp, [maker === 'LevelDB' ? 'files' : 'tables']: files }),
    missing:
      maker === 'LevelDB'
        ? ['Whether writes waited: the store’s LOG (grep waiting LOG LOG.old).']
        : [],
  };
}
