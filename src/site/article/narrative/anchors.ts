import { linkedMount } from '../running-figures.ts';
import { uncover, unfold } from './docking.ts';
import { type Scene, twoColumns } from './marks.ts';

/** Finds the element that the URL names: by its fragment, or as the figure of a linked run. */
function findTarget(): Element | null {
  const id = location.hash.slice(1);
  try {
    return id ? document.getElementById(decodeURIComponent(id)) : linkedMount;
  } catch {
    // The fragment is not valid percent-encoding.
    return null;
  }
}

/**
 * Corrects the browser's jump to the URL's anchor. A sticky figure is not where its text is, and
 * may cover the anchor. Returns the scene, if the anchor is a figure.
 */
export function jumpToAnchor(scenes: readonly Scene[]): Scene | undefined {
  const target = findTarget();
  if (target) unfold(target);
  const scene = scenes.find(({ mount }) => mount.contains(target));
  if (!scene) {
    if (target && target.getBoundingClientRect().top >= 0) uncover(target);
  } else if (!twoColumns.matches) scene.dock.scrollIntoView();
  else if (scene === scenes[0]) window.scrollTo(0, 0);
  else scene.start.scrollIntoView();
  return scene;
}

/** Tests whether the page was opened by a link, and not reloaded at a restored scroll position. */
export function isOpenedByLink(): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return (entry?.type ?? 'navigate') === 'navigate';
}
