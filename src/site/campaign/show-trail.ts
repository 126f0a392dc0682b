import { type LevelResult, loadLevelResult } from '#topics/paxos/figures/level/level-results.ts';
import { describeResult, getMark, type Pars } from './score.ts';

/** Marks results in the list of levels that `LevelTrail.astro` has rendered. */
const links = [...document.querySelectorAll<HTMLAnchorElement>('a[data-level-game]')];

export const pars: Pars = links.map(({ dataset }) => (dataset.par ? Number(dataset.par) : null));

export const loadResults = (): readonly LevelResult[] =>
  links.map(({ dataset }) => loadLevelResult(dataset.levelGame!));

export function showTrail(results: readonly LevelResult[]): void {
  for (const [index, link] of links.entries()) {
    link.ariaCurrent = index === results.indexOf(null) ? 'step' : null;
    link.dataset.mark = getMark(results[index]!, pars[index]!);
    link.querySelector('.result')!.textContent = describeResult(results[index]!, pars[index]!);
  }
}

/** Points the page's button at the first level that is not done, or else at the ending. */
export function showNextLevel(results: readonly LevelResult[]): void {
  const button = document.querySelector<HTMLAnchorElement>('a[data-ending-href]')!;
  const next = results.indexOf(null);
  button.href = links[next]?.href ?? button.dataset.endingHref!;
  if (next < 0) button.textContent = 'See the ending';
  else
    button.textContent = `${results.some(Boolean) ? 'Continue with' : 'Start'} level ${next + 1}`;
}

/** Calls a function now, and when the page returns from the back/forward cache. */
export function onShow(show: () => void): void {
  show();
  addEventListener('pageshow', ({ persisted }) => persisted && show());
}
