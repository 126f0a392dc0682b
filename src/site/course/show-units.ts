import { loadBestResults } from '#player/game/best.ts';
import { isRead, type Progress } from '../navigation/progress.ts';
import { showProgress } from '../navigation/show-progress.ts';
import { showPlace } from './show-place.ts';
import { formatWin, isAtPar, isWon, rateUnit } from './wins.ts';

const findAll = (selector: string, root: ParentNode = document): readonly HTMLElement[] => [
  ...root.querySelectorAll<HTMLElement>(selector),
];

function showPlayedFigures(progress: Progress): void {
  for (const row of findAll('[data-figures]')) {
    const figures = row.dataset.figures!.split(' ');
    const played = figures.filter((id) => progress[row.dataset.page!]?.includes(id));
    for (const [i, hole] of findAll('.holes i', row).entries())
      hole.classList.toggle('filled', played.includes(figures[i]!));
    row.querySelector('.holes')!.ariaLabel = `${played.length} of ${figures.length} figures played`;
  }
}

function showExercises(progress: Progress): void {
  const results = loadBestResults();
  for (const card of findAll('[data-exercise]')) {
    const key = card.dataset.exercise!;
    const won = card.toggleAttribute('data-won', isWon(progress, key));
    const mark = isAtPar(results[key], Number(card.dataset.par)) ? '★' : '✓';
    card.querySelector('.win')!.textContent = won
      ? `${mark} ${formatWin(progress, key, results[key])}, `
      : '';
  }
}

const COMPLETE_LABELS = {
  'at par': '★ complete, at par',
  solved: '✓ complete',
  'with help': '✓ complete with help',
} as const;

function showCompletion(progress: Progress): void {
  const results = loadBestResults();
  for (const unit of findAll('[data-unit]')) {
    unit.toggleAttribute('data-complete', !unit.querySelector('[data-href]:not([data-done])'));
    const exercises = findAll('[data-exercise]', unit).map(({ dataset }) => ({
      key: dataset.exercise!,
      par: Number(dataset.par),
    }));
    const rating = rateUnit(progress, exercises, results) ?? 'solved';
    unit.querySelector('.complete')!.textContent = `· ${COMPLETE_LABELS[rating]}`;
  }
}

function showSummary(progress: Progress): void {
  const [current] = findAll('[aria-current=step]');
  const marks = findAll('[data-mark]');
  for (const mark of marks) {
    mark.classList.toggle('read', isRead(progress, mark.dataset.mark!));
    mark.classList.toggle('current', mark.dataset.mark === current?.dataset.page);
  }
  document.querySelector('#read-count')!.textContent = String(findAll('[data-mark].read').length);
  document.querySelector('#up-next')!.textContent =
    current?.dataset.next ?? 'You have completed the course.';
}

/** Shows progress on `/start/`. A unit is complete with all its pages and one exercise. */
export function showUnits(progress: Progress): void {
  showProgress(progress);
  showPlace(progress);
  showPlayedFigures(progress);
  showExercises(progress);
  showCompletion(progress);
  showSummary(progress);
}
