import type { LevelResult } from '#topics/paxos/figures/level/level-results.ts';

/** Results of the campaign in words, in symbols and as the fragment of a link. */

/** Par of each level; `null` for the one that cannot be won. */
export type Pars = readonly (number | null)[];

export type Mark = 'open' | 'done' | 'helped' | 'par';

export function getMark(result: LevelResult, par: number | null): Mark {
  if (result === null) return 'open';
  if (result === 'searched') return 'done';
  if (result.helped) return 'helped';
  return result.moves === par ? 'par' : 'done';
}

export function describeResult(result: LevelResult, par: number | null): string {
  if (result === null) return par === null ? 'no par' : `par ${par}`;
  if (result === 'searched') return 'searched';
  if (result.helped) return `${result.moves} moves, with help`;
  return `${result.moves} moves, ${result.moves === par ? 'at par' : `par ${par}`}`;
}

/** Sums up the results in words. */
export function summarize(results: readonly LevelResult[], pars: Pars): string {
  const marks = results.map((result, index) => getMark(result, pars[index]!));
  const count = (mark: Mark): number => marks.filter((each) => each === mark).length;
  const wins = results.flatMap((result, index) =>
    result === null || result === 'searched' ? [] : { moves: result.moves, par: pars[index]! },
  );
  const sum = (key: 'moves' | 'par'): number => wins.reduce((total, win) => total + win[key], 0);
  const done = `${results.length - count('open')} of ${results.length} levels`;
  if (wins.length === 0) return `${done}.`;
  const helped = count('helped') > 0 ? `, with help: ${count('helped')}` : '';
  return `${done} in ${sum('moves')} moves (par ${sum('par')}). Wins at par: ${count('par')}${helped}.`;
}

/** Formats a star for each level that can be won, of which those at par are filled. */
export const formatStars = (results: readonly LevelResult[], pars: Pars): string =>
  pars
    .flatMap((par, index) =>
      par === null ? [] : getMark(results[index]!, par) === 'par' ? '★' : '☆',
    )
    .join('');

const SYMBOLS: Readonly<Record<Mark, string>> = { open: '⬜', done: '🟩', helped: '🟨', par: '⭐' };

export const formatSymbols = (results: readonly LevelResult[], pars: Pars): string =>
  results.map((result, index) => SYMBOLS[getMark(result, pars[index]!)]).join('');

/**
 * Formats results as in `results=11.5.8h.-.5.13.s.15`. Each entry is a level's moves, with `h` after
 * a win with help, `s` for the search, or `-` for a level that is not done.
 */
export function formatFragment(results: readonly LevelResult[]): string {
  const parts = results.map((result) => {
    if (result === null) return '-';
    return result === 'searched' ? 's' : `${result.moves}${result.helped ? 'h' : ''}`;
  });
  return `results=${parts.join('.')}`;
}

function parseResult(text: string, par: number | null): LevelResult | undefined {
  if (text === '-') return null;
  if (par === null) return text === 's' ? 'searched' : undefined;
  const [, moves, help] = /^(\d{1,3})(h?)$/.exec(text) ?? [];
  return Number(moves) >= par ? { moves: Number(moves), helped: help === 'h' } : undefined;
}

/** Parses the text after `results=`; `null` unless it has a possible result for each level. */
export function parseResults(text: string, pars: Pars): readonly LevelResult[] | null {
  const parts = text.split('.', pars.length + 1);
  if (parts.length !== pars.length) return null;
  const results = parts.map((part, index) => parseResult(part, pars[index]!));
  return results.every((result) => result !== undefined) ? results : null;
}
