<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { haveAll } from '../engine/session/words.ts';
import type { SessionFrame } from '../told.ts';
import { linesOf } from './writing/lines.ts';
import Slip, { heightOf } from './writing/Slip.svelte';

/** Two phones with a list each; and once they have met, the one list that two rules make of both. */
const { frame, scenario }: StageProps = $props();
const here = $derived((frame as SessionFrame).state);
const connected = $derived(here.online.every(Boolean));
/** Whether the phone that the frame is about has the other’s lines. */
const met = $derived(connected && frame.events[0]?.kind === 'delivered');
const both = $derived(met && haveAll(here));

/** CSS pixels. */
const HEIGHT = 284;
const GROUND = 260;
const PHONE = 112;
const TOP = 52;
/** Shares of the picture. */
const SLIPS = [14, 54] as const;
const WIDTH = 32;

const merged = $derived([0, 1].map((algorithm) => linesOf(here, algorithm, here.copy)));
const height = $derived(heightOf(merged[0]!.filter(({ text }) => text).length));
/** From each line of the left list to the same line of the right one. */
const threads = $derived(
  merged[0]!.flatMap((line, i) => {
    const j = merged[1]!.findIndex(({ key }) => key === line.key);
    return line.text
      ? [{ ...line, d: `M0 ${lineAt(i)}C50 ${lineAt(i)} 50 ${lineAt(j)} 100 ${lineAt(j)}` }]
      : [];
  }),
);
const lineAt = (line: number) => heightOf(line) + 10;
const titles = $derived(here.networks.slice(0, 2).map(({ algorithm }) => algorithm.title));
const rows = $derived(
  here.networks.map(({ algorithm }, i) => ({
    title: algorithm.title,
    list: linesOf(here, i, here.copy)
      .map(({ text }) => text)
      .filter(Boolean),
  })),
);
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT}>
  {#snippet picture()}
    <SharedElement name="tunnel" x={connected ? '-50%' : '25%'} y={GROUND}>
      <path class="inside" d="M-70 0V-168A70 80 0 0 1 70 -168V0z" />
      <path class="arch" d="M-74 0V-168A74 84 0 0 1 74 -168V0" />
    </SharedElement>
    {#if met}
      {#each here.config.authors as name, i (name)}
        <SharedElement name="phone {i}" x={i === 0 ? '6%' : '94%'} y={TOP + 60}><Machine width={38} isHeadOnly gaze={[i === 0 ? 1 : -1, 0]} /></SharedElement>
        <SharedElement name="name {i}" x={i === 0 ? '6%' : '94%'} y={TOP + 104}><text class="label name">{name}</text></SharedElement>
      {/each}
      <text class="strong" x="{SLIPS[0]}%" y="20">{titles[0]}</text>
      <text class="small" x="{SLIPS[0]}%" y="40">as in Automerge</text>
      <Slip name="line" lines={merged[0]!} x={SLIPS[0]} width={WIDTH} y={TOP} {height} />
      {#if both}
        <text class="strong" x="{SLIPS[1]}%" y="20">{titles[1]}</text>
        <text class="small" x="{SLIPS[1]}%" y="40">as in Loro</text>
        <svg x="{SLIPS[0] + WIDTH}%" y={TOP} width="{SLIPS[1] - SLIPS[0] - WIDTH}%" {height} viewBox="0 0 100 {height}" preserveAspectRatio="none">
          {#each threads as { key, d, author } (key)}<path class="thread by-{author?.place}" {d} />{/each}
        </svg>
        <Slip name="other" from="line" lines={merged[1]!} x={SLIPS[1]} width={WIDTH} y={TOP} {height} />
      {/if}
    {:else}
      <line class="rail" x1="0" x2="100%" y1={GROUND} y2={GROUND} />
      <line class="wire" x1="25%" x2="75%" y1="94" y2="94" />
      {#if !connected}<SharedElement name="cross" x="50%" y={94}><path class="cross" d="M-9 -9L9 9M9 -9L-9 9" /></SharedElement>{/if}
      {#each here.config.authors as name, i (name)}
        {@const x = 25 + i * 50}
        <SharedElement name="phone {i}" x="{x}%" y={GROUND - 107}><Machine width={PHONE} gaze={[i === 0 ? 0.8 : -0.8, 0]} /></SharedElement>
        <svg x="{x}%" overflow="visible">
          <svg x={-PHONE / 2 + 6} width={PHONE - 12} height={HEIGHT} overflow="visible">
            <Slip name="line" lines={linesOf(here, 0, i)} x={0} width={100} y={GROUND - heightOf(3) - 8} height={heightOf(3)} />
          </svg>
        </svg>
        <SharedElement name="name {i}" x="{x}%" y={GROUND + 19}><text class="label name">{i === 0 && !connected ? `${name}, in a tunnel` : name}</text></SharedElement>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if both}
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
