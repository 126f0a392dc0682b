import { prefetchAllowed, readerPresent } from '../article/reader-presence.ts';

/** Hydrates the prerendered game of the home page. */
const target = document.querySelector<HTMLElement>('[data-loss]')!;
const modules = prefetchAllowed.then(() =>
  Promise.all([import('svelte'), import('./HomeGame.svelte')]),
);
const [[{ hydrate }, { default: HomeGame }]] = await Promise.all([modules, readerPresent]);
hydrate(HomeGame, { target, props: JSON.parse(target.dataset.loss!) });
