<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { downloadEngine } from './engine.ts';
import { HEIGHT, layOutDownloads } from './layout.ts';
import { countMegabytes, listMessages, PROTOCOLS, STEP } from './model.ts';
import { PREVIEW } from './preview.ts';

/** The same download over TCP and over QUIC, with the server's connections. */
const stage = getStage<typeof downloadEngine>();
const { frame } = $derived(stage);

describePicture(() =>
  Object.fromEntries(
    PROTOCOLS.map((protocol) => [
      protocol,
      [
        ...listMessages(frame.state, protocol).map(({ text }) => text),
        `${countMegabytes(frame.state, protocol)} MB received`,
      ],
    ]),
  ),
);
</script>

<Stage height={HEIGHT.wide} narrowHeight={HEIGHT.narrow}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ state }) =>
            layOutDownloads(state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves
      actions={[
        [{ type: 'move' }, 'Switch network'],
        [{ type: 'rebind' }, 'New NAT port'],
      ]}
      columns={2}
    />
    <PictureHint isHidden={frame.state.change === null}>
      Step back to try another change.
    </PictureHint>
    <ConfigMenus
      menus={{
        usesRange: [
          'TCP app retries',
          [
            [false, 'from the start'],
            [true, 'with Range'],
          ],
        ],
      }}
    />
    <div style:visibility={frame.state.since < STEP.recognized ? 'hidden' : null}>
      <CompareBars
        title="Until QUIC validates an address"
        bars={[
          { name: 'Client has sent', value: 100 },
          { name: 'Server may send', value: 300 },
        ]}
        format={(bytes) => `${bytes} bytes`}
      />
      <div style:margin-top="8px">
        The limit stops a forged address from directing the download at a victim.
      </div>
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="first address" />
      <SketchKey paint="b" meaning="new address" />
      <SketchKey paint="active" meaning="this step" />
      <SketchKey paint="bad" meaning="lost" />
    </Legend>
  {/snippet}
</Stage>
