<script lang="ts">
import { tick } from 'svelte';
import { withCustomConfig } from '../../../lab/engine.ts';
import type { StageProps } from '../../../player/stage.ts';
import {
  deviceIn,
  type Gap,
  gapsFor,
  PIECES,
  type Piece,
  put,
  type Slot,
  without,
} from '../engine/own/line.ts';
import { settingsOf } from '../engine/own/settings.ts';
import type { PairConfig } from '../engine/pair.ts';
import type { PlayFrame } from '../told.ts';
import NetworkStage from './NetworkStage.svelte';
import type { Scene } from './network/scene.ts';
import Bench from './own/Bench.svelte';
import Settings from './own/Settings.svelte';
import Tray from './own/Tray.svelte';

/** The network, with a line of devices that a reader puts together. */
const props: StageProps = $props();
const { config } = $derived((props.frame as PlayFrame).state);
let picked = $state.raw<Slot | null>(null);
const chosen = $derived(picked && deviceIn(config, picked) ? picked : null);
let held = $state.raw<Piece | null>(null);
const gaps = $derived(held ? gapsFor(config, held) : []);
let line = $state<HTMLElement>();

/** The engine plays it to its end at once, and the caption says what came of it. */
async function change(config: PairConfig) {
  held = null;
  await props.controller?.open(withCustomConfig(props.scenario, config));
  props.controller?.playToEnd('end');
}

async function fill(gap: Gap) {
  picked = gap.slot;
  await change(put(config, held!, gap));
  focus(`[data-device="${gap.slot}"]`);
}

async function hold(piece: Piece | null, byKey: boolean) {
  held = piece;
  if (!piece) return;
  await tick();
  if (byKey) focus('[data-gap]');
  line?.parentElement?.scrollIntoView({ block: 'nearest' });
}
const focus = (what: string) =>
  line?.querySelector<HTMLElement>(what)?.focus({ preventScroll: true });

/** At the nearest plus, if it is let go of over the picture. */
function drop(x: number, y: number) {
  const { top, bottom } = line!.parentElement!.getBoundingClientRect();
  const away = (gap: Gap) => {
    const { left, width } = line!
      .querySelector(`[data-gap="${gap.slot} ${gap.pushes}"]`)!
      .getBoundingClientRect();
    return Math.abs(left + width / 2 - x);
  };
  const [nearest] = gaps.toSorted((one, other) => away(one) - away(other));
  if (nearest && y > top && y < bottom) fill(nearest);
  else held = null;
}

function play() {
  props.controller?.goToFrame(0);
  props.controller?.playToEnd('through');
}
</script>

<NetworkStage {...props} {chosen} {bench} {tools} />

{#snippet bench(scene: Scene)}
  <div bind:this={line}>
    <Bench {scene} {chosen} {gaps} choose={(slot) => (picked = slot)} {fill} />
  </div>
{/snippet}

{#snippet tools()}
  {#if chosen}
    <Settings
      name={deviceIn(config, chosen)!.name ?? 'router'}
      settings={settingsOf(config, chosen)}
      {change}
      remove={() => change(without(config, chosen))}
    />
  {/if}
  <Tray pieces={PIECES.map((piece) => ({ piece, fits: gapsFor(config, piece).length > 0 }))} {held} {hold} {drop} />
  <button type="button" class="button" onclick={play}>Play it</button>
{/snippet}

<style>
  .button {
    margin: 0 10px 14px 0;
  }
</style>
