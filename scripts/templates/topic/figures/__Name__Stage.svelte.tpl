<script lang="ts">
import Block from '#drawing/Block.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import Sparkline from '#drawing/Sparkline.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { engine } from '../engine/engine.ts';

const stage = getStage<typeof engine>();
const { frame, frames } = $derived(stage);
const { state, events } = $derived(frame);
const { capacity, items } = $derived(state.config);
const touched = $derived(events[0]?.kind === 'put' ? events[0].item : null);
const waiting = $derived(frames.slice(0, frame.index + 1).map((f) => f.state.waiting.length));
/** The lane, in per cent of the width; the oldest item stands next to the consumer. */
const LANE = { from: 24, to: 76 };
const slot = $derived((LANE.to - LANE.from) / capacity);
const left = (i: number) => `${LANE.to - (i + 1) * slot + 0.3}%`;

describePicture(() => ({
  'Items taken': `${state.taken} of ${items}`,
  'Queue, oldest first': state.waiting.map((item) => `item ${item}`),
}));
</script>

<Stage height={150}>
  {#snippet picture()}
    {#each { length: capacity }, i}
      <rect class="well" x={left(i)} y="40" width="{slot - 0.6}%" height="48" rx="2" />
    {/each}
    <svg x="12%" y="64" overflow="visible">
      <Machine width={52} gaze={[1, 0]} />
      <text class="strong" y="76" text-anchor="middle">producer</text>
    </svg>
    <svg x="88%" y="64" overflow="visible">
      <Machine width={52} gaze={[-1, 0]} />
      <text class="strong" y="76" text-anchor="middle">consumer</text>
    </svg>
    {#each state.waiting as item, i (item)}
      <Block
        name="item-{item}"
        x={left(i)}
        y={40}
        width="{slot - 0.6}%"
        height={45}
        tone={item === touched ? 'active' : 'calm'}
      />
    {/each}
    <text class="label" x="50%" y="112" text-anchor="middle">
      {state.taken} of {items} items taken
    </text>
  {/snippet}
  {#snippet panel()}
    <Sparkline label="waiting" value="{state.waiting.length} of {capacity}" points={waiting} />
  {/snippet}
</Stage>
