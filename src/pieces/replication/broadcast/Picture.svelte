<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawChat } from './draw.ts';
import type { broadcastEngine, State } from './engine.ts';
import {
  ANSWER,
  CLEO,
  DETAIL,
  judge,
  NAMES,
  NODES,
  ORDER_NAMES,
  ORDERS,
  QUESTION,
  quote,
  summarize,
} from './model.ts';
import { PREVIEW } from './preview.ts';

/** The messages of the chat over time, above the screens that each order produces. */
const stage = getStage<typeof broadcastEngine>();
const { frame, previous } = $derived(stage);
const { config, chat, results } = $derived(frame.state);

const formatList = (messages: readonly number[]) => messages.map(quote).join(', ') || 'nothing';

function listRows(state: State): readonly (readonly [string, string])[] {
  const { fifo, causal, total } = judge(state.chat);
  return [
    ['Each sender’s order is kept', fifo ? 'yes' : 'no'],
    ['Causes come first', causal ? 'yes' : 'no'],
    ['Same order on all screens', total ? 'yes' : 'no'],
    ['Cleo holds back', formatList(state.chat.held[CLEO]!)],
  ];
}

describePicture(() => ({
  Rule: ORDER_NAMES[chat.order],
  Messages: [
    ['Node', 'Delivered', 'Held back', 'On the way'],
    ...NODES.map((node) => [
      NAMES[node]!,
      formatList(chat.screens[node]!),
      formatList(chat.held[node]!),
      formatList(chat.inFlight.filter((copy) => copy.node === node).map(({ message }) => message)),
    ]),
  ],
  Results: Object.values(results)
    .map((result) => `${ORDER_NAMES[result.order]}: ${summarize(result)}`)
    .join('. '),
}));
</script>

<SketchStage
  draw={(canvas) => drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawChat(canvas, state))}
  height={config.isGame ? 270 : 400}
  narrowHeight={config.isGame ? 292 : 460}
  isPanelBrief={config.isGame}
  keys={[
    { paint: 'a', meaning: 'from Ann' },
    { paint: 'b', meaning: 'from Ben' },
    { paint: 'active', meaning: 'just delivered' },
    !config.isGame && { paint: 'failed', meaning: 'too early' },
    {
      paint: 'plain',
      sample: 'dot',
      outline: 'a',
      isBold: true,
      drawnAs: '[data-shared-id*=held]',
      meaning: 'arrives, but is held back',
    },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'send', message: chat.causes[QUESTION] ? DETAIL : QUESTION }, 'Ann sends'],
        [{ type: 'send', message: ANSWER }, 'Ben answers'],
      ]}
    />
    <PictureHint>
      Press an envelope to let it arrive. {config.isGame ? '' : 'Drag “Lunch?” along Cleo’s line.'}
    </PictureHint>
    {#if !config.isGame}
      <ConfigMenus
        menus={{
          order: [
            'Order',
            [
              ['each', 'Compare all four'],
              ...ORDERS.map((order) => [order, ORDER_NAMES[order]] as const),
            ],
          ],
        }}
      />
      <StateTable
        isOnSlide={false}
        rows={listRows(frame.state)}
        previous={listRows(previous.state)}
      />{/if}
  {/snippet}
</SketchStage>
