<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { describeSerialOrder } from '../engine/captions.ts';
import {
  describeTile,
  type Exploration,
  type explorationEngine,
  exploreAll,
  type Tile as TileOutcome,
} from '../engine/exploration/engine.ts';
import { listReachableTiles } from '../engine/exploration/replay.ts';
import { getWording } from '../engine/exploration/wording.ts';
import { findSystem, SYSTEMS } from '../engine/systems/levels.ts';
import Console from './Console.svelte';
import Consoles from './Consoles.svelte';
import ConsolesLegend from './ConsolesLegend.svelte';
import { createConsolesView } from './consoles-view.ts';
import Layouts from './Layouts.svelte';
import { type Layout, layOutConsoles } from './layout.ts';
import SendButtons from './SendButtons.svelte';
import Tile from './Tile.svelte';
import TilesLegend from './TilesLegend.svelte';
import { layOutTiles } from './tile-layout.ts';

/** Stage with the consoles and one tile per interleaving. */
interface Props extends StageProps<typeof explorationEngine> {
  /** Whether the database and the level are chosen above the picture instead of in the settings. */
  hasLevelBar?: boolean;
}
const { frame, frames, scenario, controller, hasLevelBar = false }: Props = $props();
const { exploration, revealedCount, replay } = $derived(frame.state);
const result = $derived(exploreAll(exploration));
const wording = $derived(getWording(exploration));
const selectedIndex = $derived(controller?.selection.order ?? null);
const isComplete = $derived(revealedCount === result.tiles.length);
const { nearest } = $derived(result.tally);
/**
 * Tile whose outcome the consoles display: the selected one, an anomalous one beside the summary,
 * or the last revealed.
 */
const focusedTile = $derived(
  (selectedIndex === null &&
    isComplete &&
    result.tiles.find(({ order }) => order === nearest?.order)) ||
    result.tiles[selectedIndex ?? revealedCount - 1],
);
const system = $derived(findSystem(exploration.system)!);
const lineCounts = $derived(wording.lines.map(({ length }) => length));

const HEIGHT = 322;
/** Y coordinate of the consoles during a replay, below the row of small tiles, in CSS pixels. */
const TOP = { wide: 52, narrow: 21 };

const getTileBoxes = (layout: Layout) =>
  layOutTiles(
    result.tiles.length,
    layout,
    layOutConsoles(lineCounts, layout, 0, 300),
    replay !== null,
  );

/** View of the replay, built from the events of the frames since it started. */
const view = $derived.by(() => {
  if (!replay) return null;
  const replayFrames = frames.slice(
    frame.index + 1 - replay.state.sendOrder.length,
    frame.index + 1,
  );
  return createConsolesView(
    replay.state,
    replayFrames.map(({ events: [event] }) => (event?.kind === 'pressed' ? event.events : [])),
  );
});
/** Describes the serial order that a tile is equivalent to, if any. */
function describeSerialEquivalent({ verdict }: TileOutcome): string {
  if (typeof verdict === 'string') return 'No order of whole transactions explains it.';
  const order = [...verdict[0]!].map((digit) => wording.names[Number(digit) - 1]!);
  return order.length > 1 ? describeSerialOrder(order) : '';
}

const reachableTiles = $derived(replay && listReachableTiles(result, replay));
const sendLabels = $derived(
  lineCounts.map((_, txn) => {
    const press = { type: 'press', txn } as const;
    const { engine } = scenario;
    return engine.refusalReason(frame.state, press) ? null : engine.describe(frame.state, press);
  }),
);

/** Starts a replay, replacing one that has just been started. */
function open(order: string) {
  const action = { type: 'open', order } as const;
  const isOpen = controller?.lastAction?.type === 'open';
  if (replay && isOpen) controller?.replaceLastAction?.(action);
  else controller?.act(action);
}
/** Returns to the last frame without a replay. */
const close = () =>
  controller?.goToFrame(frames.slice(0, frame.index).findLastIndex(({ state }) => !state.replay));

/** Reruns the interleavings with other settings. Only tiles with a different outcome change. */
function changeSettings({ system: id, level, again = false }: Partial<Omit<Exploration, 'id'>>) {
  const { levels } = findSystem(id ?? exploration.system)!;
  const supportedLevel =
    levels.find((each) => each.id === (level ?? exploration.level)) ?? levels[0]!;
  controller?.act({
    type: 'at',
    system: id ?? exploration.system,
    level: supportedLevel.id,
    again,
  });
}
</script>

{#snippet levelControls()}
  <select
    class:button={hasLevelBar}
    aria-label="Database"
    value={exploration.system}
    disabled={!controller}
    onchange={(e) => changeSettings({ system: e.currentTarget.value as Exploration['system'] })}
  >
    {#each SYSTEMS as { id, title } (id)}<option value={id}>{title}</option>{/each}
  </select>
  <div class="levels" role="group" aria-label="Isolation level">
    {#each system.levels as { id, title } (id)}
      <button
        type="button"
        class="toggle"
        class:button={hasLevelBar}
        aria-pressed={id === exploration.level}
        disabled={!controller}
        onclick={() => changeSettings({ level: id })}
      >
        {title}
      </button>
    {/each}
  </div>
{/snippet}

{#if hasLevelBar}
  <div class="level-bar" data-kept>{@render levelControls()}</div>
  <p class="level-name">
    {system.title}: <b>{system.levels.find(({ id }) => id === exploration.level)?.title}</b>
  </p>
{/if}
<Stage
  height={HEIGHT}
  overlay={controller && buttons}
  panel={controller && panel}
  panelPlace="below"
  settings={controller && !hasLevelBar ? settings : undefined}
  action={controller && replay ? back : undefined}
>
  {#snippet picture()}
    <Layouts>
      {#snippet children(layout)}
        {#if view}
          <Consoles
            {view}
            {layout}
            top={TOP[layout]}
            height={HEIGHT - TOP[layout]}
            canSend={controller && sendLabels.map(Boolean)}
          />
        {:else}
          {#each layOutConsoles(lineCounts, layout, 0, 300) as box, txn (txn)}
            <Console
              {layout}
              {box}
              {txn}
              name={wording.names[txn]!}
              status={(focusedTile && wording.describeStatus?.(focusedTile.left, txn)) ?? ''}
              lines={wording.lines[txn]!.map((text) => ({ text, result: '', phase: 'plain' }))}
            />
          {/each}
        {/if}
        {#each getTileBoxes(layout) as { x, y, ...size }, i (result.tiles[i]!.order)}
          {@const tile = result.tiles[i]!}
          {@const isOpened = tile.order === replay?.order}
          <SharedElement name="{layout} tile {tile.order}" x="{x}%" y={isOpened ? y - 5 : y}>
            <Tile
              tile={i < revealedCount ? tile : null}
              label={replay ? null : wording.formatTileLabel(tile.left)}
              {...size}
              isSelected={isOpened || i === selectedIndex}
              isReachable={reachableTiles?.includes(tile) ?? true}
            />
          </SharedElement>
        {/each}
      {/snippet}
    </Layouts>
  {/snippet}
  {#snippet legend()}
    {#if replay}
      <ConsolesLegend canSend={controller !== undefined} />
    {:else}
      <TilesLegend names={wording.names} numberMeaning={wording.tileLegend} />
    {/if}
  {/snippet}
</Stage>

{#snippet panel()}
  <div class="row by-hand">
    <p>
      {#if replay}
        Tiles that stay bright are the orders that can still come of it.
      {:else if selectedIndex !== null && focusedTile}
        <strong>{focusedTile.order}</strong>
        {describeTile(exploration, focusedTile)}
        {describeSerialEquivalent(focusedTile)}
      {:else}
        Each tile is one order, with a mark for each line from left to right. Press a tile to play
        it.
      {/if}
    </p>
    <button
      type="button"
      disabled={!isComplete || !nearest || replay !== null}
      onclick={() => open(nearest!.order)}
    >
      Watch one go wrong
    </button>
    {#if isComplete && result.tally.aborts > 0 && !exploration.again && !replay}
      <button type="button" onclick={() => changeSettings({ again: true })}>
        Start them again
      </button>
    {/if}
  </div>
{/snippet}

{#snippet settings()}<div class="row">{@render levelControls()}</div>{/snippet}

{#snippet back()}<button type="button" class="button main" onclick={close}>
    All orders
  </button>{/snippet}

{#snippet buttons()}
  <Layouts html>
    {#snippet children(layout)}
      {#if replay}
        <SendButtons
          {lineCounts}
          {layout}
          top={TOP[layout]}
          height={HEIGHT - TOP[layout]}
          {sendLabels}
          onSend={(txn) => controller?.act({ type: 'press', txn })}
        />
      {/if}
      {#if !replay || layout === 'wide'}
        {#each getTileBoxes(layout).slice(0, revealedCount) as { x, y, width: tileWidth, height }, i (result.tiles[i]!.order)}
          {@const tile = result.tiles[i]!}
          <button
            type="button"
            data-name="order-{tile.order}"
            aria-label={describeTile(exploration, tile)}
            aria-pressed={tile.order === replay?.order}
            style="left: {x}%; top: {y}px; width: {tileWidth}%; height: {height}px"
            onpointerenter={() => controller?.select('order', i)}
            onpointerleave={() => controller?.select('order', null)}
            onfocus={() => controller?.select('order', i)}
            onclick={() => open(tile.order)}
          ></button>
        {/each}
      {/if}
    {/snippet}
  </Layouts>
{/snippet}

<style>
.row,
.levels {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 8px;
  align-items: center;
}
.row p {
  flex: 1 1 320px;
  margin: 0;
}
.level-bar {
  display: flex;
  gap: 4px 16px;
  align-items: center;
  margin-bottom: 8px;
}
.level-bar .levels {
  flex: 1;
  flex-wrap: nowrap;
}
:global(html:is(:not([data-js]), [data-controls='none'])) .level-bar {
  visibility: hidden;
}
/* A slide names the level instead of offering the buttons. */
.level-name,
:global([data-min-font]) .level-bar {
  display: none;
}
:global([data-min-font]) .level-name {
  display: block;
  margin: 0 0 4px;
}
@media print {
  .level-bar {
    display: none;
  }
}
.level-bar .button {
  height: 36px;
  min-height: 0;
  padding: 0 12px;
  font-size: 15px;
  line-height: 1.05;
}
@container (max-width: 759px) {
  .level-bar {
    flex-wrap: wrap;
  }
  .level-bar .levels {
    flex-basis: 300px;
    gap: 4px;
  }
  .level-bar button.button {
    flex: 1;
    padding: 0 3px;
    font-size: 13px;
    white-space: normal;
  }
}
</style>
