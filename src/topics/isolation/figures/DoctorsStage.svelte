<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { getTxnName } from '../engine/captions.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import Cards from './doctors/Cards.svelte';
import { HEADER_HEIGHT, LARGE_CARDS } from './doctors/layout.ts';
import { createDoctorsView, DOCTOR_NAMES, isDoctorsCase } from './doctors/view.ts';
import RunSummary from './panel/RunSummary.svelte';
import Layouts from './picture/Layouts.svelte';
import { type Box, getTxnColour, getTxnInk, type Layout } from './picture/layout.ts';
import RunButtons from './picture/RunButtons.svelte';
import SimulatorPicture from './SimulatorPicture.svelte';

/** The doctors without their SQL. A link to other transactions shows their sessions instead. */
const stage = getStage<typeof simulatorEngine>();
const { frame, scenario, controller } = $derived(stage);
const { setup, database } = $derived(frame.state);

const getHeader = (layout: Layout, txn: number): Box => ({
  ...LARGE_CARDS[layout].txns[txn]!,
  height: HEADER_HEIGHT[layout],
});
</script>

{#if isDoctorsCase(setup)}
  {const view = $derived(createDoctorsView(database))}
  <Stage height={LARGE_CARDS.wide.height} narrowHeight={LARGE_CARDS.narrow.height} {settings}>
    {#snippet picture()}
      <Layouts>
        {#snippet children(layout)}
          {const boxes = $derived(LARGE_CARDS[layout])}
          {const isWide = $derived(layout === 'wide')}
          <Cards
            view={{ ...view, committed: { ...view.committed, title: 'On call tonight' } }}
            {boxes}
            {layout}
          />
          {#if isWide}
            <svg x="50%" y={boxes.committed.y} overflow="visible">
              <Machine width={44} isHeadOnly />
              <text class="small" y={boxes.committed.titleY + 20}>in the database</text>
            </svg>
          {/if}
          {#each DOCTOR_NAMES as name, txn (txn)}
            {const { x, y, width, height } = $derived(getHeader(layout, txn))}
            {#if isWide}
              <text class="bold" x="{x + width / 2}%" y={y - 12} style:fill={getTxnInk(txn)}>
                {name} asks to leave
              </text>
            {/if}
            <rect x="{x}%" {y} width="{width}%" {height} rx="6" fill={getTxnColour(txn)} />
            <text class="txn-name bold" x="{x}%" dx="10" y={y + height / 2} dy="0.35em">
              {getTxnName(txn)}: {name}
            </text>
          {/each}
        {/snippet}
      </Layouts>
    {/snippet}
    {#snippet overlay()}
      {#if controller}
        <RunButtons
          {database}
          {getHeader}
          canRun={(txn) => !scenario.engine.refusalReason(frame.state, { type: 'run', txn })}
          onrun={(txn) => controller.act({ type: 'run', txn })}
        />
      {/if}
    {/snippet}
  </Stage>
{:else}
  <SimulatorPicture hasVersions {settings} />
{/if}

{#snippet settings()}<RunSummary />{/snippet}

<style>
text {
  text-anchor: middle;
}
.txn-name {
  fill: var(--card);
  text-anchor: start;
}
</style>
