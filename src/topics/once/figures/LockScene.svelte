<script lang="ts">
import Door from '#drawing/Door.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import {
  checksTokens,
  type LockEvent,
  type LockState,
  listLostWrites,
  WORKER_NAMES,
} from '../engine/lock.ts';

/** Two workers with the store between them, and the lock above its holder. 168 px high. */
interface Props {
  lock: LockState;
  /** Last event of the frame. */
  event: LockEvent | undefined;
}
const { lock, event }: Props = $props();
const { fence, release, nouns } = $derived(lock.config);
const lostNames = $derived(listLostWrites(lock));
const hasTokens = $derived(checksTokens(fence));

/** Horizontal position at a distance from the worker's own edge, both in percent. */
const getX = (worker: number, distance: number): string => `${worker ? 100 - distance : distance}%`;
const WORKER_X = 9;
const PATH_Y = 72;
const note = $derived.by(() => {
  if (!hasTokens) return fence === 'cas' ? 'compares the value' : '';
  return lock.highestToken ? `has seen token ${lock.highestToken}` : 'has seen no token';
});

describePicture(() => ({
  Lock: release && (lock.holder === null ? 'free' : `held by ${WORKER_NAMES[lock.holder]}`),
  [`The ${nouns[0]}`]:
    [...lock.content].map((name) => `${nouns[1]} by ${name}`).join(', ') || 'empty',
  Lost: lostNames.map((name) => `${nouns[1]} by ${name}`).join(', '),
  'The storage service': note,
  Workers: lock.workers.map(
    ({ token, copy }, worker) =>
      `${WORKER_NAMES[worker]}: ${hasTokens && token !== null ? `token ${token}, ` : ''}${copy === null ? 'no copy' : copy ? `a copy with ${copy}` : 'an empty copy'}`,
  ),
}));
</script>

<rect class="sheet-of-paper" x="37.5%" y="38" width="25%" height="100" rx="5" />
<SharedElement name="store" x="50%" y={59}>
  <text class="label soft">the {nouns[0]}</text>
</SharedElement>
{#each [...lostNames, ...lock.content] as name, i (name)}
  {const isLost = $derived(lostNames.includes(name))}
  <SharedElement name="addition {name}" x="50%" y={91 + 27 * i} from="copy {name}">
    <text class={['label addition', { lost: isLost }]}>{nouns[1]} by {name}</text>
  </SharedElement>
{/each}
<text class="label note" x="50%" y="159">{note}</text>

{#each lock.workers as { token, copy }, worker (worker)}
  {const name = $derived(WORKER_NAMES[worker])}
  {const isActing = $derived(event?.worker === worker)}
  {const isAsleep = $derived(
    event !== undefined && !isActing && lock.holder !== worker && (token !== null || copy !== null),
  )}
  {const isRefused = $derived(isActing && event?.kind === 'refused')}
  <SharedElement name="worker {name}" x={getX(worker, WORKER_X)} y={86}>
    <Machine width={52} isSilent={isAsleep} gaze={[worker ? -1 : 1, 0]}>
      <text class="token" y="10">{hasTokens ? token : ''}</text>
    </Machine>
    <text class="label note" y="73">{name}{isAsleep ? ' paused' : ''}</text>
  </SharedElement>
  {#if fence !== 'none'}
    <svg x={getX(worker, 34.5)} y={PATH_Y - 16} overflow="visible">
      {#each [-20, 32] as y (y)}<rect
          class="wall"
          x="-3"
          {y}
          width="6"
          height={y < 0 ? 18 : 50}
        />{/each}
      <Door
        name="door {name}"
        open={!isRefused}
        opensTo={worker ? 'left' : 'right'}
        height={isRefused ? 32 : 16}
      />
    </svg>
  {/if}
  {#if isActing && event?.token !== undefined && (event.kind !== 'read' || fence === 'both')}
    <SharedElement name="request {name}" x={getX(worker, 25)} y={PATH_Y} from="worker {name}">
      <Packet
        text={hasTokens ? `${event.token}` : '+'}
        width={44}
        height={32}
        direction={worker ? 'left' : 'right'}
        state={isRefused ? 'lost' : 'moving'}
      />
    </SharedElement>
  {/if}
  {#if isRefused}<text class="word refused" x={getX(worker, 25)} y="108">rejected</text>{/if}
  {#if copy !== null}
    <SharedElement name="copy {name}" x={getX(worker, 25)} y={116} from="store">
      <rect class="sheet-of-paper" x="-23" y="-20" width="46" height="40" rx="4" />
      <text class="word soft" y="-4">copy:</text>
      <text class="word" y="12">{copy ? `with ${copy}` : 'empty'}</text>
    </SharedElement>
  {/if}
{/each}

{#if release}
  <SharedElement name="lock" x={lock.holder === null ? '50%' : getX(lock.holder, WORKER_X)} y={20}>
    <path class="shackle" d="M-7-2v-7a7 7 0 0 1 14 0v{lock.holder === null ? 1 : 7}" />
    <rect class="padlock" x="-12" y="-3" width="24" height="17" rx="3" />
  </SharedElement>
{/if}

<style>
text {
  text-anchor: middle;
}
.sheet-of-paper {
  fill: var(--card);
  stroke: var(--edge);
}
.addition,
.note,
.refused {
  font-weight: 700;
}
.lost,
.refused {
  fill: var(--danger-ink);
}
.lost {
  text-decoration: line-through;
}
.token {
  font-size: 28px;
  font-weight: 800;
}
.word {
  font-size: 13px;
}
.padlock {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
.shackle {
  fill: none;
  stroke: var(--wall);
  stroke-width: 3.5;
}
</style>
