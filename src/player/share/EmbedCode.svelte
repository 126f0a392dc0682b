<script lang="ts">
import { untrack } from 'svelte';
import { withBase } from '#core/base-path.ts';
import { selectOnFocus } from '#drawing/controls/select-on-focus.ts';
import { getPageUrl, getSiteUrl, isOfflinePage } from '../page-url.ts';
import { isLoopback } from '../room.ts';
import type { SharedRun } from './shared-run.svelte.ts';
import {
  type CodeStill,
  type FigureState,
  FORMS,
  type FormId,
  type IncludedFiles,
} from './snippets.ts';
import { encodeStill } from './stills.ts';

interface Props {
  run: SharedRun;
  /** Element ID of the figure. */
  id: string;
  oncopy: (text: string, field: HTMLTextAreaElement) => void;
}
const { run, id, oncopy }: Props = $props();
const { player, topic, selection } = $derived(run);

/** Height used if the oEmbed response is unavailable. */
const DEFAULT_HEIGHT_PX = 640;
/** Delay after a change, so that typing and playback do not render a still for each state. */
const DEBOUNCE_MS = 120;
let formId = $state<FormId>('element');
let field = $state<HTMLTextAreaElement>();
let includesFigure = $state(false);
let failure = $state('');

/** The run's Page. The code's attributes select its frame, so one Page serves for all of them. */
const includedFiles = $derived.by(async (): Promise<IncludedFiles | undefined> => {
  if (!includesFigure) return undefined;
  const url = getSiteUrl(`/embed/${topic}/${player.scenario.id}/`);
  return (await import('./offline-page.ts')).createIncludedFiles(url);
});

/** Fetches the height measured at build time, and the address of a released still if there is one. */
async function fetchOEmbed(label: string | null): Promise<{ height: number; still?: string }> {
  try {
    const path = `/oembed/${topic}/${player.scenario.id}${label ? `/${label}` : ''}.json`;
    if (isOfflinePage()) return { height: DEFAULT_HEIGHT_PX };
    const { height, thumbnail_url } = await (await fetch(withBase(path))).json();
    const { pathname } = new URL(thumbnail_url);
    return {
      height,
      ...(pathname.startsWith(withBase('/stills/')) && { still: getPageUrl().origin + pathname }),
    };
  } catch {
    return { height: DEFAULT_HEIGHT_PX };
  }
}

/** Inputs of the code. Computed synchronously, so that each is a dependency. */
const request = $derived.by(() => {
  const form = FORMS[formId];
  const { slideStops, lastStep } = run;
  const [first = 0] = slideStops;
  // A code for every frame has only the first picture, since each takes tens of kilobytes.
  const stops = lastStep === null ? slideStops : [first];
  const hasPage =
    !run.encodedRun &&
    !run.view &&
    !player.display.parameter &&
    !selection.isAsking &&
    Object.values(player.labels).includes(first);
  const state: Omit<FigureState, 'height' | 'stills'> = {
    origin: getPageUrl().origin + withBase('/').slice(0, -1),
    topic,
    scenario: player.scenario.id,
    title: selection.isAsking ? `${run.subject}: a question` : run.title,
    parameters: form.isSlide ? run.getSlideParameters() : run.getEmbedParameters(first),
    label: hasPage ? player.getFrameName(first) : null,
    stops: lastStep === null ? stops.slice(1).map((stop) => player.getFrameName(stop)) : null,
    range: { first, last: lastStep ?? run.last },
  };
  const shown = form.isSlide || (formId === 'quarto' && !selection.isAsking) ? stops : [first];
  return {
    form,
    state,
    files: includedFiles,
    moments: shown.map((frame) => ({ frame, caption: run.getStopText(frame) })),
  };
});

function isLightTheme(): boolean {
  const chosen = selection.theme;
  const theme = chosen === 'auto' ? document.documentElement.dataset.theme : chosen;
  return theme ? theme === 'light' : !matchMedia('(prefers-color-scheme: dark)').matches;
}

async function createCode({ form, state, files, moments }: typeof request): Promise<string> {
  const included = await files;
  const { height, still: address } = await fetchOEmbed(state.label);
  const getStill = async ({ frame, caption }: (typeof moments)[number]): Promise<CodeStill> => {
    // Slides carry their pictures, since a talk may have no network. Released stills are light.
    if (address && !included && form.usesReleasedStill && isLightTheme())
      return { source: address, caption, includesCaption: true };
    try {
      const still = await run.getStill(frame, form.isSlide ? 'slide' : 'page');
      return {
        source: await encodeStill(still, form.imageFormat),
        caption,
        colours: still.colours,
      };
    } catch {
      // Without a picture the caption still names the moment.
      return { source: null, caption };
    }
  };
  return form.format({
    ...state,
    height,
    included,
    stills: await Promise.all(moments.map(getStill)),
  });
}

/** Code for the current request; `null` while it is being made. */
let code = $state<string | null>(null);
$effect(() => {
  const current = request;
  code = null;
  const timer = setTimeout(async () => {
    try {
      const text = await createCode(current);
      if (untrack(() => request) === current) code = text;
    } catch (error) {
      includesFigure = false;
      failure = `The figure could not be included. ${(error as Error).message}`;
    }
  }, DEBOUNCE_MS);
  return () => clearTimeout(timer);
});
</script>

<div class="forms">
  <label for="{id}-embed">Code for your own page or slides</label>
  <select bind:value={formId} aria-label="Form">
    {#each Object.entries(FORMS) as [value, { title }] (value)}<option {value}>
        {title}
      </option>{/each}
  </select>
  <select bind:value={selection.theme} aria-label="Theme">
    <option value="auto">Automatic theme</option>
    <option value="light">Light theme</option>
    <option value="dark">Dark theme</option>
  </select>
</div>
<div class="row">
  {#if code === null}
    <textarea rows="2" disabled aria-label="Code" placeholder="Rendering the picture…"></textarea>
  {:else}
    <textarea
      id="{id}-embed"
      rows="2"
      readonly
      value={code}
      bind:this={field}
      {@attach selectOnFocus}></textarea>
  {/if}
  <button
    type="button"
    class="button"
    disabled={code === null}
    onclick={() => oncopy(code!, field!)}
  >
    Copy code
  </button>
</div>
{#if !isOfflinePage()}
  {#if isLoopback(getPageUrl()) && !includesFigure}
    <p>
      Codes and links name <b>{getPageUrl().host}</b>, so they work only on this computer, while its
      server runs.
    </p>
  {/if}
  <label class="tick">
    <input type="checkbox" bind:checked={includesFigure} onchange={() => (failure = '')} />
    <span><b>Include the figure:</b> a long code that needs no server</span>
  </label>
  {#if failure}<p role="alert">{failure}</p>{/if}
{/if}

<style>
.forms {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 0 8px;
  margin-bottom: 8px;
}
.forms label {
  grid-column: 1 / -1;
  margin-bottom: 10px;
}
select {
  padding: 0 6px;
  text-overflow: ellipsis;
}
</style>
