<script lang="ts">
import { onMount } from 'svelte';
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Value from '#drawing/Value.svelte';
import { shouldAnimate } from '#player/motion/motion.ts';
import type { StageProps } from '#player/stage.ts';
import { memberName } from '#topics/paxos/engine/game/names.ts';
import type { Attempt } from './attempt.ts';
import { createHomeGameView, type Token } from './home-game-view.ts';
import { startIdleAnimations } from './idle.ts';

/** Three machines on a wire. All is drawn for one width, and scales. */
const { frame }: StageProps<Attempt['engine']> = $props();
const view = $derived(createHomeGameView(frame));

const WIDTH = 144;
const HEIGHT = WIDTH * 1.84;
const TOP = 40;
const MIDDLE = TOP + HEIGHT / 2;
/** Vertical positions of a machine's stored value and of the wire. */
const MEMORY_Y = TOP + HEIGHT * 0.735;
const WIRE_Y = TOP + HEIGHT + 46;
const getMachineX = (member: number) => 84 + member * 244;

function getPosition({ member, place }: Token): { x: number; y: number } {
  const x = getMachineX(member);
  if (place === 'memory') return { x, y: MEMORY_Y + (view.machines[member]!.silent ? 8 : 0) };
  return { x: place === 'wire' ? x : x + 66, y: WIRE_Y };
}

let picture: SVGElement;
/** Current idle animation; `null` between animations. */
let idleAnimation = $state<{ member: number; kind: 'blink' | 'glance' } | null>(null);
onMount(() =>
  startIdleAnimations(
    3,
    () => shouldAnimate(picture),
    (now) => (idleAnimation = now),
  ),
);
const getGaze = (member: number): readonly [number, number] =>
  idleAnimation?.member === member && idleAnimation.kind === 'glance'
    ? [-1, 0.6]
    : view.machines[member]!.gaze;
</script>

<svg
  bind:this={picture}
  class="picture"
  data-destructive
  viewBox="0 0 712 380"
  role="img"
  aria-label={view.label}
>
  <path
    class="wire"
    d="M{getMachineX(0)} {WIRE_Y - 32}v16l16 16H{getMachineX(2) - 16}l16-16v-16M{getMachineX(
      1,
    )} {WIRE_Y - 32}v32"
  />
  {#each view.machines as { silent }, member (member)}
    <rect
      class="place"
      x={getMachineX(member) - WIDTH / 2 - 9}
      y={TOP - 9}
      width={WIDTH + 18}
      height={HEIGHT + 27}
      rx="18"
    />
    <text class="name" x={getMachineX(member) + WIDTH / 2 + 17} y={TOP + 9}>
      {memberName(member)}
    </text>
    <SharedElement name="machine {member}" x={getMachineX(member)} y={MIDDLE}>
      <g class:blink={idleAnimation?.member === member && idleAnimation.kind === 'blink'}>
        <Machine width={WIDTH} isSilent={silent} gaze={getGaze(member)} />
      </g>
    </SharedElement>
  {/each}
  {#if view.leader !== null}
    <SharedElement name="hat" x={getMachineX(view.leader)} y={TOP + 6}>
      <Hat width={WIDTH * 0.86} />
    </SharedElement>
  {/if}
  {#each view.tokens.filter(({ sender }) => sender !== undefined) as token (token.name)}
    {@const { x, y } = getPosition(token)}
    <g
      class="trail"
      transform="translate({x + 62 * Math.sign(getMachineX(token.sender!) - x)} {y})"
    >
      {#if token.colour}<Value colour={token.colour} size={42} state="trail" />{:else}<Packet
          text=""
          width={48}
          height={32}
          state="trail"
        />{/if}
    </g>
  {/each}
  {#each view.tokens as token (token.name)}
    {@const { x, y } = getPosition(token)}
    <SharedElement
      name={token.name}
      {x}
      {y}
      from={token.from}
      to={token.to}
      verticalFirst={token.place !== 'memory'}
    >
      {#if token.colour}
        <Value
          colour={token.colour}
          size={token.place === 'memory' ? 74 : 48}
          state={token.isLost ? 'lost' : 'held'}
        />
      {:else}
        <Packet text="?" width={54} height={36} />
      {/if}
    </SharedElement>
  {/each}
</svg>

<style>
.place {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.6;
}
.wire {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2.5;
  stroke-linejoin: round;
}
.name {
  font: 650 18px var(--mono);
}
@container (max-width: 499px) {
  .name {
    font-size: 26px;
  }
}
@container (max-width: 329px) {
  .name {
    font-size: 35px;
  }
}
/* With reduced motion, a trail shows where a token came from. */
.trail {
  display: none;
}
@media (prefers-reduced-motion: reduce) {
  .trail {
    display: inline;
  }
}
/* Eyes move before anything else. The dividing line has the same class, but no `rx`. */
g :global(.eye[rx]) {
  transform-box: fill-box;
  transform-origin: center;
  transition:
    x 120ms,
    y 120ms,
    transform 70ms;
}
.blink :global(.eye[rx]) {
  transform: scaleY(0.08);
}
@media (prefers-reduced-motion: reduce) {
  g :global(.eye[rx]) {
    transition: none;
  }
}
</style>
