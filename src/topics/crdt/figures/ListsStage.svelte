<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { isFullySynced } from '../engine/session/captions.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import ListCard, { getHeight } from './writing/ListCard.svelte';
import { type Line, listLines } from './writing/lines.ts';

/** Stage with a list on each of two phones; after the sync, one list below both. */
const { frame }: StageProps<typeof sessionEngine> = $props();
const current = $derived(frame.state);
const connected = $derived(current.online.every(Boolean));
/** Whether the phone that the frame is about has the other’s lines. */
const hasReceived = $derived(connected && frame.events[0]?.kind === 'delivered');
const isSynced = $derived(hasReceived && isFullySynced(current));

/** CSS pixels. */
const HEIGHT = 284;
const GROUND_Y = 260;
const PHONE_WIDTH = 112;
const HEAD_Y = 24;
const CARD_Y = 56;
/** Percent of the picture's width. */
const SHARED_CARD_WIDTH = 56;
const OWN_CARD_WIDTH = 40;

const lists = $derived(current.config.authors.map((_, author) => listLines(current, 0, author)));
const getCardHeight = (lines: readonly Line[]) =>
  getHeight(lines.filter(({ text }) => text).length);
const rows = $derived(
  current.networks.map(({ algorithm }, i) => ({
    title: algorithm.title,
    list: listLines(current, i, current.focusedAuthor)
      .map(({ text }) => text)
      .filter(Boolean),
  })),
);
</script>

<Stage height={HEIGHT} panelWidth={340}>
  {#snippet picture()}
    <SharedElement name="tunnel" x={connected ? '-50%' : '25%'} y={GROUND_Y}>
      <path class="inside" d="M-70 0V-168A70 80 0 0 1 70 -168V0z" />
      <path class="arch" d="M-74 0V-168A74 84 0 0 1 74 -168V0" />
    </SharedElement>
    {#if hasReceived}
      {#each current.config.authors as name, i (name)}
        {@const x = isSynced ? 40 + i * 20 : 25 + i * 50}
        <SharedElement name="phone {i}" x="{x}%" y={HEAD_Y}>
          <Machine width={44} isHeadOnly gaze={[0, 1]} />
        </SharedElement>
        <SharedElement name="name {i}" x="{x}%" y={HEAD_Y + 5}>
          <text class="label name" x={i === 0 ? -44 : 44}>{name}</text>
        </SharedElement>
        {#if !isSynced}
          {@const isReceiver = i === current.focusedAuthor}
          <ListCard
            name={isReceiver ? 'line' : 'unsent'}
            from="line"
            lines={lists[i]!}
            x={x - OWN_CARD_WIDTH / 2}
            width={OWN_CARD_WIDTH}
            y={CARD_Y}
            height={getCardHeight(lists[i]!)}
          />
        {/if}
      {/each}
      {#if isSynced}
        <ListCard
          name="line"
          lines={lists[0]!}
          x={50 - SHARED_CARD_WIDTH / 2}
          width={SHARED_CARD_WIDTH}
          y={CARD_Y}
          height={getCardHeight(lists[0]!)}
        />
      {/if}
    {:else}
      <line class="rail" x1="0" x2="100%" y1={GROUND_Y} y2={GROUND_Y} />
      <line class="wire" x1="25%" x2="75%" y1="94" y2="94" />
      {#if !connected}<SharedElement name="cross" x="50%" y={94}>
          <path class="cross" d="M-9 -9L9 9M9 -9L-9 9" />
        </SharedElement>{/if}
      {#each current.config.authors as name, i (name)}
        {@const x = 25 + i * 50}
        <SharedElement name="phone {i}" x="{x}%" y={GROUND_Y - 107}>
          <Machine width={PHONE_WIDTH} gaze={[i === 0 ? 0.8 : -0.8, 0]} />
        </SharedElement>
        <svg x="{x}%" overflow="visible">
          <svg x={-PHONE_WIDTH / 2 + 6} width={PHONE_WIDTH - 12} height={HEIGHT} overflow="visible">
            <ListCard
              name="line"
              lines={lists[i]!}
              x={0}
              width={100}
              y={GROUND_Y - getHeight(3) - 8}
              height={getHeight(3)}
            />
          </svg>
        </svg>
        <SharedElement name="name {i}" x="{x}%" y={GROUND_Y + 19}>
          <text class="label name">{i === 0 && !connected ? `${name}, in a tunnel` : name}</text>
        </SharedElement>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    <h3>{current.config.authors[current.focusedAuthor]}’s list in five algorithms</h3>
    <table>
      <tbody>
        {#each rows as { title, list } (title)}<tr>
            <th scope="row">{title}</th><td>{list.join(', ')}</td>
          </tr>{/each}
      </tbody>
    </table>
  {/snippet}
</Stage>

<style>
.inside {
  fill: var(--well);
}
.arch {
  fill: none;
  stroke: var(--wall);
  stroke-width: 12;
}
.rail {
  stroke: var(--wall);
  stroke-width: 3;
}
.cross {
  stroke: var(--danger);
  stroke-width: 5;
  stroke-linecap: round;
}
.name {
  text-anchor: middle;
  font-weight: 700;
}
th {
  width: 84px;
}
/* Room for two lines. */
td {
  height: 46px;
}
</style>
