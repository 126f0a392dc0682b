<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { hasNewPort } from '../../engine/call/facts.ts';
import type { CallState } from '../../engine/call/types.ts';
import { PEER_IDS, type PeerId } from '../../engine/pair.ts';
import { type CallLayout, getRelayPoint, OUTWARDS } from './layout.ts';
import PhoneScreen from './PhoneScreen.svelte';
import { type Pipe, planTraffic } from './traffic.ts';

interface Props {
  call: CallState;
  layout: CallLayout;
  /** Time in milliseconds, up to that of `call`. */
  now: number;
}
const { call, layout, now }: Props = $props();
const { isUpright, walls, bore } = $derived(layout);
const { isMobile, hasRelay } = $derived(call.settings);
const drawTraffic = $derived(planTraffic(call, layout));
const { pipes, tokens, crosses } = $derived(drawTraffic(now));
const isShifted = $derived(hasNewPort(call));

const getWallName = (side: PeerId): string =>
  side === 'a' ? 'Your router' : isMobile ? 'Mobile carrier' : 'Friend’s router';

function getPipeLabel({ side, secondsLeft }: Pipe): string {
  if (hasRelay) return '';
  if (secondsLeft !== null) return `closes in ${secondsLeft} s`;
  if (!isShifted) return side === 'a' ? 'open to your friend' : 'open to you';
  return side === 'b' ? 'a new port' : '';
}

/** A label stands above its pipe, or on a phone beside it. The pipe of a new port has it below. */
function placePipeLabel({ side, lane }: Pipe) {
  const outwards = OUTWARDS[side];
  if (isUpright) {
    const x = (isShifted ? layout.newLane : lane) + bore / 2 + 10;
    return { x, y: walls[side] + 44 * outwards + 5 };
  }
  const y = lane === layout.lane ? lane - bore / 2 - 12 : lane + bore / 2 + 23;
  return { x: walls[side] + 18 * outwards, y, 'text-anchor': side === 'a' ? 'start' : 'end' };
}
</script>

{#each PEER_IDS as side (side)}
  {const [x, y, width, height] = $derived(layout.homes[side])}
  {const [wall, outwards] = $derived([walls[side], OUTWARDS[side]])}
  <rect class="home" {x} {y} {width} {height} rx="10" />
  {#if isUpright}
    <rect class="wall" y={wall - 7} {width} height="14" />
    <g transform="translate(15 {wall + 8 * outwards})"><Machine width={26} isHeadOnly /></g>
    <text class="label soft" x={width} y={wall + 19 * outwards + 5} text-anchor="end">
      {getWallName(side)}
    </text>
  {:else}
    <rect class="wall" x={wall - 9} {y} width="18" {height} />
    <g transform="translate({wall} {y + 16})">
      <Machine width={36} isHeadOnly gaze={[outwards, 0]} />
    </g>
    <text
      class="label soft"
      x={wall + 17 * outwards}
      y={y + height - 6}
      text-anchor={side === 'a' ? 'start' : 'end'}
    >
      {getWallName(side)}
    </text>
  {/if}
  <text class="strong name {side}" x={layout.names[side][0]} y={layout.names[side][1]}>
    {side === 'a' ? 'You' : isUpright ? 'Friend' : 'Your friend'}
  </text>
{/each}
{#each pipes as pipe (pipe.side)}
  <path class="pipe {pipe.side}" d={pipe.path} stroke-width={pipe.bore + 5} />
  <path class="pipe inside {pipe.side}" d={pipe.path} stroke-width={pipe.bore} />
  <text class="tag {pipe.side}" {...placePipeLabel(pipe)}>{getPipeLabel(pipe)}</text>
{/each}
{#each tokens as { key, author, transform, opacity } (key)}
  <path class="packet {author}" d="M-13-8H5L13 0 5 8H-13z" {transform} {opacity} />
{/each}
{#each crosses as [x, y], i (i)}
  {#each ['halo', 'cross'] as kind (kind)}
    <path class={kind} d="M{x - 8} {y - 8}l16 16m0-16l-16 16" />
  {/each}
{/each}
{#if hasRelay}
  {const [x, y] = $derived(getRelayPoint(layout))}
  <g transform="translate({x} {y})">
    <Machine width={isUpright ? 54 : 62} height={isUpright ? 76 : 88}>
      <text class="label bold" y="5" text-anchor="middle">Relay</text>
    </Machine>
  </g>
{/if}
{#each PEER_IDS as side (side)}<PhoneScreen {call} {side} {layout} {now} />{/each}

<style>
.a {
  --line: var(--a);
  --value: var(--blue);
  --words: var(--a-ink);
}
.b {
  --line: var(--b);
  --value: var(--pink);
  --words: var(--b-ink);
}
.home {
  fill: var(--tint);
}
.name,
.tag {
  fill: var(--words);
}
.name {
  text-anchor: middle;
}
.tag {
  font-weight: 700;
}
.pipe {
  fill: none;
  stroke: var(--line);
  stroke-linejoin: round;
}
.inside {
  stroke: color-mix(in oklab, var(--value) 36%, var(--card));
}
.packet {
  fill: var(--value);
  stroke: var(--line);
  stroke-width: 1.8;
  stroke-linejoin: round;
}
.halo,
.cross {
  stroke: var(--danger);
  stroke-width: 4.5;
  stroke-linecap: round;
}
.halo {
  stroke: var(--card);
  stroke-width: 9;
}
</style>
