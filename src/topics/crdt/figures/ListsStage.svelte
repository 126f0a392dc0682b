<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { isFullySynced } from '../engine/session/captions.ts';
import type { SessionFrame } from '../scripted-session.ts';
import ListCard, { getHeight } from './writing/ListCard.svelte';
import { listLines } from './writing/lines.ts';

/** Stage with a list on each of two phones; after the sync, the merged list in two algorithms. */
const { frame, scenario }: StageProps = $props();
const current = $derived((frame as SessionFrame).state);
const connected = $derived(current.online.every(Boolean));
/** Whether the phone that the frame is about has the other’s lines. */
const hasReceived = $derived(connected && frame.events[0]?.kind === 'delivered');
const isSynced = $derived(hasReceived && isFullySynced(current));

/** CSS pixels. */
const HEIGHT = 284;
const GROUND_Y = 260;
const PHONE_WIDTH = 112;
const TOP = 52;
/** Percent of the picture's width. */
const CARD_LEFTS = [14, 54] as const;
const CARD_WIDTH = 32;

const merged = $derived(
  [0, 1].map((algorithm) => listLines(current, algorithm, current.focusedAuthor)),
);
const height = $derived(getHeight(merged[0]!.filter(({ text }) => text).length));
/** Curves from each line of the left list to the same line of the right one. */
const connectors = $derived(
  merged[0]!.flatMap((line, i) => {
    const j = merged[1]!.findIndex(({ key }) => key === line.key);
    return line.text
      ? [{ ...line, d: `M0 ${getLineY(i)}C50 ${getLineY(i)} 50 ${getLineY(j)} 100 ${getLineY(j)}` }]
      : [];
  }),
);
const getLineY = (line: number) => getHeight(line) + 10;
const titles = $derived(current.networks.slice(0, 2).map(({ algorithm }) => algorithm.title));
const rows = $derived(
  current.networks.map(({ algorithm }, i) => ({
    title: algorithm.title,
    list: listLines(current, i, current.focusedAuthor)
      .map(({ text }) => text)
      .filter(Boolean),
  })),
);
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT}>
  {#snippet picture()}
    <SharedElement name="tunnel" x={connected ? '-50%' : '25%'} y={GROUND_Y}>
      <path class="inside" d="M-70 0V-168A70 80 0 0 1 70 -168V0z" />
      <path class="arch" d="M-74 0V-168A74 84 0 0 1 74 -168V0" />
    </SharedElement>
    {#if hasReceived}
      {#each current.config.authors as name, i (name)}
        <SharedElement name="phone {i}" x={i === 0 ? '6%' : '94%'} y={TOP + 60}><Machine width={38} isHeadOnly gaze={[i === 0 ? 1 : -1, 0]} /></SharedElement>
        <SharedElement name="name {i}" x={i === 0 ? '6%' : '94%'} y={TOP + 104}><text class="label name">{name}</text></SharedElement>
      {/each}
      <text class="strong" x="{CARD_LEFTS[0]}%" y="20">{titles[0]}</text>
      <text class="small" x="{CARD_LEFTS[0]}%" y="40">as in Automerge</text>
      <ListCard name="line" lines={merged[0]!} x={CARD_LEFTS[0]} width={CARD_WIDTH} y={TOP} {height} />
      {#if isSynced}
        <text class="strong" x="{CARD_LEFTS[1]}%" y="20">{titles[1]}</text>
        <text class="small" x="{CARD_LEFTS[1]}%" y="40">as in Loro</text>
        <svg x="{CARD_LEFTS[0] + CARD_WIDTH}%" y={TOP} width="{CARD_LEFTS[1] - CARD_LEFTS[0] - CARD_WIDTH}%" {height} viewBox="0 0 100 {height}" preserveAspectRatio="none">
          {#each connectors as { key, d, author } (key)}<path class="thread by-{author?.index}" {d} />{/each}
        </svg>
        <ListCard name="other" from="line" lines={merged[1]!} x={CARD_LEFTS[1]} width={CARD_WIDTH} y={TOP} {height} />
      {/if}
    {:else}
      <line class="rail" x1="0" x2="100%" y1={GROUND_Y} y2={GROUND_Y} />
      <line class="wire" x1="25%" x2="75%" y1="94" y2="94" />
      {#if !connected}<SharedElement name="cross" x="50%" y={94}><path class="cross" d="M-9 -9L9 9M9 -9L-9 9" /></SharedElement>{/if}
      {#each current.config.authors as name, i (name)}
        {@const x = 25 + i * 50}
        <SharedElement name="phone {i}" x="{x}%" y={GROUND_Y - 107}><Machine width={PHONE_WIDTH} gaze={[i === 0 ? 0.8 : -0.8, 0]} /></SharedElement>
        <svg x="{x}%" overflow="visible">
          <svg x={-PHONE_WIDTH / 2 + 6} width={PHONE_WIDTH - 12} height={HEIGHT} overflow="visible">
            <ListCard name="line" lines={listLines(current, 0, i)} x={0} width={100} y={GROUND_Y - getHeight(3) - 8} height={getHeight(3)} />
          </svg>
        </svg>
        <SharedElement name="name {i}" x="{x}%" y={GROUND_Y + 19}><text class="label name">{i === 0 && !connected ? `${name}, in a tunnel` : name}</text></SharedElement>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if isSynced}
      <h3>All five algorithms</h3>
      <table>
        <tbody>
          {#each rows as { title, list } (title)}<tr><th scope="row">{title}</th><td>{list.join(', ')}</td></tr>{/each}
        </tbody>
      </table>
    {/if}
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
  .thread {
    fill: none;
    stroke: var(--a);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }
  .by-1 {
    stroke: var(--b);
    stroke-dasharray: 5 4;
  }
</style>
