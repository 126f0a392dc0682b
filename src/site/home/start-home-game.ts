import { prefetchAllowed, readerPresent } from '../article/reader-presence.ts';

/** Hydrates the prerendered game of the home page. */
const target = document.querySelector<HTMLElement>('[data-loss]')!;
const modules = prefetchAllowed.then(() =>
  Promise.all([import('#player/start-component.ts'), import('./HomeGame.svelte')]),
);
const [[{ startComponent }, { default: HomeGame }]] = await Promise.all([modules, readerPresent]);
startComponent(HomeGame, { target, props: JSON.parse(target.dataset.loss!) });
