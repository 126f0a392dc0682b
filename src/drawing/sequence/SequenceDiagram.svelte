<script lang="ts">
import Machine from '../Machine.svelte';
import SequenceMark from './SequenceMark.svelte';
import { type Arrow, listParts, reuseParts, type Scene, type Text } from './scene.ts';

/** Draws a sequence diagram into an SVG. A function such as `layOutLadder` computes its scene. */
const { scene }: { scene: Scene } = $props();
const id = $props.id();

const HEAD_PX = { thin: 6.5, normal: 8.5, bold: 12 } as const;

let previous: Scene = [];
/** Svelte skips the parts that are the same objects as before, which in a step are most. */
const stableScene = $derived.by(() => {
  previous = reuseParts(scene, previous);
  return previous;
});

const toPaint = (colour: string | undefined) => colour && `var(--${colour})`;

function getHead({ kind, colour = 'ink', isBold }: Arrow) {
  const size = HEAD_PX[isBold ? 'bold' : kind === 'reply' ? 'thin' : 'normal'];
  const isHollow = kind === 'refusal';
  return { name: `${id}-${colour}-${size}${isHollow ? '-hollow' : ''}`, colour, size, isHollow };
}

/** One marker for each look, because not every browser lets a marker inherit its line's colour. */
const heads = $derived(
  new Map(
    listParts(scene)
      .flatMap((part) => (part.type === 'arrow' && part.hasHead ? getHead(part) : []))
      .map((head) => [head.name, head]),
  ),
);
</script>

{#snippet write(part: Text, content: string, onlyOn?: 'wide' | 'narrow')}
  <text
    class={[part.className, onlyOn, part.isLight && 'light']}
    data-kind={part.kind}
    x={part.isTurned ? undefined : part.x}
    y={part.isTurned ? undefined : part.y}
    dx={part.dx}
    transform={part.isTurned ? `translate(${part.x} ${part.y}) rotate(-90)` : undefined}
    text-anchor={part.anchor ?? 'middle'}
    style:fill={toPaint(part.colour)}
    style:stroke={toPaint(part.halo)}
  >
    {content}
  </text>
{/snippet}

{#snippet draw(parts: Scene)}
  {#each parts as part (part.key)}
    {#if part.type === 'arrow'}
      {const { from, via, to } = $derived(part)}
      {const name = $derived(['arrow', part.isBold && 'bold'])}
      {const head = $derived(part.hasHead ? `url(#${getHead(part).name})` : undefined)}
      {const stroke = $derived(toPaint(part.colour ?? 'ink'))}
      {#if via}
        {const d = $derived(`M${from.x} ${from.y}Q${via.x} ${via.y} ${to.x} ${to.y}`)}
        <path class={name} data-kind={part.kind} {d} marker-end={head} style:stroke />
      {:else}
        <line
          class={name}
          data-kind={part.kind}
          x1={from.x}
          y1={from.y}
          x2={to.x}
          y2={to.y}
          marker-end={head}
          style:stroke
        />
      {/if}
    {:else if part.type === 'mark'}
      <svg x={part.x} y={part.y} overflow="visible" data-kind={part.shape}>
        <g transform="translate({part.dx ?? 0}) scale({part.scale ?? 1})">
          <SequenceMark
            shape={part.shape}
            piece={part.piece}
            paint={toPaint(part.colour ?? 'ink')!}
            isTurned={part.isTurned ?? false}
          />
        </g>
      </svg>
    {:else if part.type === 'text'}
      {@render write(part, part.text, part.short ? 'wide' : undefined)}
      {#if part.short}{@render write(part, part.short, 'narrow')}{/if}
    {:else if part.type === 'line'}
      {const ends = $derived({ x1: part.from.x, y1: part.from.y, x2: part.to.x, y2: part.to.y })}
      {#if part.kind === 'held'}<line class="outline" {...ends} />{/if}
      <line data-kind={part.kind} {...ends} style:stroke={toPaint(part.colour)} />
    {:else if part.type === 'area'}
      <rect
        class={part.className}
        data-shared-id={part.sharedId}
        data-kind={part.kind}
        x={part.x}
        y={part.y}
        width={part.width}
        height={part.height}
        rx="3"
        style:fill={toPaint(part.colour)}
      />
    {:else if part.type === 'party'}
      <svg x={part.x} y={part.y} overflow="visible">
        <g transform="translate({part.dx ?? 0})">
          <Machine
            width={part.size}
            gaze={part.gaze}
            isHeadOnly
            isSilent={part.isCrashed ?? false}
            isLeader={part.hasHat ?? false}
          />
        </g>
      </svg>
    {:else}
      <g class={[part.className, part.isFaint && 'faint']} data-shared-id={part.sharedId}>
        {@render draw(part.parts)}
      </g>
    {/if}
  {/each}
{/snippet}

{#each heads.values() as { name, colour, size, isHollow } (name)}
  <!-- A bold tip reaches past the end of its line, which would otherwise blunt it. -->
  <marker
    id={name}
    viewBox="-9 -5 10 10"
    refX={size === HEAD_PX.bold ? -2 : 0}
    markerWidth={size * 1.2}
    markerHeight={size * 1.2}
    markerUnits="userSpaceOnUse"
    orient="auto"
  >
    <path
      d="M0 0L-8-3.4v6.8z"
      style:fill={toPaint(isHollow ? 'card' : colour)}
      style:stroke={isHollow ? toPaint(colour) : undefined}
    />
  </marker>
{/each}
{@render draw(stableScene)}

<style>
.faint {
  opacity: 0.3;
}
rect {
  fill: var(--well);
  &[data-kind='box'] {
    stroke: var(--edge);
    stroke-width: 0.75;
  }
  &[data-kind='planned'] {
    fill: var(--board);
    stroke: var(--edge);
    stroke-dasharray: 3 4;
  }
  /* The arrows of the dark theme are light, and could not be seen on yellow. */
  &[data-kind='now'] {
    fill: light-dark(var(--active), var(--active-wash));
    stroke: var(--active);
  }
  &[data-kind='focus'] {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
  }
}
line,
.arrow {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
  &[data-kind='down'] {
    stroke-dasharray: 1.5 4;
  }
  &[data-kind='candidate'] {
    stroke-width: 5;
    stroke-dasharray: 5 3;
  }
  &[data-kind='leader'] {
    stroke-width: 7;
  }
  &[data-kind='partitioned'] {
    stroke: color-mix(in oklab, var(--danger) 22%, var(--card));
    stroke-width: 17;
  }
  &[data-kind='held'] {
    stroke: var(--active);
    stroke-width: 10;
  }
  &[data-kind='bar'] {
    stroke-width: 6;
  }
  &.outline {
    stroke: var(--active-line);
    stroke-width: 12;
  }
  &[data-kind='rule'] {
    stroke: var(--rule);
    stroke-width: 1;
  }
  &[data-kind='now'] {
    stroke: var(--accent);
    stroke-width: 2;
  }
  &[data-kind='request'] {
    stroke-width: 1.6;
  }
  &:is([data-kind='reply'], [data-kind='refusal'], [data-kind='lost']) {
    stroke-width: 1;
  }
  &[data-kind='flight'] {
    stroke-dasharray: 5 4;
  }
  &[data-kind='planned'] {
    stroke-width: 1.1;
    stroke-dasharray: 3 4;
  }
  &.bold {
    stroke-width: 3;
  }
  &.bold[data-kind='flight'] {
    stroke-width: 2;
  }
}
text {
  font-size: var(--sequence-font, 13.5px);
  font-weight: 700;
  paint-order: stroke;
  stroke-width: 5;
  stroke-linejoin: round;
  &[data-kind='detail'] {
    fill: var(--soft);
    font-size: 13px;
    font-weight: 400;
  }
  &[data-kind='code'] {
    font-family: var(--mono);
    letter-spacing: -0.03em;
  }
  &[data-kind='row'] {
    font-size: var(--row-font, 14px);
    font-weight: 600;
  }
  &.light {
    font-weight: 400;
  }
}
.narrow {
  display: none;
}
@container (max-width: 699px) {
  text {
    --row-font: 13px;
  }
}
@container (max-width: 559px) {
  text {
    --row-font: 12px;
  }
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
}
</style>
