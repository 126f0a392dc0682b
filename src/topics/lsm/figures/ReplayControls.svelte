<script lang="ts">
import { onDestroy, type Snippet } from 'svelte';
import { getPanelOutlet } from '../../../drawing/panel-outlet.svelte.ts';
import { formatInteger } from '../../../lab/format.ts';
import { Cancelled } from '../../../lab/slices.ts';
import { type Connection } from '../../../lab/worker-service.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { tableNumber } from '../engine/real/table-name.ts';
import { type ReplayWindow, untilNow } from '../engine/real/window.ts';
import { megabytes } from '../engine/sizes.ts';
import { connectReplay } from '../replay-client.ts';
import { WINDOW_EDITS, windowScenario } from '../replay-scenario.ts';
import type { Counted, ReplayProgress, ReplayService, StoreSummary } from '../replay-service.ts';
import { findingWords } from '../store-words.ts';
import StoreAnswer from './StoreAnswer.svelte';
import StorePast from './StorePast.svelte';
import { dropped, picked, type StoreFolder, storesIn } from './store-folders.ts';

const { open, controller, frame }: FigureControlsProps = $props();

/** Tables of so many bytes are counted in a second or two, so nobody has to ask for it. */
const COUNTED_AT_ONCE = 64e6;

let service: Connection<ReplayService>['api'];
let summary = $state.raw<StoreSummary | null>(null);
/** All that were in the folder, and the one that is shown. */
let stores = $state.raw<readonly StoreFolder[]>([]);
let chosen = $state(0);
let counted = $state.raw<Counted | null>(null);
let counting = $state(false);
/** Its newest edits, and those that are shown. */
let newest: ReplayWindow;
let shown = $state.raw<ReplayWindow | null>(null);
let over = $state(false);
let finding = $state<HTMLElement>();
const job = new Job<ReplayProgress, ReplayService>(connectReplay);
const progress = $derived(job.progress ?? { doing: 'Opening', share: 0 });
const hasTables = $derived(
  stores[chosen]?.files.some(({ name }) => tableNumber(name) !== null) ?? false,
);

/** The answer stands below the figure's controls, and over the panel that the stage has there. */
const place = getPanelOutlet();
let below = $state.raw<Snippet | undefined>();
let hide: (() => void) | undefined;
onDestroy(() => hide?.());

/** Reads a folder, and opens one of the stores in it: the largest, if nothing else is said. */
function openStores(read: () => Promise<readonly StoreFolder[]>, at = 0) {
  const work = async (api: typeof service, report: (progress: ReplayProgress) => void) => {
    const all = await read();
    const found = await api.open(all[at]!.files, report);
    if (found.edits === 0) {
      throw new Error(['No edit could be read.', ...found.problems.map(problemWords)].join(' '));
    }
    const window = await api.window(found.edits - WINDOW_EDITS, WINDOW_EDITS);
    return { api, found, all, window };
  };
  counting = false;
  job.start(work, ({ api, found, all, window }) => {
    service = api;
    stores = all;
    chosen = at;
    summary = found;
    counted = null;
    newest = untilNow(window, found.outlook.next?.files ?? []);
    if (!hide) {
      below = place.panel;
      hide = place.register(answer);
    }
    display(newest, newest.steps.length);
    if (hasTables && found.outlook.bytes <= COUNTED_AT_ONCE) count();
  });
}

function display(window: ReplayWindow, at = 0): Promise<void> {
  shown = window;
  const tables = { ...counted?.contents.tables, ...counted?.merged?.tables };
  return open(windowScenario({ ...window, counted: tables }), [], at);
}

function count() {
  counting = true;
  job.start(
    (api, report) => api.count(stores[chosen]!.files, report),
    (found) => {
      counted = found;
      display(shown!, frame?.index);
    },
  );
}

/** Shows the edits from one on; the newest ones are here already. */
async function show(from: number) {
  const last = newest.before.index;
  if (from >= last) await display(newest, from - last);
  else await display(await service.window(Math.max(0, from), WINDOW_EDITS));
}

/** Plays a merge of everything, after the newest edit. */
async function showMerge() {
  const steps = [...newest.steps, ...counted!.merged!.steps];
  await display({ ...newest, steps }, newest.steps.length);
  finding?.scrollIntoView({ block: 'nearest' });
  controller?.playToEnd('play');
}

/** No line ends between a number and its unit. */
const together = (words: string) => words.replaceAll(/(\d) (?=[KMG]B)/g, '$1\u00a0');
const problemWords = (p: StoreSummary['problems'][number]) =>
  `${p.file}, byte ${p.offset}: ${p.reason}.`;

function onpick(event: Event & { currentTarget: HTMLInputElement }) {
  const files = picked(event.currentTarget.files ?? []);
  event.currentTarget.value = '';
  if (files.length > 0) openStores(async () => storesIn(files));
}

function ondrop(event: DragEvent) {
  event.preventDefault();
  over = false;
  const items = [...(event.dataTransfer?.items ?? [])];
  // Entries must be asked for at once: the list is emptied when the handler gives way.
  const entries = items.map((item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  openStores(async () => storesIn(await dropped(entries)));
}
</script>

{#snippet answer()}
  {#if summary}
    <StoreAnswer
      outlook={summary.outlook}
      {counted}
      progress={counting && job.busy ? progress.share : null}
      count={hasTables ? count : undefined}
      cancel={() => job.cancel()}
      show={showMerge}
    />
    <StorePast store={summary} first={shown?.before.index ?? 0} {show} />
  {/if}
  {@render below?.()}
{/snippet}

<div
  class="figure-controls"
  class:over
  class:opened={summary}
  role="group"
  aria-label="Open a store"
  ondragover={(e) => {
    e.preventDefault();
    over = true;
  }}
  ondragleave={() => (over = false)}
  {ondrop}
>
  <div class="row">
    {#if stores.length > 1}
      <select aria-label="{formatInteger(stores.length)} stores are in this folder" value={chosen} onchange={(e) => openStores(async () => stores, Number(e.currentTarget.value))}>
        {#each stores as { name, bytes }, i (name)}<option value={i}>{name}, {megabytes(bytes)}</option>{/each}
      </select>
    {:else if summary}
      <code>{stores[0]?.name || summary.source}</code>
    {/if}
    <label class="pick">
      <input type="file" webkitdirectory multiple onchange={onpick} class="visually-hidden" />
      {summary ? 'Open another folder…' : 'Open a store’s folder…'}
    </label>
    <label class="pick lesser">
      <input type="file" multiple onchange={onpick} class="visually-hidden" />
      or pick its MANIFEST and LOG
    </label>
    <span class="hint">{summary ? 'It is read here, and sent nowhere.' : 'or drop it here: LevelDB, RocksDB, or a whole browser profile. It stays on your machine.'}</span>
  </div>
  {#if job.busy && !counting}
    <div class="row">
      <progress max="1" value={progress.share} aria-label={progress.doing}></progress>
      <span>{progress.doing} …</span>
      <button type="button" onclick={() => job.cancel()}>Cancel</button>
    </div>
  {/if}
  {#if job.error}
    <p class="failure" role="alert">
      {job.error.message}
      {#if summary || job.error instanceof Cancelled}What was open before is still there.{/if}
    </p>
  {/if}
  {#if summary}
    <p bind:this={finding} class="finding" role="status">{together(findingWords(summary.outlook, counted?.contents ?? null))}</p>
    {#if summary.foreignOrder}
      <p>Its keys are ordered by {summary.foreignOrder}, which is not known here. Its files stand in the order of their bytes.</p>
    {/if}
    {#each summary.problems as problem (problem.file + problem.offset)}
      <p class="failure">{problemWords(problem)}{problem.offset > 0 ? ' What comes before it is shown.' : ''}</p>
    {/each}
  {/if}
</div>

<style>
  .over {
    background: var(--accent-wash);
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  label.lesser {
    border-color: transparent;
    padding: 0;
    font-weight: 400;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  code {
    padding: 6px 10px;
    border-radius: 4px;
    background: var(--card);
    font: 600 15px var(--mono);
  }
  .opened {
    padding-inline: 30px;
    border: 0;
  }
  p.finding {
    font: 800 28px/1.15 var(--display);
    letter-spacing: -0.03em;
    text-wrap: balance;
  }
  @container (max-width: 600px) {
    .opened {
      padding-inline: 18px;
    }
    .opened :is(.lesser, .hint) {
      display: none;
    }
    p.finding {
      font-size: 22px;
      /* What is counted makes it longer, and moves nothing. */
      min-height: 3.45em;
    }
  }
</style>
