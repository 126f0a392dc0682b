import { retryLoad } from '#player/retry-load.ts';
import { prefetchAllowed, readerPresent } from '../article/reader-presence.ts';

/** Margin around the viewport within which the game is loaded. */
const START_MARGIN = '300px 0px';

const loadStarter = () => import('#player/start-component.ts');

async function startTeaFigure(target: HTMLElement): Promise<void> {
  await prefetchAllowed;
  const [{ startComponent }, { default: TeaFigure }] = await retryLoad(() =>
    Promise.all([loadStarter(), import('./TeaFigure.svelte'), readerPresent]),
  );
  startComponent(TeaFigure, { target, props: {} });
}

function waitUntilNear(target: Element): Promise<void> {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        resolve();
      },
      { rootMargin: START_MARGIN },
    );
    observer.observe(target);
  });
}

async function startGame(target: HTMLElement): Promise<void> {
  await readerPresent;
  await waitUntilNear(target);
  const [{ startComponent }, { default: HomeGame }] = await retryLoad(() =>
    Promise.all([loadStarter(), import('./HomeGame.svelte')]),
  );
  startComponent(HomeGame, { target, props: JSON.parse(target.dataset.loss!) });
}

void startTeaFigure(document.querySelector<HTMLElement>('[data-tea]')!);
void startGame(document.querySelector<HTMLElement>('[data-loss]')!);
