<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { formatPosition } from '../../engine/positions/captions.ts';
import type { positionEngine } from '../../engine/positions/engine.ts';
import { toText } from '../../engine/positions/types.ts';
import { getAuthorStyle } from '../tree/authors.ts';
import TreeNode from '../tree/TreeNode.svelte';
import { createExchangeView, type Message } from './exchange-view.ts';
import ReplicaName from './ReplicaName.svelte';

/** Each replica's versions from top to bottom, and the operations that cross between the two. */
const { layout, height }: { layout: 'wide' | 'narrow'; height: number } = $props();
const uid = $props.id();
const stage = getStage<typeof positionEngine>();
const { frame, frames } = $derived(stage);
const { addressing } = $derived(frame.state.config);
const { versions, messages } = $derived(createExchangeView(frames, frame.index));
/** The messages at the end of the run, which have the row at which each will arrive. */
const delivered = $derived(createExchangeView(frames, frames.length - 1).messages);
const isWide = $derived(layout === 'wide');
const isMerged = $derived(frame.index === frames.length - 1);
const [ada, ben] = $derived(frame.state.texts.map(toText));

/** Percentages of the width. */
const cardWidth = $derived(isWide ? 33 : 36);
const pitch = $derived((cardWidth - (isWide ? 3 : 1)) / 5);
const getCardX = (author: number): number => author * (100 - cardWidth);
const getX = (author: number, index: number): number =>
  getCardX(author) + cardWidth / 2 + (index - 2) * pitch;
/** CSS pixels. */
const radius = $derived(isWide ? 15 : 10.5);
const getY = (row: number): number => [60, 128, 224][row]!;
const place = (x: number, y: number): string => `translate(${x}%, ${y}px)`;

/** Returns the middle of an operation's label: above its arrow's tail, and later below its head. */
function getLabelY({ insertion: { from }, sentAt, receivedAt }: Message): number {
  // A phone has no room for two labels side by side, so Ben's stays above and Ada's makes way.
  const isBelow = receivedAt !== null && receivedAt > sentAt && (isWide || from === 0);
  if (isBelow) return getY(receivedAt) + 15;
  const isStacked = !isWide && from === 0 && frame.state.inFlight.length > 1;
  return getY(sentAt) - (isStacked ? 40 : 17);
}
</script>

{#each versions as list, author (author)}
  <rect class="card" x="{getCardX(author)}%" width="{cardWidth}%" {height} rx="4" />
  <svg x="{getCardX(author)}%" overflow="visible">
    <g transform="translate(22 20)"><ReplicaName {author} /></g>
  </svg>
  {#each list as { characters, event, isMisplaced }, row (row)}
    {const isReceived = $derived(event?.kind === 'received')}
    {#each characters as { value, id, author: writer }, index (id)}
      {const isNew = $derived(index === event?.at)}
      <g style:transform={place(getX(author, index), getY(row))}>
        <g
          data-shared-id="{layout} {author} {row} {id}"
          data-from={isNew && isReceived
            ? `${layout} operation ${id}`
            : `${layout} ${author} ${row - 1} ${id}`}
        >
          {#if writer === null}
            <rect
              class="shared"
              x={1 - radius}
              y={1 - radius}
              width={2 * radius - 2}
              height={2 * radius - 2}
              rx="3"
            />
            <text class="letter" y={radius * 0.4} font-size={radius + 3}>{value}</text>
          {:else}
            <TreeNode
              label={value}
              author={writer}
              {radius}
              mark={isNew && isReceived ? 'current' : null}
            />
          {/if}
          <text class="position mono" y={radius + 16}>{addressing === 'id' ? id : index}</text>
        </g>
      </g>
    {/each}
    <!-- A pointer shows where the position that has arrived lies in the receiver's text. -->
    {#if event?.kind === 'received' && (isMisplaced || (addressing === 'id' && event.insertion.after))}
      {const from = $derived(getX(author, event.at - (isMisplaced ? 0.5 : 1)))}
      {const [to, above, y] = $derived([
        getX(author, event.at),
        getY(row - 1),
        getY(row) - radius - 6,
      ])}
      {const turn = $derived(above + radius + 22)}
      <g class={['pointer', { lost: isMisplaced }]} data-shared-id="{layout} pointer {addressing}">
        {#if isMisplaced}
          <line x1="{from}%" x2="{from}%" y1={above - radius - 5} y2={turn} />
          <text x="{from}%" dx="-4" y={turn + 12}>index {event.at}</text>
          <text x="{from}%" dx="-4" y={turn + 28}>is here</text>
        {:else}
          <rect x="{from - pitch / 2}%" y={turn - 20} width="{pitch}%" height="20" rx="4" />
        {/if}
        <line x1="{from}%" x2="{to}%" y1={turn} y2={y - 16} />
        <svg x="{to}%" {y} overflow="visible"><path d="M0 -16V0m-4-6 4 6 4-6" /></svg>
      </g>
    {/if}
  {/each}
  {#if isMerged}
    {const isWrong = $derived(list.some(({ isMisplaced }) => isMisplaced))}
    <text
      class={['outcome', { wrong: isWrong, right: ada === ben }]}
      x="{getCardX(author) + cardWidth / 2}%"
      y={height - 14}
      data-shared-id="{layout} outcome {author}"
    >
      {isWrong ? '✕ ' : ada === ben ? '✓ ' : ''}{author === 0 ? ada : ben}
    </text>
  {/if}
{/each}

<text class="small centred" x="50%" y="24">time ↓</text>
{#each messages as message, index (message.insertion.from)}
  {const { insertion, sentAt, receivedAt } = $derived(message)}
  {const { from, character } = $derived(insertion)}
  {const ends = $derived([cardWidth, 100 - cardWidth])}
  {const side = $derived(receivedAt === null ? from : 1 - from)}
  {const direction = $derived(isWide ? 2 * side - 1 : 0)}
  <g style={getAuthorStyle(from)}>
    <g
      class={['path', { 'in-flight': receivedAt === null }]}
      data-shared-id="{layout} path {character.id} {receivedAt}"
    >
      <marker id="{uid}-{from}" orient="auto" overflow="visible">
        <path d="M0 0-5-2.5v5z" />
      </marker>
      <line
        x1="{ends[from]}%"
        x2="{ends[1 - from]}%"
        y1={getY(sentAt)}
        y2={getY(delivered[index]!.receivedAt ?? sentAt)}
        marker-end="url(#{uid}-{from})"
      />
    </g>
    <g
      style:transform="{place(50 + 5 * direction, getLabelY(message))} translateX({22 *
        direction}px)"
    >
      <g
        class="operation"
        data-shared-id="{layout} operation {character.id}"
        data-from="{layout} {from} {sentAt} {character.id}"
      >
        <rect
          x={isWide ? -47 : -41}
          y="-10"
          width={isWide ? 94 : 82}
          height="20"
          rx={from ? 3 : 10}
        />
        <text y="4.5" font-size={isWide ? 14 : 12}>
          {character.value}
          {formatPosition(addressing, insertion)}
        </text>
      </g>
    </g>
  </g>
{/each}
{#if isMerged}
  <text
    class={['outcome sign', { wrong: ada !== ben, right: ada === ben }]}
    x="50%"
    y={height - 11}
    data-shared-id="{layout} sign"
  >
    {ada === ben ? '=' : '≠'}
  </text>
{/if}

<style>
.card {
  fill: var(--card);
}
.shared {
  fill: var(--tint);
}
.letter,
.position,
.outcome,
.centred,
.operation text {
  text-anchor: middle;
}
.letter,
.outcome,
.operation text,
.pointer text {
  font-weight: 700;
}
.position {
  font-size: 12px;
  fill: var(--soft);
}
.outcome {
  font-size: 18px;
}
.sign {
  font-size: 28px;
}
.right {
  fill: var(--fresh-ink);
}
.pointer {
  --tone: var(--fresh-ink);
}
.lost {
  --tone: var(--danger-ink);
}
.pointer :is(line, path, rect) {
  fill: none;
  stroke: var(--tone);
  stroke-width: 2;
  stroke-linecap: round;
}
.pointer text {
  font-size: 13px;
  text-anchor: end;
  fill: var(--tone);
}
.path path {
  fill: var(--own);
}
.path line {
  stroke: var(--own);
  stroke-width: 2;
}
.in-flight line {
  stroke-dasharray: 3 6;
}
.operation rect {
  fill: var(--own-wash);
  stroke: var(--own);
  stroke-width: 1.5;
}
.operation text {
  fill: var(--own-ink);
}
</style>
