import { copyText } from '#player/clipboard.ts';
import { addLinked } from '../navigation/place.ts';
import {
  clearProgress,
  formatProgress,
  loadProgress,
  type Progress,
  parseProgress,
  storeProgress,
} from '../navigation/progress.ts';
import { addOwnWins, steps } from './show-place.ts';
import { showUnits } from './show-units.ts';

/** Import, export and deletion of progress on `/start/`. */
const status = document.querySelector<HTMLElement>('#place')!;
/** Progress from the URL that could not be stored. */
let unstored: Progress = {};
const getProgress = (): Progress => addOwnWins(addLinked(loadProgress(), unstored, steps));

function importLink(): void {
  const linked = parseProgress(location.hash.slice(1));
  if (!storeProgress(addLinked(loadProgress(), linked, steps))) {
    unstored = addLinked(unstored, linked, steps);
    status.textContent = 'Storage is blocked in this browser, so new progress is not saved.';
  } else if (Object.keys(linked).length > 0) {
    history.replaceState(null, '', location.pathname);
    status.textContent = 'The progress from your link is now stored in this browser.';
  }
  showUnits(getProgress());
}

document.querySelector('#copy')!.addEventListener('click', async () => {
  const link = new URL(location.pathname, location.href);
  link.hash = formatProgress(getProgress());
  status.textContent = (await copyText(link.href))
    ? 'Link copied. Open it in the other browser.'
    : `Copy this link: ${link.href}`;
});
document.querySelector('#forget')!.addEventListener('click', () => {
  clearProgress();
  unstored = {};
  history.replaceState(null, '', location.pathname);
  showUnits(getProgress());
  status.textContent = 'Your reading progress is deleted. Your best results in games are kept.';
});
addEventListener('pageshow', ({ persisted }) => persisted && showUnits(getProgress()));
addEventListener('hashchange', importLink);
importLink();
