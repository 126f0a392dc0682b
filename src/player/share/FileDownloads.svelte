<script lang="ts">
import { saveFile } from './save-file.ts';
import type { SharedRun } from './shared-run.svelte.ts';
import type { RenderedSlide } from './slide-rendering.ts';

interface Props {
  run: SharedRun;
  /** Element ID of the figure. */
  id: string;
  /** Called with each progress or result message. */
  onstatus: (message: string) => void;
}
const { run, id, onstatus }: Props = $props();
const { player, fitsInLink } = $derived(run);
/** Length of a video without a final stop. */
const DEFAULT_VIDEO_STEPS = 8;
/** Most frames in a file of pictures, each of which takes time and memory to render. */
const MAX_FRAMES = 200;

/** Returns the chosen frames. Throws if a file cannot hold that many. */
function listFrames(): readonly number[] {
  const frames = run.hasChosenFrames ? run.moments : [player.index];
  if (frames.length <= MAX_FRAMES) return frames;
  throw new Error(
    `It would have ${frames.length} frames, and the limit is ${MAX_FRAMES}. Tick the first and the last frame of a shorter part.`,
  );
}

/** Creates a single HTML file that runs the figure offline, and shows stills where it cannot. */
async function exportPage(): Promise<Blob> {
  const { slideStops, lastStep, selection } = run;
  const url = run.getUrl(slideStops[0]!);
  if (run.hasChosenFrames && !selection.isAsking) {
    const names = slideStops.map((stop) => player.getFrameName(stop)).join(' ');
    const slide = { ...(lastStep === null && { stops: names }), view: 'slide', steps: '1' };
    url.search = `${run.getSlideParameters()}&${new URLSearchParams(slide)}`;
  }
  const shown = selection.isAsking || lastStep !== null ? slideStops.slice(0, 1) : slideStops;
  const stills = await Promise.all(
    shown.map((stop) => run.getStill(stop, 'page', run.getStopText(stop))),
  );
  const { createOfflinePage } = await import('./offline-page.ts');
  return createOfflinePage(url, { stills: stills.map(({ html }) => html) });
}

/** Renders a slide for each moment, or for each question and then its answer. */
async function exportSlides(): Promise<readonly RenderedSlide[]> {
  const renderSlide = async (frame: number, title: string): Promise<RenderedSlide> => {
    const { svg, caption } = await run.getStill(frame, 'slide');
    const link = fitsInLink ? run.getUrl(frame, false).href : null;
    return { title, picture: svg, caption, link };
  };
  const renderQuestion = async (frame: number, title: string): Promise<RenderedSlide> => {
    const { svg, caption } = await run.getStill(frame, 'slide', run.getQuestionText(frame));
    return { title, picture: svg, caption, link: run.getUrl(frame).href };
  };
  const frames = listFrames();
  const slides: RenderedSlide[] = [];
  for (const [i, frame] of frames.entries()) {
    if (run.selection.isAsking) {
      slides.push(await renderQuestion(frame, `${run.subject}: question ${i + 1}`));
      slides.push(
        await renderSlide(run.getQuestion(frame).reveal, `${run.subject}: answer ${i + 1}`),
      );
    } else {
      const count = frames.length > 1 ? ` (${i + 1} of ${frames.length})` : '';
      slides.push(await renderSlide(frame, `${run.title}${count}`));
    }
  }
  return slides;
}

async function exportPowerPoint(): Promise<Blob> {
  const { createPowerPoint } = await import('./powerpoint.ts');
  // The summary describes the scenario's own run.
  const about = { title: run.title, summary: run.encodedRun ? '' : player.scenario.summary };
  return createPowerPoint(await exportSlides(), about, run.selection.theme);
}

/** Records from the first stop to the last, or `DEFAULT_VIDEO_STEPS` from a single one. */
async function exportVideo(format: 'mp4' | 'gif'): Promise<Blob> {
  const { recordVideo } = await import('./video.ts');
  const frames = listFrames();
  const [first = 0] = frames;
  const stops =
    frames.length > 1 ? frames : [first, Math.min(player.last, first + DEFAULT_VIDEO_STEPS)];
  const { stage, title, selection } = run;
  const request = { player, stage, theme: selection.theme, format, title, stops };
  return recordVideo(request, (progress) => {
    onstatus(`Creating the film: ${Math.round(100 * progress)}%`);
  });
}

const download = (extension: string, create: () => Promise<Blob>): Promise<void> =>
  saveFile(`${player.scenario.id}.${extension}`, create, onstatus);

async function print() {
  onstatus('Rendering the pages …');
  try {
    const { printSlides } = await import('./handout.ts');
    // The screen's colours are kept, since the print style sheet changes them.
    const { backgroundColor, color } = getComputedStyle(document.getElementById(id)!);
    await printSlides(await exportSlides(), run.title, { backgroundColor, color });
    onstatus('Your browser prints them, or saves them as a PDF.');
  } catch (error) {
    onstatus(`The pages could not be created. ${(error as Error).message}`);
  }
}
</script>

<p class="files">Or as a file{run.hasChosenFrames ? ' with these frames' : ''}:</p>
<dl>
  {#if !run.isLocal}
    <dt>
      <button type="button" class="button" onclick={() => download('html', exportPage)}>
        Page
      </button>
    </dt>
    <dd>The figure itself. It runs without a network.</dd>
  {/if}
  <dt>
    <button type="button" class="button" onclick={() => download('pptx', exportPowerPoint)}>
      PowerPoint
    </button>
  </dt>
  <dd>One slide per frame, with its caption{fitsInLink ? ' and a link' : ''}.</dd>
  <dt><button type="button" class="button" onclick={print}>PDF</button></dt>
  <dd>The same slides, through your browser’s print dialog.</dd>
  <dt>
    <button type="button" class="button" onclick={() => download('mp4', () => exportVideo('mp4'))}>
      Film
    </button>
  </dt>
  <dd>A video that animates the steps between the frames.</dd>
  <dt>
    <button type="button" class="button" onclick={() => download('gif', () => exportVideo('gif'))}>
      GIF
    </button>
  </dt>
  <dd>The same animation, for a chat or a README.</dd>
</dl>

<style>
p.files {
  margin: 12px 0 6px;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 6px 14px;
  margin: 0;
}
dd {
  margin: 0;
  color: var(--soft);
}
.button {
  width: 100%;
}
</style>
