<script lang="ts">
import Facts from '../../../drawing/Facts.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { formatInteger } from '../../../lab/format.ts';
import type { StageProps } from '../../../player/stage.ts';
import { documentOf, momentOf, type TraceState } from '../engine/trace/engine.ts';
import LongText from './LongText.svelte';
import { curveOf, metadataBy } from './trace-view.ts';

/** A long text as it was typed, what it takes to keep it, and a place to type on. */
const { frame, frames, scenario, controller }: StageProps = $props();
const here = $derived(frame.state as TraceState);
const { recording } = $derived(here);
const { moments } = $derived(recording);
const moment = $derived(momentOf(here));
const over = $derived(here.at === moments.length - 1);
/** The text on either side of the caret. */
const caret = $derived(moment.at - moment.from);
const around = $derived([...moment.around]);
const BEFORE = 260;

/** CSS pixels: the text, and below it how both have grown. */
const PAGE = 220;
const CHART = 70;
const most = $derived(Math.max(...moments.map(({ total }) => total)));
const box = $derived({ width: 100, height: CHART, most });
const shown = $derived(curveOf(moments, (m) => m.length, here.at, box));
const kept = $derived(curveOf(moments, (m) => m.total, here.at, box));
const length = $derived(here.typed.length > 0 ? documentOf(here).length : moment.length);
const total = $derived(here.typed.length > 0 ? documentOf(here).total : moment.total);
const facts = $derived([
  { name: 'edits', value: `${formatInteger(moment.edits)} of ${formatInteger(recording.edits)}` },
  { name: 'letters', value: formatInteger(length) },
  { name: 'tombstones', value: formatInteger(total - length) },
  { name: 'bytes for a letter, besides it', value: metadataBy(moments, here.at).toFixed(2) },
]);
const id = $props.id();
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={PAGE + CHART + 26} overlay={page}>
  {#snippet picture()}
    <symbol {id} viewBox="0 0 100 {CHART}" preserveAspectRatio="none">
      <path class="curve kept" d={kept.d} />
      <path class="curve" d={shown.d} />
      <path class="now" d="M{shown.now.x} 0V{CHART}" />
    </symbol>
    <use href="#{id}" y={PAGE + 18} width="100%" height={CHART} />
    <text class="small" y={PAGE + 14}>letters, and with tombstones (dashed)</text>
  {/snippet}
  {#snippet panel()}
    <p><strong>{recording.name}.</strong> {over ? 'This is the end: type on.' : recording.agents > 1 ? `Author ${moment.agent + 1} of ${recording.agents} writes.` : ''}</p>
    <Facts {facts} />
  {/snippet}
</Stage>

{#snippet page()}
  <div class="page" style:height="{PAGE - 6}px">
    {#if over && controller}
      <LongText state={here} play={controller} live={frame === frames.at(-1)} />
    {:else}
      <p>{around.slice(Math.max(0, caret - BEFORE), caret).join('')}<i></i>{around.slice(caret).join('')}</p>
    {/if}
  </div>
{/snippet}

<style>
  .page {
    position: absolute;
    inset: 0 0 auto;
    overflow: hidden;
    border-radius: 6px;
    background: var(--card);
  }
  p {
    overflow-wrap: anywhere;
  }
  .page p {
    margin: 0;
    padding: 12px 16px;
    font: 14px/21px var(--mono);
    white-space: pre-wrap;
  }
  i {
    display: inline-block;
    width: 3px;
    height: 17px;
    margin: 0 -1px -3px;
    background: var(--active-line);
  }
  .curve,
  .now {
    fill: none;
    stroke: var(--a);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }
  .kept {
    stroke: var(--edge);
    stroke-dasharray: 4 3;
  }
  .now {
    stroke: var(--accent);
  }
</style>
