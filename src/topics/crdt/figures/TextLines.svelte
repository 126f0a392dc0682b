<script lang="ts" module>
/** CSS pixels. */
const ROW_HEIGHT = 54;
const HEIGHT = 30;
const y = (row: number) => 32 + row * ROW_HEIGHT;

/** Returns the picture's height for this number of texts, in CSS pixels. */
export const getHeight = (texts: number): number => y(texts - 1) + 26;
</script>

<script lang="ts">
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import type { SessionFrame } from '../scenarios/scripted-session.ts';
import { layOutRuns, createStripView, describeTears } from './strips-view.ts';

/**
 * One line for each algorithm’s text at frame `index`, with arcs between the letters of broken
 * pairs.
 */
interface Props {
  run: readonly SessionFrame[];
  index: number;
}
const { run, index }: Props = $props();

const createViews = ({ state }: SessionFrame) =>
  state.networks.map((_, i) => {
    const view = createStripView(state, i);
    return { ...view, ...layOutRuns(view, HEIGHT) };
  });
const views = $derived(createViews(run[index]!));
/** Width of the longest text, now or in the last frame, which sets the scale on a phone. */
const width = $derived(
  Math.max(1, ...[...views, ...createViews(run.at(-1)!)].map((view) => view.width)),
);

/** Top edge of a letter, relative to its centre. */
const TOP = -HEIGHT / 2;
function getArcPath(from: number, to: number): string {
  const [a, b] = [Math.min(from, to), Math.max(from, to)];
  const rise = Math.min(12, 6 + (b - a) * 0.1);
  return `M${a} ${TOP}C${a} ${TOP - rise} ${b} ${TOP - rise} ${b} ${TOP}`;
}
</script>

{#each views as view, row (view.title)}
  <text class="lane" x="-14" y={y(row) - 1} text-anchor="end">{view.title}</text>
  <text class="small" x="-14" y={y(row) + 16} text-anchor="end">
    <tspan class:torn={view.pairs.some(({ unavoidable }) => !unavoidable)}>
      {describeTears(view)}
    </tspan>
  </text>
  <svg
    y={y(row) - ROW_HEIGHT / 2}
    width="100%"
    height={ROW_HEIGHT}
    viewBox="0 {-ROW_HEIGHT / 2} {width} {ROW_HEIGHT}"
    preserveAspectRatio="xMinYMid"
    overflow="visible"
  >
    {#each view.pairs as { from, to, unavoidable, description }, i (i)}
      <path class="arc" class:unavoidable d={getArcPath(view.letterXs[from]!, view.letterXs[to]!)}>
        <title>{description}</title>
      </path>
    {/each}
    {#each view.runs as { key, text, author, deleted, x } (key)}
      <SharedElement name="{row} {key}" {x} y={0}>
        <Letter
          {text}
          author={author.index}
          height={HEIGHT}
          state={deleted ? 'deleted' : 'plain'}
        />
      </SharedElement>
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
