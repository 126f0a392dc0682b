import { exportSvg } from '../export.ts';
import type { Player } from '../player.svelte.ts';

/** Layout width at which a figure's text is legible on a slide. */
const WIDTH_PX = 800;
/** Layout width for a figure taller than `MAX_HEIGHT_PX`, whose parts then stand side by side. */
const WIDE_WIDTH_PX = 1300;
const MAX_HEIGHT_PX = 560;

/** Waits two animation frames, after which a changed figure is laid out. */
export const waitForLayout = (): Promise<unknown> =>
  new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));

/** Runs `make` with the figure laid out for a slide, then restores its width, motion and frame. */
export async function withSlideLayout<T>(
  player: Player,
  root: HTMLElement,
  motion: 'auto' | 'off',
  make: () => Promise<T>,
): Promise<T> {
  const previousFrame = player.index;
  const { dataset } = document.documentElement;
  const previousMotion = dataset.motion;
  if (motion === 'off') dataset.motion = motion;
  root.style.width = `${WIDTH_PX}px`;
  try {
    await waitForLayout();
    const { height } = root.querySelector('.stage')!.getBoundingClientRect();
    if (height > MAX_HEIGHT_PX) root.style.width = `${WIDE_WIDTH_PX}px`;
    return await make();
  } finally {
    root.style.width = '';
    if (previousMotion) dataset.motion = previousMotion;
    else delete dataset.motion;
    player.send({ type: 'GOTO', frame: previousFrame });
  }
}

/** Exported frame, for PowerPoint or print. */
export interface RenderedSlide {
  /** Self-contained SVG source. */
  readonly picture: string;
  readonly caption: string;
  /** URL of the running figure; `null` if the run does not fit a link. */
  readonly link: string | null;
}

/** Renders a slide for each frame index. `getLink` returns the URL of a frame. */
export function renderSlides(
  player: Player,
  root: HTMLElement,
  frames: readonly number[],
  getLink: (frame: number) => string | null,
): Promise<readonly RenderedSlide[]> {
  return withSlideLayout(player, root, 'off', async () => {
    const slides: RenderedSlide[] = [];
    for (const frame of frames) {
      player.send({ type: 'GOTO', frame });
      await waitForLayout();
      const { caption } = player;
      slides.push({ picture: await exportSvg(root, caption), caption, link: getLink(frame) });
    }
    return slides;
  });
}
