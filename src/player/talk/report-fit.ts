import type { FitReport } from './cue.ts';
import { TALK_FRAME_NAME } from './talk.ts';

/** A stage redraws itself in the animation frame after a resize, and is fitted again in the next. */
const STEADY_FRAMES = 3;
/** Number of animation frames after which a figure is shown even if it still changes. */
const MAX_FRAMES = 45;

/**
 * Tells a talk or a slide file when `isFitted` has held for some animation frames, with all fonts
 * loaded. The iframe of a hidden slide has no size or no such frames, and so reports once it is shown.
 */
export async function reportFit(root: HTMLElement, isFitted: () => boolean): Promise<void> {
  if (window.name !== TALK_FRAME_NAME) return;
  let steadyFrames = 0;
  for (let frames = 0; frames < MAX_FRAMES && steadyFrames < STEADY_FRAMES; frames += 1) {
    while (innerWidth === 0 || innerHeight === 0)
      await new Promise((resolve) => addEventListener('resize', resolve, { once: true }));
    await new Promise(requestAnimationFrame);
    const isLoading = document.fonts.status === 'loading' || root.querySelector('[aria-busy=true]');
    steadyFrames = !isLoading && isFitted() ? steadyFrames + 1 : 0;
  }
  window.parent.postMessage({ type: 'talk:fitted' } satisfies FitReport, '*');
}
