<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { EFFECT_WORDS } from '../engine/captions.ts';
import { countEffects, type HandlerState } from '../engine/handler.ts';
import { getBaseLine, LINE_KINDS, listWantedEffects } from '../engine/program.ts';
import LaneName from './LaneName.svelte';
import type { Layout } from './layout.ts';

/** One lane for each attempt, filled as far as it has got, and a counter for each effect. */
const { handler, layout }: { handler: HandlerState; layout: Layout } = $props();
const { program, attempts } = $derived(handler);

const counters = $derived([
  ...listWantedEffects(program).map((effect) => ({
    heading: EFFECT_WORDS[effect].heading,
    count: countEffects(handler)[effect],
    line: program.find((line) => LINE_KINDS[line].effect === effect)!,
  })),
  { heading: 'Answers', count: handler.answerCount, line: 'answer' as const },
]);
</script>

{#each attempts as { position, executed, status, fault }, lane (lane)}
  {@const { centreX, centreY, height } = layout.getCell(position, lane)}
  <LaneName {layout} {lane} text="{['first', 'second', 'third'][lane]} attempt" />
  {#each program as line, i (line)}
    {@const { x, y, width, height } = layout.getTrack(i, lane)}
    <rect
      class="well"
      class:executed={executed.includes(i)}
      data-shared-id="{layout.id} track {lane} {i}"
      {x}
      {y}
      {width}
      {height}
      rx="4"
    />
  {/each}
  {#if fault}<line class="cut" {...layout.getCut(fault.position)} />{/if}
  <SharedElement name="{layout.id} attempt {lane}" x={centreX} y={centreY - 2}>
    <Machine
      width={Math.min(26, height / 1.7)}
      isHeadOnly={height < 40}
      isSilent={status === 'paused' || status === 'crashed'}
    />
  </SharedElement>
{/each}
{#each counters as { heading, count, line }, i (line)}
  {@const x = toPercent(i / counters.length)}
  <text class="heading" {x} y={layout.footerY + 13}>{heading}: {count}</text>
  {#each { length: count }, n (n)}
    <SharedElement
      name="{layout.id} {line} receipt {n}"
      from="{layout.id} {getBaseLine(line)}"
      {x}
      y={layout.footerY + 20}
    >
      <rect
        class="receipt"
        class:extra={n > 0 && line !== 'answer'}
        x={n * 28}
        width="24"
        height="17"
        rx="3"
      />
    </SharedElement>
  {/each}
{/each}

<style>
rect.well.executed {
  fill: var(--ink);
}
.heading {
  font-size: 14px;
  font-weight: 700;
}
.receipt {
  fill: var(--fresh);
}
.extra {
  fill: var(--danger);
}
</style>
