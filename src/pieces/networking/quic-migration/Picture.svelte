<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawDownloads } from './draw.ts';
import { downloadEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawDownloads(canvas, state))}
  height={380}
  narrowHeight={406}
  keys={[
    { paint: 'a', meaning: 'first address' },
    { paint: 'b', meaning: 'new address' },
    { paint: 'active', meaning: 'this step' },
    { paint: 'bad', meaning: 'lost' },
  ]}
>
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
</SketchStage>
