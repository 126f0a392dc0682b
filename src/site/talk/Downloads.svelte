<!-- @component Buttons that download a talk, with progress and Cancel. -->
<script lang="ts">
import { tick } from 'svelte';
import type { Talk } from '#player/talk/talk.ts';
import { keepLastStops, listPositions } from './positions.ts';
import type { FileFormat } from './talk-files.ts';

type TalkFormat = FileFormat | 'pdf';

interface Props {
  getTalk: () => Talk | Promise<Talk>;
  formats?: readonly TalkFormat[];
}
const { getTalk, formats = ['html', 'pdf', 'pptx'] }: Props = $props();

const LABELS: Readonly<Record<TalkFormat, string>> = {
  html: 'Download HTML',
  pdf: 'Print or save as PDF',
  pptx: 'Download PowerPoint',
};
const buttons: Partial<Record<TalkFormat, HTMLButtonElement>> = $state({});

let job = $state.raw<AbortController | null>(null);
let share = $state(0);
let status = $state('');
let cancelButton = $state<HTMLButtonElement>();

/** Number of pages that further stops must add before the lecturer is asked whether to print them. */
const MIN_SAVED_PAGES = 5;
let versions = $state.raw<readonly { readonly label: string; readonly choose: () => void }[]>([]);

/** Resolves with the talk to print, which the lecturer may have to choose. */
async function choosePages(whole: Talk): Promise<Talk> {
  const brief = { ...whole, slides: keepLastStops(whole.slides) };
  const countPages = ({ slides }: Talk): number => listPositions(slides).length;
  if (countPages(whole) - countPages(brief) < MIN_SAVED_PAGES) return whole;
  const { promise, resolve } = Promise.withResolvers<Talk>();
  const offer = (name: string, talk: Talk) => ({
    label: `${name}: ${countPages(talk)} pages`,
    choose: () => resolve(talk),
  });
  const drawing = status;
  status = 'Some figures have several stops. Which do you want to print?';
  versions = [offer('The last', brief), offer('All', whole)];
  const chosen = await promise;
  [versions, status] = [[], drawing];
  cancelButton?.focus();
  return chosen;
}

/** Returns the message for the reader. A downloaded file has only the script that prints. */
async function create(format: TalkFormat, signal: AbortSignal): Promise<string> {
  const report = (done: number): void => {
    signal.throwIfAborted();
    share = done;
  };
  if (format === 'pdf') {
    const [{ printTalk }, talk] = await Promise.all([import('./talk-deck.ts'), getTalk()]);
    await printTalk(await choosePages(talk), report);
    return 'In the print dialog, choose “Save as PDF” for a file, and 4 pages per sheet for a handout.';
  }
  const [{ downloadTalk }, talk] = await Promise.all([import('./talk-files.ts'), getTalk()]);
  return `${await downloadTalk(talk, format, signal, report)} was saved to your downloads.`;
}

export async function download(format: TalkFormat): Promise<void> {
  if (job) return;
  job = new AbortController();
  const { signal } = job;
  const finish = (message: string): void => {
    if (document.activeElement === cancelButton) void tick().then(() => buttons[format]!.focus());
    [job, status, versions] = [null, message, []];
  };
  signal.onabort = () => finish('Cancelled. Nothing was saved.');
  // A browser draws no pictures in a hidden tab.
  [share, status] = [
    0,
    format === 'html' ? 'Creating the file…' : 'Drawing the slides. Stay in this tab.',
  ];
  try {
    finish(await create(format, signal));
  } catch (error) {
    if (!signal.aborted) finish(`The file could not be created. ${(error as Error).message}`);
  }
}
</script>

{#each formats as format (format)}
  <button
    type="button"
    class="button"
    aria-disabled={job !== null}
    bind:this={buttons[format]}
    onclick={() => download(format)}
  >
    {LABELS[format]}
  </button>
{/each}
<div class={{ busy: job }}>
  <span aria-live="polite">{status}</span>
  {#if job}
    {#each versions as { label, choose } (label)}
      <button type="button" class="button" onclick={choose}>{label}</button>
    {:else}
      <progress value={share} aria-label="Progress of the download"></progress>
    {/each}
    <button type="button" class="button" bind:this={cancelButton} onclick={() => job?.abort()}>
      Cancel
    </button>
  {/if}
</div>

<style>
div {
  display: flex;
  flex: 1 0 100%;
  flex-wrap: wrap;
  align-items: center;
  gap: 10px;
}
.busy {
  margin-top: 6px;
}
progress {
  flex: 1;
  min-width: 60px;
  accent-color: var(--accent);
}
</style>
