<script lang="ts">
import { ZERO_PAGE } from '../../engine/calls.ts';
import { isDamaged, type Verdict } from '../../engine/verdict.ts';
import { nameBlock, nameContent, nameVerdict, nameVerdictBriefly } from './tile-view.ts';

/**
 * Content of the saved file, with its name and verdict. It fills the enclosing `svg`, which needs a
 * height of six lines of its font, or four and a half if `--name-display` is `none`.
 */
interface Props {
  content: string | null;
  verdict: Verdict;
  /** Number of crash states with this content; absent if the tile shows one particular file. */
  count?: number;
  /** Whether the verdict is still to be revealed. */
  isOpen?: boolean;
  /** Whether a count of 0 is only a known gap of the model. */
  isOmitted?: boolean;
  /** Word in place of the verdict. */
  note?: string | undefined;
  /** Whether the blocks are stacked and the words short, for a tile that is 3 em wide. */
  isSlim?: boolean;
}
const {
  content,
  verdict,
  count,
  isOpen = false,
  isOmitted = false,
  note,
  isSlim = false,
}: Props = $props();

const isRuledOut = $derived(count === 0 || isOpen);
const absence = $derived(isOmitted ? ['not in', 'model'] : ['cannot', 'occur']);
const blocks = $derived([...(content ?? '')]);
/** Width of a block with its gap, in em. More than two blocks share the room of two. */
const pitch = $derived(4.6 / Math.max(2, blocks.length));
</script>

<g
  class={{
    corrupt: isDamaged(verdict) && !isRuledOut,
    saved: verdict === 'new' && !isRuledOut,
    lost: verdict === 'lost' && !isRuledOut,
    'ruled-out': isRuledOut,
    uncounted: count === undefined,
  }}
>
  <rect class="face" x="0" y="0" width="100%" height="100%" rx="5" />
  <svg x="50%" y="50%" overflow="visible">
    {#if isSlim}
      {#each blocks as block, i (i)}
        {const isZeros = $derived(block === ZERO_PAGE)}
        {const y = $derived(1.25 * i - 2.4)}
        <rect
          class={['block', { zeros: isZeros }]}
          x="-1.2em"
          y="{y}em"
          width="2.4em"
          height="1.15em"
          rx="2"
        />
        <text class={['data', { zeros: isZeros }]} y="{y + 0.92}em">{nameBlock(block)}</text>
      {:else}
        <text class="none slim" y="-0.85em">{content === null ? 'no file' : 'empty'}</text>
      {/each}
      <text class="verdict slim" y="1.1em">
        {isRuledOut ? '–' : nameVerdictBriefly(verdict)}
      </text>
      <text class="count" y="2.3em">×{count}</text>
    {:else}
      <g class="upper">
        {#each blocks as block, i (i)}
          {const x = $derived(i * pitch - 2.3)}
          <rect
            class={['block', { zeros: block === ZERO_PAGE }]}
            x="{x + 0.06}em"
            y="-2.75em"
            width="{pitch - 0.12}em"
            height="1.7em"
            rx="3"
          />
          <text class={['data', { zeros: block === ZERO_PAGE }]} x="{x + pitch / 2}em" y="-1.55em">
            {nameBlock(block).slice(0, blocks.length > 2 ? 1 : 3)}
          </text>
        {:else}
          <text class="none" y="-1.55em">{content === null ? 'no file' : '0 bytes'}</text>
        {/each}
        <text class="name" y="0.2em">{nameContent({ content, verdict })}</text>
      </g>
      <g class="lower">
        <text class="verdict" y="1.45em">
          {isOpen ? '?' : isRuledOut ? absence[0] : (note ?? nameVerdict(verdict))}
        </text>
        {#if count !== undefined && !isOpen}
          <text class="count" y="2.7em">
            {count === 0 ? absence[1] : count === 1 ? '1 state' : `${count} states`}
          </text>
        {/if}
      </g>
    {/if}
  </svg>
</g>

<style>
text {
  fill: var(--ink);
  text-anchor: middle;
}
.face {
  fill: var(--card);
}
.corrupt .face {
  fill: color-mix(in oklab, var(--danger) 20%, var(--card));
}
.saved .face {
  fill: color-mix(in oklab, var(--green) 38%, var(--card));
}
.block {
  fill: var(--calm);
  stroke: var(--calm-line);
}
.block.zeros {
  fill: var(--card);
}
.data,
.verdict {
  font-weight: 700;
}
.data:not(.zeros) {
  fill: var(--on-calm);
}
.slim {
  letter-spacing: -0.06em;
}
.name {
  display: var(--name-display, inline);
}
.upper {
  translate: 0 var(--name-gap, 0);
}
.lower {
  translate: 0 calc(-1 * var(--name-gap, 0px));
}
.uncounted svg > g {
  transform: translateY(0.5em);
}
:is(.corrupt, .lost) .verdict {
  fill: var(--danger-ink);
}
.ruled-out :is(.face, .block) {
  fill: none;
  stroke: var(--rule);
  stroke-width: 1.5;
}
.ruled-out .face {
  stroke-dasharray: 4 3;
}
.ruled-out text:is(.data, .none, .name, .verdict, .count) {
  fill: var(--soft);
  font-weight: 400;
}
</style>
