<script lang="ts">
import type { RenderedSlide } from './embed/slide-rendering.ts';
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  /** Element ID of the figure. */
  id: string;
  /** Indices of the frames chosen as stops; may be empty. */
  stops: readonly number[];
  /** Returns the embed URL of a frame; `null` if the run comes from a local file. */
  getFrameUrl: ((frame: number) => URL) | null;
  /** Whether that URL is short enough for a link. */
  fitsInLink: boolean;
  /** Label or index of each stop, as in a URL. */
  stopNames: readonly (string | number)[];
  /** Called with each progress or result message. */
  onstatus: (message: string) => void;
}
const { player, id, stops, getFrameUrl, fitsInLink, stopNames, onstatus }: Props = $props();
/** Length of a video without a final stop. */
const DEFAULT_VIDEO_STEPS = 8;

/** Creates a single HTML file that runs the figure offline. */
async function exportPage(getUrl: (frame: number) => URL): Promise<Blob> {
  const url = getUrl(stops[0] ?? player.index);
  if (stops.length > 0) {
    const slide = { stops: stopNames.join(' '), view: 'slide', steps: '1' };
    for (const [name, value] of Object.entries(slide)) url.searchParams.set(name, value);
  }
  const { createOfflinePage } = await import('./embed/offline-page.ts');
  return createOfflinePage(url);
}

async function exportSlides(): Promise<readonly RenderedSlide[]> {
  const { renderSlides } = await import('./embed/slide-rendering.ts');
  const frames = stops.length > 0 ? stops : [player.index];
  const linkTo = (frame: number) => (fitsInLink && getFrameUrl ? getFrameUrl(frame).href : null);
  return renderSlides(player, document.getElementById(id)!, frames, linkTo);
}

async function exportPowerPoint(): Promise<Blob> {
  const { createPowerPoint } = await import('./embed/powerpoint.ts');
  return createPowerPoint(await exportSlides(), player.scenario.summary);
}

/** Records from the first stop to the last, or `DEFAULT_VIDEO_STEPS` from a single one. */
async function exportVideo(kind: 'mp4' | 'gif'): Promise<Blob> {
  const { recordVideo } = await import('./embed/video.ts');
  const [first = player.index, ...later] = stops;
  const moments =
    later.length > 0 ? stops : [first, Math.min(player.last, first + DEFAULT_VIDEO_STEPS)];
  return recordVideo(kind, player, document.getElementById(id)!, moments, (progress) => {
    onstatus(`Making the film: ${Math.round(100 * progress)} %`);
  });
}

async function download(extension: string, make: () => Promise<Blob>) {
  const name = `${player.scenario.id}.${extension}`;
  onstatus(`Making ${name} …`);
  try {
    const { downloadFile } = await import('./export.ts');
    downloadFile(name, await make());
    onstatus(`${name} goes to your downloads.`);
  } catch (error) {
    onstatus(`${name} could not be made. ${(error as Error).message}`);
  }
}

async function print() {
  onstatus('Drawing the pages …');
  const { printSlides } = await import('./embed/handout.ts');
  await printSlides(await exportSlides(), document.getElementById(id)!);
  onstatus('Your browser prints them, or saves them as a PDF.');
}
</script>

<p>Or as a file{stops.length > 0 ? ' with these moments' : ''}:</p>
<dl>
  {#if getFrameUrl}
    <dt><button type="button" class="button" onclick={() => download('html', () => exportPage(getFrameUrl))}>Page</button></dt>
    <dd>The figure itself. It runs without a network.</dd>
  {/if}
  <dt><button type="button" class="button" onclick={() => download('pptx', exportPowerPoint)}>PowerPoint</button></dt>
  <dd>A slide for each moment, with its caption{fitsInLink ? ' and a link' : ''}.</dd>
  <dt><button type="button" class="button" onclick={print}>PDF</button></dt>
  <dd>The same slides, from your browser’s printer.</dd>
  <dt><button type="button" class="button" onclick={() => download('mp4', () => exportVideo('mp4'))}>Film</button></dt>
  <dd>It moves from moment to moment.</dd>
  <dt><button type="button" class="button" onclick={() => download('gif', () => exportVideo('gif'))}>GIF</button></dt>
  <dd>The same, for a chat or a README.</dd>
</dl>

<style>
  p {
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
  @container (min-width: 800px) {
    dl {
      grid-template-columns: repeat(2, auto minmax(0, 1fr));
    }
  }
</style>
