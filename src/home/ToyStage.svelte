<script lang="ts">
import { onMount } from 'svelte';
import Hat from '../drawing/Hat.svelte';
import Machine from '../drawing/Machine.svelte';
import Packet from '../drawing/Packet.svelte';
import SharedElement from '../drawing/SharedElement.svelte';
import Value from '../drawing/Value.svelte';
import { isWatched } from '../player/motion.ts';
import type { StageProps } from '../player/stage.ts';
import { memberName } from '../topics/paxos/engine/game/names.ts';
import { idle } from './idle.ts';
import { type Piece, toyView } from './toy-view.ts';

/** Three machines on a wire. All is drawn for one width, and scales. */
const { frame }: StageProps = $props();
const view = $derived(toyView(frame));

const WIDTH = 144;
const HEIGHT = WIDTH * 1.84;
const TOP = 40;
const MIDDLE = TOP + HEIGHT / 2;
/** Of what a machine remembers, and of the wire. */
const MEMORY = TOP + HEIGHT * 0.735;
const WIRE = TOP + HEIGHT + 46;
const across = (member: number) => 84 + member * 244;

function placeOf({ member, place }: Piece): { x: number; y: number } {
  const x = across(member);
  if (place === 'memory') return { x, y: MEMORY + (view.machines[member]!.silent ? 8 : 0) };
  return { x: place === 'wire' ? x : x + 66, y: WIRE };
}

let picture: SVGElement;
/** What a machine does when nobody plays: which one, and what. */
let pastime = $state<{ member: number; does: 'blink' | 'glance' } | null>(null);
onMount(() =>
  idle(
    3,
    () => isWatched(picture),
    (now) => (pastime = now),
  ),
);
const lookOf = (member: number): readonly [number, number] =>
  pastime?.member === member && pastime.does === 'glance' ? [-1, 0.6] : view.machines[member]!.look;
</script>

<svg bind:this={picture} class="picture" viewBox="0 0 712 380" role="img" aria-label={view.label}>
  <path class="wire" d="M{across(0)} {WIRE - 32}v16l16 16H{across(2) - 16}l16-16v-16M{across(1)} {WIRE - 32}v32" />
  {#each view.machines as { silent }, member (member)}
    <rect class="place" x={across(member) - WIDTH / 2 - 9} y={TOP - 9} width={WIDTH + 18} height={HEIGHT + 27} rx="18" />
    <text class="name" x={across(member) + WIDTH / 2 + 17} y={TOP + 9}>{memberName(member)}</text>
    <SharedElement name="machine {member}" x={across(member)} y={MIDDLE}>
      <g class:blink={pastime?.member === member && pastime.does === 'blink'}>
        <Machine width={WIDTH} isSilent={silent} gaze={lookOf(member)} />
      </g>
    </SharedElement>
  {/each}
  {#if view.leader !== null}
    <SharedElement name="hat" x={across(view.leader)} y={TOP + 6}><Hat width={WIDTH * 0.86} /></SharedElement>
  {/if}
  {#each view.pieces.filter(({ sender }) => sender !== undefined) as piece (piece.name)}
    {@const { x, y } = placeOf(piece)}
    <g class="trail" transform="translate({x + 62 * Math.sign(across(piece.sender!) - x)} {y})">
      {#if piece.colour}<Value colour={piece.colour} size={42} state="trail" />{:else}<Packet text="" width={48} height={32} state="trail" />{/if}
    </g>
  {/each}
  {#each view.pieces as piece (piece.name)}
    {@const { x, y } = placeOf(piece)}
    <SharedElement name={piece.name} {x} {y} from={piece.from} to={piece.to} verticalFirst={piece.place !== 'memory'}>
      {#if piece.colour}
        <Value colour={piece.colour} size={piece.place === 'memory' ? 74 : 48} state={piece.lost ? 'lost' : 'held'} />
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
    font: 650 17px var(--mono);
  }
  @media (max-width: 700px) {
    .name {
      font-size: 25px;
    }
  }
  @media (max-width: 360px) {
    .name {
      font-size: 31px;
    }
  }
  /* Where nothing is seen to move, this says where it came from. */
  .trail {
    display: none;
  }
  @media (prefers-reduced-motion: reduce) {
    .trail {
      display: inline;
    }
  }
  /* Eyes turn before anything else moves. Of what is drawn as an eye, the line alone is not round. */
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
