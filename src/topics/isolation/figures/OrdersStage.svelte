<script lang="ts">
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { SYSTEMS, systemOf } from '../engine/systems/levels.ts';
import {
  type Trial,
  type TrialState,
  type Tile as Tried,
  tileWords,
  wholeOf,
} from '../engine/trial/engine.ts';
import { stillPossible } from '../engine/trial/opened.ts';
import { storyOf } from '../engine/trial/stories.ts';
import { asIf } from '../engine/words.ts';
import Console from './Console.svelte';
import Consoles from './Consoles.svelte';
import { consolesView } from './consoles-view.ts';
import Enter from './Enter.svelte';
import { consolePlaces, type Width } from './places.ts';
import Tile from './Tile.svelte';
import { tilePlaces } from './tile-places.ts';
import Widths from './Widths.svelte';

/** Two consoles, and a tile for each order in which their lines can be sent. */
const { frame, frames, scenario, controller }: StageProps = $props();
const { trial, tried, opened } = $derived(frame.state as TrialState);
const whole = $derived(wholeOf(trial));
const story = $derived(storyOf(trial));
const picked = $derived(controller?.selection.order ?? null);
/** The order whose end the consoles show: the one picked out, or the last that was tried. */
const shown = $derived(whole.tiles[picked ?? tried - 1]);
const done = $derived(tried === whole.tiles.length);
const system = $derived(systemOf(trial.system)!);
const lines = $derived(story.lines.map(({ length }) => length));

const HEIGHT = 322;
/** Where the consoles begin, below the tiles that have stepped back. */
const TOP = { wide: 52, narrow: 21 };

const tilesOf = (width: Width) =>
  tilePlaces(whole.tiles.length, width, consolePlaces(lines, width, 0, 300), opened !== null);

/** The frames since an order was opened, each with what its press of Enter has done. */
const view = $derived.by(() => {
  if (!opened) return null;
  const played = frames.slice(frame.index + 1 - opened.state.sent.length, frame.index + 1);
  return consolesView(
    opened.state,
    played.map(({ events: [event] }) => event.events),
  );
});
/** Which order of whole transactions a tile equals. */
function explained({ verdict }: Tried): string {
  if (typeof verdict === 'string') return 'No order of whole transactions explains it.';
  const order = [...verdict[0]!].map((digit) => story.names[Number(digit) - 1]!);
  return order.length > 1 ? asIf(order) : '';
}

const { nearest } = $derived(whole.tally);
const possible = $derived(opened && stillPossible(whole, opened));
const next = $derived(
  lines.map((_, txn) => {
    const press = { type: 'press', txn } as const;
    const { engine } = scenario;
    return engine.refusalReason(frame.state, press) ? null : engine.describe(frame.state, press);
  }),
);

/** Another order takes the place of the one that is open. */
function open(order: string) {
  const wanted = { type: 'open', order } as const;
  const isOpen = (controller?.lastAction as { type?: string } | undefined)?.type === 'open';
  if (opened && isOpen) controller?.replaceLastAction?.(wanted);
  else controller?.act(wanted);
}
/** Back to the last frame that has all tiles. */
const close = () =>
  controller?.goToFrame(frames.slice(0, frame.index).findLastIndex(({ state }) => !state.opened));

/** The same orders elsewhere: only tiles whose end differs change. */
function at({ system: id, level, again = false }: Partial<Omit<Trial, 'id'>>) {
  const { levels } = systemOf(id ?? trial.system)!;
  const known = levels.find((each) => each.id === (level ?? trial.level)) ?? levels[0]!;
  controller?.act({ type: 'at', system: id ?? trial.system, level: known.id, again });
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT} overlay={controller && presses}>
  {#snippet picture()}
    <Widths>
      {#snippet children(width)}
        {#if view}
          <Consoles {view} {width} top={TOP[width]} height={HEIGHT - TOP[width]} free={controller && next.map(Boolean)} />
        {:else}
          {#each consolePlaces(lines, width, 0, 300) as place, txn (txn)}
            <Console
              {width}
              {place}
              {txn}
              name={story.names[txn]!}
              status={(shown && story.standing?.(shown.left, txn)) ?? ''}
              lines={story.lines[txn]!.map((text) => ({ text, answer: '', as: 'plain' }))}
            />
          {/each}
        {/if}
        {#each tilesOf(width) as { x, y, ...size }, i (whole.tiles[i]!.order)}
          {@const tile = whole.tiles[i]!}
          {@const isOpened = tile.order === opened?.order}
          <SharedElement name="{width} tile {tile.order}" x="{x}%" y={isOpened ? y - 5 : y}>
            <Tile
              tile={i < tried ? tile : null}
              number={opened ? null : story.number(tile.left)}
              {...size}
              picked={isOpened || i === picked}
              possible={possible?.includes(tile) ?? true}
            />
          </SharedElement>
        {/each}
      {/snippet}
    </Widths>
  {/snippet}
  {#snippet panel()}
    {#if controller && done}
      <div class="where">
        {#if opened}<button type="button" class="back" onclick={close}>All orders</button>
        {:else if nearest}<button type="button" class="button main" onclick={() => open(nearest.order)}>Watch one go wrong</button>{/if}
        <select aria-label="Database" value={trial.system} onchange={(e) => at({ system: e.currentTarget.value as Trial['system'] })}>
          {#each SYSTEMS as { id, title } (id)}<option value={id}>{title}</option>{/each}
        </select>
        <div class="levels" role="group" aria-label="Isolation level">
          {#each system.levels as { id, title } (id)}
            <button type="button" aria-pressed={id === trial.level} onclick={() => at({ level: id })}>{title}</button>
          {/each}
        </div>
        {#if whole.tally.aborts > 0 && !trial.again && !opened}
          <button type="button" class="button main" onclick={() => at({ again: true })}>Start them again</button>
        {/if}
      </div>
    {/if}
    {#if opened}<p>Press a console to send its next line. Tiles that stay bright are the orders that can still come of it.</p>
    {:else if picked !== null && shown}<p><strong>{shown.order}</strong> {tileWords(trial, shown)} {explained(shown)}</p>
    {:else if tried > 0}<p>Each tile is one order, from left to right: a mark for each press of Enter, {story.names[0]}’s on top. A cross is an error, and a pale mark had to wait.</p>{/if}
  {/snippet}
</Stage>

{#snippet presses()}
  {#if opened}<nav><button type="button" class="button" onclick={close}>All orders</button></nav>{/if}
  <Widths html>
    {#snippet children(width)}
      {#if opened}
        <Enter {lines} {width} top={TOP[width]} height={HEIGHT - TOP[width]} {next} press={(txn) => controller?.act({ type: 'press', txn })} />
      {/if}
      {#if !opened || width === 'wide'}
        {#each tilesOf(width).slice(0, tried) as { x, y, width: across, height }, i (whole.tiles[i]!.order)}
          {@const tile = whole.tiles[i]!}
          <button
            type="button"
            data-name="order-{tile.order}"
            aria-label={tileWords(trial, tile)}
            aria-pressed={tile.order === opened?.order}
            style="left: {x}%; top: {y}px; width: {across}%; height: {height}px"
            onpointerenter={() => controller?.select('order', i)}
            onpointerleave={() => controller?.select('order', null)}
            onfocus={() => controller?.select('order', i)}
            onclick={() => open(tile.order)}
          ></button>
        {/each}
      {/if}
    {/snippet}
  </Widths>
{/snippet}

<style>
  /* On a phone the panel is too far down; beside the number of the frame there is room. */
  nav {
    display: none;
    position: absolute;
    right: 0;
    top: calc(100% - 2px);
    z-index: 1;
  }
  nav .button {
    min-height: 34px;
  }
  @container (max-width: 523px) {
    nav {
      display: block;
    }
  }
  @container (max-width: 559px) {
    .back {
      display: none;
    }
  }
  .where,
  .levels {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    align-items: center;
  }
  .where {
    margin-bottom: 10px;
  }
  .levels button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--paper);
  }
</style>
