<script lang="ts">
import type { EngineAction } from '#core/engine.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchHandles from '../../kit/SketchHandles.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { listArrived, streamEngine } from './engine.ts';
import { layOutStream, listDraggable, listHandles } from './layout.ts';
import { PREVIEW } from './preview.ts';
import { formatWindow, listResults, processEvents, WAITS } from './windows.ts';

const stage = getStage<typeof streamEngine>();
const current = $derived(stage.frame.state);
let draft = $state<EngineAction<typeof streamEngine> | null>(null);
const shown = $derived(draft ? streamEngine.step(current, draft).state : current);
const arrived = $derived(listArrived(current));
const rows = $derived(
  WAITS.map((wait) => {
    const [first] = listResults(
      processEvents(current.events, { ...current.config, wait }).slice(0, current.received),
      0,
    );
    return [
      `Wait ${wait} s`,
      first ? `${first.count}, sent at ${first.arrival} s` : 'not sent',
    ] as const;
  }),
);

function toAction(handle: number, change: number) {
  const event = listDraggable(current)[handle]!;
  return { type: 'move', event, arrival: current.events[event]!.arrival + change } as const;
}

describePicture(() => ({
  'Events, in order of arrival':
    arrived.map(({ time, isLate }) => `${time}${isLate ? ' (late)' : ''}`).join(', ') || 'none',
  Watermark: `${arrived.at(-1)?.watermark ?? 'none'}`,
  Counts: arrived.flatMap(({ results }) =>
    results.map(({ start, count }) => `${formatWindow(start)}: ${count}`),
  ),
}));
</script>

<Stage height={384} narrowHeight={436}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, (frame) =>
            layOutStream(frame === stage.frame ? shown : frame.state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchHandles listHandles={(layout) => listHandles(current, layout)} {toAction} bind:draft />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus
      menus={{
        wait: ['Wait', WAITS.map((wait) => [wait, `${wait} s`] as const)],
        late: [
          'Late events',
          [
            ['drop', 'are dropped'],
            ['correct', 'correct the count'],
          ],
        ],
      }}
    />
    <strong>The first window’s count</strong>
    <StateTable {rows} />
    <PictureHint isHidden={current.received === 0}>
      Drag an event to the right to delay it.
    </PictureHint>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="event and delay" />
      <LegendItem meaning="yet to arrive">
        <circle r="3.5" fill="none" style:stroke="var(--soft)" />
      </LegendItem>
      <SketchKey paint="active" meaning="latest" />
      <SketchKey paint="failed" meaning="late" />
      <LegendItem meaning="watermark">
        <path d="M-8 5H0V-5H8" fill="none" stroke-width="2" style:stroke="var(--accent)" />
      </LegendItem>
      <SketchKey paint="soft" meaning="window closed" />
    </Legend>
  {/snippet}
</Stage>
