<script lang="ts">
import { cubicOut } from 'svelte/easing';
import { Tween } from 'svelte/motion';
import { describePicture } from '#drawing/description.svelte.ts';
import FittedStage from '#drawing/FittedStage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { isMotionOff } from '#player/motion/preference.ts';
import { getStage } from '#player/stage-context.ts';
import { isFinished, type networksEngine } from '../../engine/networks/engine.ts';
import { isEndless } from '../../engine/networks/network.ts';
import Bookings from './Bookings.svelte';
import DelaySlider from './DelaySlider.svelte';
import Delays from './Delays.svelte';
import { describeNetworks } from './describe.ts';
import { LAST_ROW, LAYOUTS } from './layout.ts';

const stage = getStage<typeof networksEngine>();
const { controller } = $derived(stage);
const networks = $derived(stage.frame.state);
const { bookings, round } = $derived(networks);
const { diagonalMs } = $derived(networks.config);
const isOver = $derived(isFinished(networks));

/** A seat that is unsold in the last frame stays so forever, and sinks to the bottom. */
const getUnsoldRow = interpolate(() => (isOver ? LAST_ROW : Math.min(LAST_ROW, round + 1)));

/** The player does not animate a change of setting, so the seats move by themselves. */
const saleRows = Tween.of(
  () => bookings.map(({ sale }) => Math.min(LAST_ROW, sale?.round ?? LAST_ROW)),
  { duration: () => (isMotionOff() ? 0 : 220), easing: cubicOut },
);

function setDelay(ms: number): void {
  controller?.configure?.({ diagonalMs: ms }, { keepsBranch: true });
  if (!isOver) controller?.playToEnd('end');
}

describePicture(() => describeNetworks(networks));
</script>

<FittedStage
  sizes={{ wide: LAYOUTS.wide.size, narrow: LAYOUTS.narrow.size }}
  captionTone={isOver && isEndless(diagonalMs) ? 'bad' : undefined}
  controls={controller && controls}
>
  {#snippet drawing(name)}
    {const layout = $derived(LAYOUTS[name])}
    <Delays {layout} {diagonalMs} />
    <Bookings {layout} {networks} saleRows={saleRows.current} unsoldRow={getUnsoldRow()} />
  {/snippet}
</FittedStage>

{#snippet controls()}<DelaySlider {diagonalMs} onchange={setDelay} />{/snippet}
