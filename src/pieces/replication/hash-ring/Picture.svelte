<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawModulo } from './draw-modulo.ts';
import type { ringEngine } from './engine.ts';
import RingControls from './RingControls.svelte';
import RingDrawing from './RingDrawing.svelte';
import RingPanel from './RingPanel.svelte';
import { assignByModulo, assignByRing, KEY_LABELS, SERVER_NAMES } from './ring.ts';
import { drawGuide, summarize } from './ring-layout.ts';
import { getRing, listServers } from './state.ts';

/** The same keys on a hash ring and under modulo hashing. */
const stage = getStage<typeof ringEngine>();
const { frame, controller } = $derived(stage);
let handles = $derived(frame.state.handles);
const shown = $derived({ ...frame.state, handles });
const isGame = $derived(handles.length > 0);

const getIndex = interpolate(() => frame.index);
const progress = $derived(Math.max(0, Math.min(1, getIndex() - frame.index + 1)));

const describeKeys = (owners: readonly number[]): string[] =>
  listServers(shown).map((server) => {
    const keys = KEY_LABELS.filter((_, key) => owners[key] === server);
    return `${SERVER_NAMES[server]}: ${keys.join(', ') || 'none'}`;
  });

describePicture(() => ({
  'Hash ring': summarize(shown).join(' '),
  Points:
    shown.pointCount === 1 &&
    getRing(shown).map(
      ({ server, position }) => `${SERVER_NAMES[server]} at ${Math.floor(position)}`,
    ),
  'Keys on the ring': describeKeys(assignByRing(getRing(shown))),
  'Keys under modulo': shown.hasModulo && describeKeys(assignByModulo(shown.servers)),
}));
</script>

{#snippet ringPanel()}<RingPanel />{/snippet}

<SketchStage
  draw={(canvas) => !isGame && (shown.hasModulo ? drawModulo(canvas, shown) : drawGuide(canvas))}
  narrowHeight={isGame ? 376 : 440}
  height={376}
  panel={isGame ? undefined : ringPanel}
  keys={[
    { paint: 'plain', meaning: 'a key’s hash' },
    !isGame && { paint: 'active', meaning: 'changes server' },
  ]}
>
  {#snippet backdrop({ layout })}
    <text class="heading" y="20">Hash ring</text>
    <RingDrawing {shown} {layout} {progress} />
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <RingControls layout="wide" bind:handles />
      <RingControls layout="narrow" bind:handles />
    {/if}
  {/snippet}
</SketchStage>
