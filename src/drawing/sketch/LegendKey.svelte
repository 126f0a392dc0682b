<script lang="ts">
import LegendItem from '../LegendItem.svelte';
import { PAINTS } from '../paints.ts';
import SketchMark from './SketchMark.svelte';
import type { Sign, Style } from './shapes.ts';
import { getStroke } from './stroke.ts';

/** Entry of a sketch's legend, with the style of the shapes that it explains. */
interface Props extends Style {
  meaning: string;
  /** Kind of shape, or the sign of a badge. Default: `card`. */
  sample?: 'card' | 'line' | 'shade' | 'dot' | Sign;
  /** SVG path data of a line around the origin, which replaces the sample. */
  path?: string;
  /** Selector of the shapes, if their paint does not tell them from others. */
  drawnAs?: string;
}
const { meaning, sample = 'card', path, drawnAs, ...style }: Props = $props();
// On the server, Svelte prints the getter of a derived value in the shorthand `style:fill`.
const paint = $derived(PAINTS[style.paint ?? 'plain']);
const stroke = $derived(getStroke({ isBold: !style.isDashed, ...style }));
</script>

<LegendItem {meaning} {drawnAs}>
  {#if path}
    <path {...stroke} d={path} fill="none" />
  {:else if sample === 'card'}
    <rect {...stroke} x="-7" y="-7" width="14" height="14" rx="3" style:fill={paint.fill} />
  {:else if sample === 'line'}
    <line {...stroke} x1="-8" x2="8" />
  {:else if sample === 'shade'}
    <path
      {...getStroke(style)}
      d="M-7-8V8H9z"
      fill-opacity={style.opacity}
      style:fill={paint.area ?? paint.fill}
    />
  {:else if sample === 'dot'}
    <SketchMark mark={{ ...style, kind: 'dot' }} />
  {:else}
    <SketchMark mark={{ ...style, kind: 'badge', sign: sample }} />
  {/if}
</LegendItem>
