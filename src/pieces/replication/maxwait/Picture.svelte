<script lang="ts">
import type { EngineAction } from '#core/engine.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawSliders, drawStream } from './draw.ts';
import { listArrived, streamEngine } from './engine.ts';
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

describePicture(() => ({
  'Events, in order of arrival':
    arrived.map(({ time, isLate }) => `${time}${isLate ? ' (late)' : ''}`).join(', ') || 'none',
  Watermark: `${arrived.at(-1)?.watermark ?? 'none'}`,
  Counts: arrived.flatMap(({ results }) =>
    results.map(({ start, count }) => `${formatWindow(start)}: ${count}`),
  ),
}));
</script>

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, (frame) =>
      drawStream(canvas, frame === stage.frame ? shown : frame.state),
    ),
    drawSliders(canvas, current),
  ]}
  bind:draft
  height={384}
  narrowHeight={436}
  keys={[
    { paint: 'data', meaning: 'event and delay' },
    { paint: 'soft', sample: 'dot', outline: 'soft', meaning: 'yet to arrive' },
    { paint: 'active', meaning: 'latest' },
    { paint: 'failed', meaning: 'late' },
    { paint: 'accent', path: 'M-8 5H0V-5H8', meaning: 'watermark' },
    { paint: 'soft', meaning: 'window closed' },
  ]}
>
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
</SketchStage>
