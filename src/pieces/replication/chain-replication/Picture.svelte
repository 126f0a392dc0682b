<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import RoundMoves from '../../kit/RoundMoves.svelte';
import { formatMessage, getTail, NAMES } from './chain.ts';
import { drawChain, getRole, HEIGHT } from './draw.ts';
import type { ChainState, chainEngine } from './engine.ts';

const stage = getStage<typeof chainEngine>();
const { frame, previous } = $derived(stage);
const { chain, config } = $derived(frame.state);
const { from, to } = $derived(chain.messages[0] ?? { from: 0, to: 1 });
const reads = $derived(
  config.readsFrom === 'tail'
    ? [[{ type: 'read', server: getTail(chain) }, 'Read at the tail'] as const]
    : NAMES.map((name, server) => [{ type: 'read', server }, `Read ${name}`] as const),
);

const listRows = ({ chain: { members, logs, acked }, lastRead }: ChainState) =>
  [
    ['Writes, head to tail', members.map((server) => logs[server]!.length).join(' ≥ ')],
    ['Committed', `x = ${Math.max(...acked)}`],
    ['Last read', lastRead ? `x = ${lastRead.value}` : 'none'],
  ] as const;

describePicture(() => ({
  Servers: [
    ['Server', 'Role', 'Writes', 'Acknowledged up to'],
    ...NAMES.map((name, i) => [
      name,
      getRole(frame.state, i),
      chain.logs[i]!.join(', ') || 'none',
      `${chain.acked[i]}`,
    ]),
  ],
  Messages: chain.messages.map((message) => `${formatMessage(message)} to ${NAMES[message.to]}`),
}));
</script>

<SketchStage
  draw={(canvas) => drawChain(canvas, frame)}
  height={HEIGHT}
  isPanelBrief={config.isGame}
  keys={[
    { paint: 'done', meaning: 'acked' },
    { paint: 'data', meaning: 'not acked' },
    { paint: 'active', meaning: 'resent' },
    { paint: 'bad', isDashed: true, meaning: 'lost' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'write' }, 'Write'],
        [{ type: 'deliver', from, to }, 'Deliver'],
      ]}
    />
    <Moves columns={reads.length} actions={reads} />
    <RoundMoves />
    {#if !config.isGame}
      <p class="by-hand">Press a server to crash it, or a message to deliver it.</p>
      <ConfigMenus
        menus={{
          readsFrom: [
            'Read from',
            [
              ['tail', 'the tail'],
              ['any', 'any server'],
              ['craq', 'any, with CRAQ'],
            ],
          ],
          resends: [
            'After a crash',
            [
              [true, 'resend writes'],
              [false, 'do not resend'],
            ],
          ],
        }}
      />
      <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
    {/if}
  {/snippet}
</SketchStage>

<style>
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
