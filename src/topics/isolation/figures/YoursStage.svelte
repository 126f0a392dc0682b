<script lang="ts">
import CodeEditor from '../../../drawing/CodeEditor.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { withCustomConfig } from '../../../lab/engine.ts';
import type { StageProps } from '../../../player/stage.ts';
import {
  configOf,
  type Own,
  type Trial,
  type TrialState,
  tileWords,
  troubleWith,
  wholeOf,
} from '../engine/trial/engine.ts';
import { textsOf } from '../sql/texts.ts';
import Cures, { type TakenCure } from './Cures.svelte';
import OrdersStage from './OrdersStage.svelte';
import Tile from './Tile.svelte';
import { placesFor, TILES_HIGH } from './tile-places.ts';
import YoursSettings from './YoursSettings.svelte';
import { isSql, read, type Trouble, type Typed } from './yours-reading.ts';

/** Two fields for a reader's own transactions; every order of them, and what would mend them. */
const { frame, frames, scenario, controller }: StageProps = $props();
const { trial, tried, opened } = $derived(frame.state as TrialState);
const own = $derived(trial.own!);
const whole = $derived(wholeOf(trial));
const done = $derived(tried === whole.tiles.length);

const WORDS =
  /(--.*|\/\*.*?\*\/)|('[^']*')|\b(begin|start|transaction|select|from|where|and|for|update|share|insert|into|values|set|delete|commit|rollback|alter|table|add|unique|exclude|using|with|isolation|level|read|find|if|lock)\b/gi;
/** What was typed is answered when no other key follows so soon. */
const PAUSE_MS = 120;

/** What is being typed, for the transactions that stand here. */
let draft = $state.raw<(Typed & { readonly of: Own }) | null>(null);
const typed = $derived<Typed>(
  draft?.of === own ? draft : { texts: own.texts, rows: null, rule: own.rule ?? '' },
);
/** Whether the answer belongs to another text than the one that stands there. */
const isStale = $derived(
  typed.rule !== (own.rule ?? '') || typed.texts.some((text, txn) => text !== own.texts[txn]),
);
let wrong = $state.raw<(Trouble & { readonly of: Typed }) | null>(null);
const trouble = $derived(wrong?.of === typed ? wrong : null);
let notes = $state.raw<readonly string[]>([]);
/** What stood here before a change was taken, and what that change made of it. */
let change = $state.raw<{
  readonly from: Trial;
  readonly title: string;
  readonly made: Own;
} | null>(null);
const taken = $derived(change?.made === own ? change : null);
/** Whether the fields are open, where there is no room for both. */
let editing = $state(false);

async function show(next: Trial, still: Typed | null = null) {
  const words = troubleWith(next);
  if (words) {
    wrong = { words, txn: null, line: null, of: typed };
    return;
  }
  draft = still && { ...still, of: next.own! };
  await controller?.open(withCustomConfig(scenario, next));
  controller?.playToEnd('end');
}

let timer: ReturnType<typeof setTimeout>;
function type(what: Partial<Typed>) {
  draft = { ...typed, ...what, of: own };
  clearTimeout(timer);
  timer = setTimeout(answer, PAUSE_MS);
}

async function answer() {
  const asked = draft!;
  const found = await read(asked, trial);
  if (draft !== asked) return;
  if ('words' in found) {
    // Half a word is no mistake yet.
    timer = setTimeout(() => {
      wrong = { ...found, of: asked };
      controller?.goToFrame(0);
    }, 5 * PAUSE_MS);
  } else {
    notes = found.notes;
    // One text may have been for both consoles.
    await show(found.trial, { ...asked, texts: found.trial.own!.texts });
  }
}

/** Who pastes one transaction usually has two of them at once; or the text has both. */
function write(txn: number, text: string, isPasted: boolean) {
  const isWhole =
    isPasted && txn === 0 && isSql([text]) && text.length > (typed.texts[0]?.length ?? 0) / 2;
  type({ texts: isWhole ? [text, ''] : typed.texts.with(txn, text) });
}

/** A cure that has been taken is taken back by a second press. */
async function take({ title, config, before }: TakenCure) {
  const from = taken?.from ?? trial;
  if (taken?.title === title) return show(from);
  const { level, script, txns, start } = config;
  const { second: _, ...at } = from;
  if (level !== from.level) {
    change = { from, title, made: from.own! };
    return show({ ...at, level });
  }
  const texts = script ? textsOf(config, before) : txns.map((lines) => lines.join('\n'));
  const own: Own = { ...from.own!, texts, start, txns, ...(script && { script }) };
  change = { from, title, made: own };
  await show({ ...from, own });
}

const picked = $derived(controller?.selection.order ?? null);
const nearest = $derived(
  done ? whole.tiles.findIndex(({ order }) => order === whole.tally.nearest?.order) : -1,
);
const shown = $derived(whole.tiles[picked ?? nearest]);

/** What is to be mended: the transactions as they were before a change was taken. */
const mended = $derived(wholeOf(taken?.from ?? trial).tally);

/** Plays the order that is picked out, or the nearest wrong one, line by line. */
function watch() {
  controller?.act({ type: 'open', order: shown!.order });
  controller?.playToEnd('play');
}

const places = $derived(placesFor(whole.tiles));
</script>

{#if opened}<OrdersStage {frame} {frames} {scenario} {controller} />{:else}
<!-- As a picture says its height, which whoever frames it is told. -->
<div class="sheet yours" class:editing class:dense={places.isDense} style:height="340px">
  <div class="texts">
    {#each typed.texts as text, txn (txn)}
      <div class="console by-{txn}">
        <CodeEditor
          label="Console {txn + 1}"
          tokenPattern={WORDS}
          {text}
          previousText={taken?.from.own!.texts[txn]}
          activeLines={[]}
          errorLine={trouble?.txn === txn ? trouble.line : null}
          editable={controller !== undefined}
          oninput={(next, isPasted) => write(txn, next, isPasted)}
        />
      </div>
    {/each}
  </div>
  <div class="answer" class:stale={isStale}>
    <Stage label={scenario.engine.caption(frame.state, frame.events)} height={TILES_HIGH} overlay={controller && presses}>
      {#snippet picture()}
        {#each whole.tiles as tile, i (tile.order)}
          {@const { x, y, ...size } = places.placeOf(i)}
          <svg x="{x}%" {y} overflow="visible">
            <Tile tile={i < tried ? tile : null} number={tile.orders > 1 ? `×${tile.orders}` : ''} {...size} picked={i === (picked ?? nearest)} />
          </svg>
        {/each}
      {/snippet}
      {#snippet panel()}
        {#if controller}<YoursSettings {trial} {typed} {notes} {type} {show} />{/if}
      {/snippet}
    </Stage>
    <p class="which" class:idle={!trouble && picked === null}>
      {#if trouble}<span class="trouble" role="alert">{trouble.words}</span>
      {:else if shown}
        {tileWords(trial, shown)}
        {#if controller}<button type="button" class="play" onclick={watch}>Play it</button>{/if}
      {:else}Each tile is one order. Round marks are console 1, square ones console 2.{/if}
    </p>
    {#if !trouble}<Cures {done} isCalm={mended.wrong.state + mended.wrong.reads === 0} isReport={mended.wrong.state === 0} config={configOf(taken?.from ?? trial)} taken={taken?.title ?? null} take={controller && take} />{/if}
  </div>
  {#if controller}
    <div class="phone">
      <button type="button" class="button" onclick={() => (editing = !editing)}>
        {editing ? 'Show the answer' : 'Edit the two transactions'}
      </button>
      {#if shown && !editing}<button type="button" class="button" onclick={watch}>Play it</button>{/if}
    </div>
  {/if}
</div>

{/if}

{#snippet presses()}
  <div>
    {#each whole.tiles.slice(0, tried) as tile, i (tile.order)}
      {@const { x, y, width, height } = places.placeOf(i)}
      <button
        type="button"
        data-name="order-{tile.order}"
        aria-label={tileWords(trial, tile)}
        aria-pressed={i === picked}
        style="left: {x}%; top: {y}px; width: {width}%; height: {height}px"
        onclick={() => controller?.select('order', i === picked ? null : i)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
  .yours {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.9fr);
    gap: 0 28px;
    --code: 14px / 20px;
  }
  .texts {
    display: grid;
    grid-template-rows: repeat(2, minmax(0, 1fr));
    gap: 8px;
    min-height: 0;
  }
  .console {
    display: grid;
    min-height: 0;
    border-left: 5px solid var(--own);
    border-radius: 6px;
  }
  .by-0 {
    --own: var(--a);
  }
  .by-1 {
    --own: var(--b);
  }
  .answer {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .stale > :global(*:not(:has([role="alert"]))) {
    opacity: 0.35;
  }
  .dense :global(.press) {
    transform: scale(0.5);
  }
  .which {
    flex: none;
    margin: 2px 0 4px;
    min-height: 20px;
    font-size: 14px;
    line-height: 20px;
    color: var(--soft);
  }
  .trouble {
    font-weight: 600;
    color: var(--danger-ink);
  }
  .play {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font: inherit;
    font-weight: 700;
    text-decoration: underline;
    cursor: pointer;
  }
  .phone {
    display: none;
  }
  :global(.inviting) .phone {
    visibility: hidden;
  }
  @container (max-width: 699px) {
    .yours {
      grid-template-columns: minmax(0, 1fr);
      grid-template-rows: minmax(0, 1fr) 44px;
      gap: 6px;
    }
    .phone {
      display: flex;
      gap: 8px;
    }
    .phone :first-child {
      flex: 1;
    }
    .idle {
      display: none;
    }
    .yours :global(.press) {
      transform: scale(0.75);
    }
    :global(html[data-js]) .yours:not(.editing) .texts,
    .editing .answer {
      display: none;
    }
  }
</style>
