<script lang="ts" module>
/** CSS pixels. */
const ROW = 54;
const HEIGHT = 30;
const y = (row: number) => 32 + row * ROW;

/** Of a picture with so many texts. */
export const heightOf = (texts: number): number => y(texts - 1) + 26;
</script>

<script lang="ts">
import Letter from '../../../drawing/Letter.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import type { SessionFrame } from '../told.ts';
import { runsOf, stripView } from './strips-view.ts';

/** One line for each algorithm’s text, and arcs between letters that belong together and were torn apart. */
interface Props {
  run: readonly SessionFrame[];
  index: number;
}
const { run, index }: Props = $props();

const viewsOf = ({ state }: SessionFrame) =>
  state.networks.map((_, i) => {
    const view = stripView(state, i);
    return { ...view, ...runsOf(view, HEIGHT) };
  });
const views = $derived(viewsOf(run[index]!));
/** Texts grow: the last frame’s say how small the letters have to be on a phone. */
const width = $derived(Math.max(1, ...[...views, ...viewsOf(run.at(-1)!)].map((view) => view.width)));

/** Of a letter, from its middle. */
const TOP = -HEIGHT / 2;
function arc(from: number, to: number): string {
  const [a, b] = [Math.min(from, to), Math.max(from, to)];
  const rise = Math.min(12, 6 + (b - a) * 0.1);
  return `M${a} ${TOP}C${a} ${TOP - rise} ${b} ${TOP - rise} ${b} ${TOP}`;
}
const tornIn = ({ pairs }: (typeof views)[number]) => pairs.filter(({ unavoidable }) => !unavoidable).length;
</script>

{#each views as view, row (view.title)}
  {@const torn = tornIn(view)}
  <text class="lane" x="-14" y={y(row) - 1} text-anchor="end">{view.title}</text>
  <text class="small" x="-14" y={y(row) + 16} text-anchor="end"><tspan class:torn={torn > 0}>{torn > 0 ? `${torn} torn` : 'whole'}</tspan></text>
  <svg y={y(row) - ROW / 2} width="100%" height={ROW} viewBox="0 {-ROW / 2} {width} {ROW}" preserveAspectRatio="xMinYMid" overflow="visible">
    {#each view.pairs as { from, to, unavoidable, words }, i (i)}
      <path class="arc" class:unavoidable d={arc(view.middles[from]!, view.middles[to]!)}><title>{words}</title></path>
    {/each}
    {#each view.runs as { key, text, author, deleted, x } (key)}
      <SharedElement name="{row} {key}" {x} y={0}><Letter {text} author={author.place} height={HEIGHT} state={deleted ? 'deleted' : 'plain'} /></SharedElement>
    {/each}
  </svg>
{/each}

<style>
  .torn {
    font-weight: 700;
    fill: var(--danger-ink);
  }
  .arc {
    fill: none;
    stroke: var(--danger);
    stroke-width: 2.5;
  }
  .unavoidable {
    stroke: var(--edge);
    stroke-width: 1.5;
    stroke-dasharray: 4 3;
  }
</style>
