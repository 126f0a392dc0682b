<script lang="ts">
import { withCustomConfig } from '../../../lab/engine.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import PasteField from '../../../reading/PasteField.svelte';
import type { Answer } from '../../../reading/reading.ts';
import { withDevice, withSide } from '../engine/own/line.ts';
import { PLACES, placeOf } from '../engine/own/places.ts';
import type { PairConfig, SideId } from '../engine/pair.ts';
import type { PlayFrame } from '../told.ts';
import { yoursScenarios } from '../yours-scenarios.ts';
import AskBrowser from './AskBrowser.svelte';

/** The quick ways to a line of devices: by the place where a machine is, or by what a test says. */
const { frame, open, controller }: FigureControlsProps = $props();
const { config } = $derived((frame as PlayFrame).state);
const SIDES = ['a', 'b'] as const;
const GROUPS = [...new Set(PLACES.map(({ group }) => group))];

let paste: PasteField;
/** Pairs that were made from a text; the reader's own stands aside meanwhile. */
const made = new WeakSet<PairConfig>();
let own: PairConfig | null = null;

async function show(pair: PairConfig) {
  await open(withCustomConfig(yoursScenarios[0]!, pair));
  controller?.playToEnd('end');
}

/** Each in a network of its own. */
const apart = (pair: PairConfig) =>
  pair.carriers.shared?.own ? withDevice(pair, 'carrier', null) : pair;

function move(side: SideId, id: string) {
  const { put } = PLACES.find((place) => place.id === id)!;
  const pair = put(apart(config), side);
  if (own && side === 'b' && made.has(config)) {
    own = put(apart(own), side);
    made.add(pair);
  }
  show(pair);
}

/** A text's network stands in front of A, and two of them in front of both. */
function onanswer(answer: Answer | null) {
  if (!own || !made.has(config)) own = config;
  const read = answer?.visualization?.config as PairConfig | undefined;
  const isWhole = answer?.facts.machines !== undefined;
  const pair = read && !isWhole ? withSide(apart(own), read, 'a') : (read ?? own);
  if (read) made.add(pair);
  if (pair !== config) show(pair);
}
</script>

<div class="figure-controls" role="group" aria-label="Who is where">
  {#each SIDES as side (side)}
    {@const place = placeOf(config, side)}
    <label>
      {side.toUpperCase()} is
      <select value={place?.id ?? ''} onchange={(event) => move(side, event.currentTarget.value)}>
        {#if !place}<option value="" disabled>where the picture shows it</option>{/if}
        {#each GROUPS as group (group)}
          <optgroup label={group}>
            {#each PLACES.filter((place) => place.group === group) as { id, words } (id)}<option value={id}>{words}</option>{/each}
          </optgroup>
        {/each}
      </select>
    </label>
  {/each}
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../reading.ts')).reading}
    label="What a test of the connection printed"
    placeholder="* MappingVariesByDestIP: true"
    hint="tailscale netcheck or status, stunclient, a browser’s candidates, a console’s NAT type."
    {onanswer}
  />
  <AskBrowser told={(candidates) => paste.setText(candidates)} />
</div>

<style>
  select {
    max-width: 260px;
  }
  @container (max-width: 559px) {
    .figure-controls {
      padding-block: 2px;
      gap: 6px 12px;
    }
    .figure-controls :global(.hint) {
      display: none;
    }
    label {
      flex: 1 1 40%;
      min-width: 0;
    }
    select {
      min-width: 0;
      flex: 1;
    }
  }
</style>
