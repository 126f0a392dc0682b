<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import type { SyncAction, SyncFrame } from '../../engine/engine.ts';
import { CLIENT_IDS } from '../../engine/types.ts';
import { describePhones } from './describe-phones.ts';
import { getLayouts } from './layout.ts';
import MessageLane from './MessageLane.svelte';
import Phone from './Phone.svelte';
import PhonesLegend from './PhonesLegend.svelte';
import PictureButtons from './PictureButtons.svelte';
import Server from './Server.svelte';
import { listLanes } from './view.ts';

/** Two phones and their server. Both layouts are drawn, and a container query shows one. */
interface Props extends StageParts {
  /** Frames up to the one that is shown. */
  history: readonly SyncFrame[];
  act: ((action: SyncAction) => void) | undefined;
  /** Whether messages are moving by themselves, so that buttons for them would mislead. */
  isPlaying?: boolean | undefined;
}
const { history, act, isPlaying = false, ...parts }: Props = $props();

const sync = $derived(history.at(-1)!.state);
const event = $derived(history.at(-1)!.events[0]);
const layouts = $derived(getLayouts(sync.config));
const lanes = $derived(listLanes(history));
const hasButtons = $derived(act !== undefined && !isPlaying);

describePicture(() => describePhones(sync, lanes));
</script>

<div class="phones" style:--narrow-height="{layouts[1].height}px">
  <Stage height={layouts[0].height} panelWidth={270} {...parts}>
    {#snippet picture()}
      {#each layouts as layout (layout.name)}
        <g class={layout.name}>
          <Server {sync} {event} {layout} />
          {#each CLIENT_IDS as id (id)}<Phone {sync} {event} {id} {layout} {hasButtons} />{/each}
          {#each lanes as lane, i (i)}<MessageLane {lane} {layout} {hasButtons} />{/each}
        </g>
      {/each}
    {/snippet}
    {#snippet overlay()}
      {#if act}
        {#each layouts as layout (layout.name)}<PictureButtons
            {sync}
            {lanes}
            {layout}
            {act}
          />{/each}
      {/if}
    {/snippet}
  </Stage>
  <PhonesLegend {sync} />
</div>

<style>
.phones :global {
  text.name {
    font-size: 14px;
    font-weight: 700;
  }
  text.title {
    font-size: 13px;
    font-weight: 700;
  }
  text:is(.detail, .note) {
    font-size: 12px;
  }
  text.note {
    fill: var(--soft);
  }
  text.centred {
    text-anchor: middle;
  }
  g.confirmed rect {
    fill: var(--blue);
    stroke: var(--blue-side);
  }
  g.confirmed text {
    fill: var(--on-value);
  }
  g.pending rect {
    fill: color-mix(in oklab, var(--blue) 30%, var(--card));
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 4 2;
  }
  g.lost rect {
    fill: var(--card);
    stroke: var(--danger);
    stroke-width: 2;
  }
  g.lost text {
    fill: var(--danger-ink);
  }
}
@container (width >= 620px) {
  .phones :global(.narrow) {
    display: none;
  }
}
@container (width < 620px) {
  .phones :global(.wide) {
    display: none;
  }
  /* The wider sheet makes each seat a touch target of 44 px on a phone. */
  .phones > :global(.sheet) {
    --picture-height: var(--narrow-height);
    margin-inline: -8px;
  }
  /* A view covers everything right of the stage. */
  :global([data-viewing]) .phones > :global(.sheet) {
    margin-right: 2px;
  }
}
</style>
