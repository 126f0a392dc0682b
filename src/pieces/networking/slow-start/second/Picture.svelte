<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { BUFFERS, type slowStartEngine } from './engine.ts';
import { locatePackets, type Transfer } from './model.ts';
import Windows from './Windows.svelte';

/** The positions of the packets in flight, above the window's growth. */
const stage = getStage<typeof slowStartEngine>();
const { frame, previous, frames } = $derived(stage);
const { config, window, lost } = $derived(frame.state);
const { inBuffer, atLink, onPath } = $derived(locatePackets(frame.state));

const MENUS = {
  buffer: ['Buffer', BUFFERS.map((size) => [size, `${size} packets`] as const)],
  hasHyStart: [
    'Sender',
    [
      [false, 'Plain slow start'],
      [true, 'HyStart++'],
    ],
  ],
} as const;
const ROW = { y: 20, height: 44 };
const BUFFER = { left: 0.225, width: 0.22 };
const PATH = { left: 0.765, width: 0.235 };

const listRows = ({ now, rtt, duplicates, hyStart }: Transfer) =>
  [
    ['Time', `${now} ms`],
    ['Latest RTT', rtt ? `${rtt} ms` : 'unknown'],
    ['Duplicate ACKs', `${duplicates}`],
    ['Phase', hyStart.phase],
  ] as const;

describePicture(() => ({
  'Packets lost': lost,
}));
</script>

{#snippet gauge(name: string, { left, width }: typeof PATH, share: number)}
  {const box = $derived({ x: toPercent(left), y: 67, height: 11, rx: 2 })}
  <rect class="well" {...box} width={toPercent(width)} />
  <rect data-shared-id="{name} gauge" {...box} width={toPercent(width * share)} fill="var(--ink)" />
{/snippet}

<Stage height={362}>
  {#snippet picture()}
    <text class="heading" y="12">Where the packets of the window are</text>
    <NodeLink
      title="Where the packets of the window are"
      nodes={[
        {
          ...ROW,
          name: 'sender',
          left: 0,
          width: 0.19,
          tone: 'active',
          heading: 'Window',
          text: Math.floor(window),
        },
        {
          ...ROW,
          name: 'buffer',
          ...BUFFER,
          tone: 'plain',
          heading: 'In buffer',
          text: `${inBuffer}/${config.buffer}`,
        },
        {
          ...ROW,
          name: 'link',
          left: 0.48,
          width: 0.25,
          tone: 'plain',
          heading: 'Bottleneck',
          text: atLink ? '1 packet' : 'idle',
        },
        {
          ...ROW,
          name: 'path',
          ...PATH,
          tone: 'plain',
          heading: 'On path',
          text: `${onPath}/${config.bdp}`,
        },
      ]}
      links={[
        { from: 'sender', to: 'buffer' },
        { from: 'buffer', to: 'link' },
        { from: 'link', to: 'path' },
      ]}
    />
    {@render gauge('buffer', BUFFER, inBuffer / config.buffer)}
    {@render gauge('path', PATH, onPath / config.bdp)}
    <text class="small" x="9.5%" y="92" text-anchor="middle">sender</text>
    <text class={['heading', { wrong: lost > 0 }]} x="34%" y="92" text-anchor="middle">
      {lost} lost
    </text>
    <text class="small" x="60.5%" y="92" text-anchor="middle">1 per ms</text>
    <text class="small" x="88%" y="92" text-anchor="middle">
      {config.bdp} ms<tspan class="is-wide-only">, out and back</tspan>
    </text>
    <Windows transfer={frame.state} end={frames.at(-1)!.state} />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'drop' }, 'Lose the next packet']]} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'window now'],
        ['calm', 'earlier window'],
        ['danger', 'lost so far'],
      ]}
    />
  {/snippet}
</Stage>
