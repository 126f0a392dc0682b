import { tick } from 'svelte';
import type { Player } from '../player.svelte.ts';
import { ENCODERS } from './encoders.ts';
import { decodeSvg, exportSvg, measureExport } from './export.ts';
import { waitForLayout, withSlideLayout } from './slide-rendering.ts';
import { wrapText } from './wrap-text.ts';

const SIZE = { width: 1920, height: 1080 };
/** Durations of a step's motion and of the pause after it. */
const STEP_SECONDS = 0.6;
const PAUSE_SECONDS = 0.4;
/** Reading time at a stop: a base, and an addition for each word of the caption. */
const STOP_SECONDS = 1;
const SECONDS_PER_WORD = 0.25;
/** Stops that are further apart are joined by a cut. */
const MAX_ANIMATED_STEPS = 20;
/** Fraction of a step at which the caption changes. */
const CAPTION_CHANGE = 0.65;
/** Height of the picture and layout of the caption, in video pixels. */
const PICTURE_HEIGHT = 850;
const CAPTION = { left: 100, top: 930, size: 44, line: 58 };

/** Canvas on which each video frame is drawn: the figure above its caption. */
class VideoCanvas {
  readonly canvas = Object.assign(document.createElement('canvas'), SIZE);
  readonly #context = this.canvas.getContext('2d')!;
  readonly #root: HTMLElement;
  readonly #bounds: DOMRect;

  constructor(root: HTMLElement, bounds: DOMRect) {
    this.#root = root;
    this.#bounds = bounds;
  }

  async draw(caption: string): Promise<void> {
    const image = await decodeSvg(await exportSvg(this.#root, caption, this.#bounds));
    const { backgroundColor, color, fontFamily } = getComputedStyle(this.#root);
    const context = this.#context;
    context.fillStyle = backgroundColor;
    context.fillRect(0, 0, SIZE.width, SIZE.height);
    const scale = Math.min(SIZE.width / image.width, PICTURE_HEIGHT / image.height);
    const [width, height] = [image.width * scale, image.height * scale];
    context.drawImage(
      image,
      (SIZE.width - width) / 2,
      (PICTURE_HEIGHT - height) / 2,
      width,
      height,
    );
    context.fillStyle = color;
    context.font = `${CAPTION.size}px ${fontFamily}`;
    const lines = wrapText(context, caption, SIZE.width - 2 * CAPTION.left);
    for (const [i, line] of lines.entries()) {
      context.fillText(line, CAPTION.left, CAPTION.top + i * CAPTION.line);
    }
  }
}

/** Lists the frame indices to record. Consecutive ones are animated. */
function listFrames([first, ...later]: readonly number[]): readonly number[] {
  const frames = [first!];
  for (const stop of later) {
    const near = stop - frames.at(-1)! <= MAX_ANIMATED_STEPS;
    for (let frame = near ? frames.at(-1)! + 1 : stop; frame <= stop; frame++) frames.push(frame);
  }
  return frames;
}

/** Measures the union of the export bounds of all frames. */
async function measureFrames(player: Player, root: HTMLElement, frames: readonly number[]) {
  let [left, top, right, bottom] = [0, 0, 0, 0];
  for (const frame of frames) {
    player.send({ type: 'SCRUB', frame });
    await waitForLayout();
    const bounds = measureExport(root);
    [left, top] = [Math.min(left, bounds.left), Math.min(top, bounds.top)];
    [right, bottom] = [Math.max(right, bounds.right), Math.max(bottom, bounds.bottom)];
  }
  player.send({ type: 'SCRUB_END' });
  return new DOMRect(left, top, right - left, bottom - top);
}

/**
 * Records a run from its first stop to its last, pausing at each for its caption. `onProgress`
 * receives the fraction done.
 */
export async function recordVideo(
  kind: keyof typeof ENCODERS,
  player: Player,
  root: HTMLElement,
  stops: readonly number[],
  onProgress: (fraction: number) => void,
): Promise<Blob> {
  return withSlideLayout(player, root, async () => {
    const frames = listFrames(stops);
    const screen = new VideoCanvas(root, await measureFrames(player, root, frames));
    const encoder = await ENCODERS[kind](screen.canvas);
    for (const [i, frame] of frames.entries()) {
      if (frame === frames[i - 1]! + 1) {
        await recordStep(player, root, encoder.rate, async (caption) => {
          await screen.draw(caption);
          await encoder.add(1 / encoder.rate);
        });
      } else {
        player.send({ type: 'SCRUB', frame });
        await waitForLayout();
        player.send({ type: 'SCRUB_END' });
      }
      await screen.draw(player.caption);
      const wordCount = player.caption.split(' ').length;
      await encoder.add(
        stops.includes(frame) ? STOP_SECONDS + SECONDS_PER_WORD * wordCount : PAUSE_SECONDS,
      );
      onProgress((i + 1) / frames.length);
    }
    return encoder.end();
  });
}

/** Takes one step, and captures its motion at `rate` images a second. */
async function recordStep(
  player: Player,
  root: HTMLElement,
  rate: number,
  capture: (caption: string) => Promise<void>,
): Promise<void> {
  const before = player.caption;
  player.send({ type: 'GOTO', frame: player.index + 1 });
  // Animations are paused before the first paint, or a slow machine would miss them.
  await tick();
  const animations = root.getAnimations({ subtree: true });
  for (const animation of animations) animation.pause();
  const count = Math.round(STEP_SECONDS * rate);
  for (let i = 0; i < count; i += 1) {
    for (const animation of animations) animation.currentTime = (i / count) * STEP_SECONDS * 1000;
    // Interpolated values follow in the next animation frame.
    await waitForLayout();
    await capture(i / count < CAPTION_CHANGE ? before : player.caption);
  }
  for (const animation of animations) animation.finish();
  await waitForLayout();
}
