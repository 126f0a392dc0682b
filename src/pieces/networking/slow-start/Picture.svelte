<script lang="ts">
import { formatCount } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawConnection } from './draw.ts';
import { configSchema, renoEngine } from './engine.ts';
import { PREVIEW } from './preview.ts';
import { countRounds } from './reno.ts';

/** Packets and ACKs in flight, above the window of each round. */
const stage = getStage<typeof renoEngine>();
const { frame } = $derived(stage);
const { tcp, config } = $derived(frame.state);
const isPending = $derived(tcp.rounds.length < 3);
const WINDOWS = configSchema.entries.initialWindow.options.map(
  (size) => [size, formatCount(size, 'packet')] as const,
);

describePicture(() => ({
  'In flight': `${formatCount(tcp.packets.length, 'packet')} and ${formatCount(tcp.acks.length, 'ACK')}`,
  'Window in each round': tcp.rounds.map(({ window, phase }) => `${window}, ${phase}`),
}));
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawConnection(canvas, state))}
  height={396}
  keys={[
    { paint: 'data', meaning: 'data packet' },
    { paint: 'plain', meaning: 'ACK' },
    { paint: 'active', meaning: 'latest' },
    { paint: 'failed', meaning: 'lost' },
  ]}
>
  {#snippet panel()}
    <Moves actions={[[{ type: 'lose' }, 'Lose the next packet']]} columns={1} />
    <ConfigMenus menus={{ initialWindow: ['Initial window', WINDOWS] }} />
    <CompareBars
      title="Round trips for a response of"
      bars={[14, 40, 100].map((size) => ({
        name: `${size} kB`,
        value: countRounds(1000 * size, config.initialWindow),
      }))}
      format={String}
      {isPending}
    />
    <div class={{ 'not-yet': isPending }} style:margin-top="8px">
      After the handshake, without loss, at 1,460 bytes per packet.
    </div>
  {/snippet}
</SketchStage>
