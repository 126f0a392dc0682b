import { formatList } from '../../../../lab/format.ts';
import { begin, type Config, play } from '../play.ts';
import { cellWords, rowName } from '../row-words.ts';
import { rowsLeft, START } from '../world.ts';

/** What an order has changed: “job 901 is status running, worker w3”. */
export function leftWords(config: Config, order: string): string {
  const { state } = play(
    begin(config),
    [...order].map((digit) => Number(digit) - 1),
  );
  const left = rowsLeft(state);
  const words: string[] = [];
  for (const { name } of state.tables) {
    const rows = left.filter(({ table }) => table === name);
    const before = state.rows.filter(
      ({ table, versions }) => table === name && versions[0]?.by === START,
    );
    if (rows.length !== before.length) {
      const others = config.script!.rows.reduce(
        (sum, row) => sum + (row.table === name ? row.times - 1 : 0),
        0,
      );
      const count = rows.length + others;
      words.push(`${name} has ${count === 1 ? '1 row' : `${count || 'no'} rows`}`);
    }
    for (const { key, versions } of before) {
      const now = rows.find((row) => row.key === key);
      const place = { table: name, key };
      if (now && now.value !== versions[0]!.value) {
        words.push(`${rowName(state, place)} is ${cellWords(state, place, now.value)}`);
      }
    }
  }
  return words.length > 0 ? formatList(words) : 'nothing has changed';
}
