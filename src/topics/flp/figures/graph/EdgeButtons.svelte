<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { FlpAction } from '../../engine/run/types.ts';
import { getValencyStyle } from '../valency-style.ts';
import type { NextEdge } from './graph-view.ts';

/** Names of the edges that leave the current configuration. A press takes the event. */
interface Props {
  edges: readonly NextEdge[];
  act: ((action: FlpAction) => void) | undefined;
}
const { edges, act }: Props = $props();

const MIN_SLOTS = 6;
const NO_EDGE: Partial<NextEdge> = {};
</script>

<div>
  <!-- Buttons are reused, since the exit of a removed one would cost a step two more layouts. -->
  {#each { length: Math.max(MIN_SLOTS, edges.length) }, slot (slot)}
    {const {
      id,
      name,
      shortName,
      valency = null,
      action,
      wide,
      narrow,
    } = $derived(edges[slot] ?? NO_EDGE)}
    <button
      type="button"
      data-wide={wide ? '' : undefined}
      data-narrow={narrow ? '' : undefined}
      style={getValencyStyle(valency)}
      style:--wide={wide && `${toPercent(wide.y)} auto auto ${toPercent(wide.x)}`}
      style:--narrow={narrow && `${toPercent(narrow.y)} auto auto ${toPercent(narrow.x)}`}
      data-shared-id={id && `edge ${id}`}
      aria-label="Follow the edge {name}"
      disabled={!act || !action}
      onclick={() => act?.(action!)}
    >
      <span class="name">{name}</span>
      <span class="short">{shortName}</span>
    </button>
  {/each}
</div>

<style>
button {
  inset: var(--wide);
  display: none;
  align-items: center;
  justify-content: center;
  width: 24px;
  height: 24px;
  margin: -12px;
}
[data-wide] {
  display: flex;
}
/* The label stays where the figure hides its buttons, as on a slide. */
span {
  visibility: visible;
  padding: 0 3px;
  border: 1.5px solid var(--line);
  border-radius: 4px;
  background: var(--card);
  color: var(--ink);
  font-size: 12px;
  font-weight: 700;
  line-height: 1.3;
  white-space: nowrap;
}
button:hover:enabled span {
  background: var(--active-wash);
}
.short {
  display: none;
}
@container (max-width: 659px) {
  .name {
    display: none;
  }
  .short {
    display: inline;
  }
  button {
    inset: var(--narrow);
  }
  [data-wide] {
    display: none;
  }
  [data-narrow] {
    display: flex;
  }
}
</style>
