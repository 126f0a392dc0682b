<script lang="ts">
import Machine from '../Machine.svelte';
import { PAINTS } from '../paints.ts';
import { MACHINE } from './layouts.ts';
import type { Mark, Sign } from './shapes.ts';
import { getStroke } from './stroke.ts';

/** Drawing of a fixed size, centred at the origin. */
const { mark }: { mark: Mark } = $props();

const SIGNS: Readonly<Record<Sign, string>> = {
  equal: 'M-4-2h8M-4 2h8',
  unequal: 'M-4-2h8M-4 2h8M2-5-2 5',
  cross: 'M-3-3 3 3M3-3-3 3',
  lock: 'M-3-.5h6v4h-6zM-2-.5v-2a2 2 0 0 1 4 0v2',
};
const colours = $derived(PAINTS[mark.paint ?? 'plain']);
</script>

{#if mark.kind === 'machine'}
  {const { name, width = MACHINE.width, isSilent = false } = $derived(mark)}
  <g style:--tile={colours.line}>
    <Machine
      {width}
      height={(width * MACHINE.height) / MACHINE.width}
      isHeadOnly={!name}
      {isSilent}
    >
      <text class={width < 2 * MACHINE.width ? 'heading' : 'strong'} y="5.5" text-anchor="middle">
        {name}
      </text>
    </Machine>
  </g>
{:else if mark.kind === 'badge'}
  <circle r="8" style:fill={colours.line} />
  <path d={SIGNS[mark.sign]} style:stroke="var(--eye)" stroke-width="1.5" />
{:else if mark.kind === 'dot'}
  <circle {...getStroke(mark)} r="3.5" style:fill={mark.outline ? colours.fill : colours.line} />
{:else}
  {const outline = $derived(mark.outline ? PAINTS[mark.outline] : colours)}
  <!-- In the dark theme, the line of `active` is invisible on its own fill. -->
  <path
    {...getStroke(mark)}
    d={mark.path}
    stroke-linejoin="round"
    style:fill={colours.fill}
    style:stroke={mark.paint === 'active' ? colours.ink : outline.line}
  />
{/if}
