<script lang="ts">
import { onMount, untrack } from 'svelte';
import QrCode from '../../../../player/QrCode.svelte';
import { openRoom } from '../../../../player/room.ts';
import { Direct } from './direct.ts';
import type { Sharing } from './sharing.svelte.ts';
import { room } from './wires.ts';

/**
 * Lets another device in, by one code where this host has rooms, and else by one there and one back;
 * or, on that device, answers the `offer` that has led there.
 */
interface Props {
  sharing: Sharing;
  offer?: string | undefined;
  onclose: () => void;
}
const { sharing, offer, onclose }: Props = $props();

/** What the code says: an address, or an answer. */
let code = $state('');
let direct = $state.raw<Direct>();
let answer = $state('');
let trouble = $state('');
let scanning = $state(false);
let dialog: HTMLDialogElement;
let video: HTMLVideoElement | undefined = $state();
const closed = new AbortController();
let takeAway = () => {};

const page = (connection: string) => `/embed/crdt/blank/?together#${connection}`;

async function invite() {
  const open = await openRoom();
  if (open) {
    takeAway = sharing.connect(room(open.name, open.key));
    code = open.getUrl(page(`room=${open.name}.${open.key}`));
    return;
  }
  direct = new Direct();
  code = new URL(page(`direct=${await direct.offer()}`), location.href).href;
  takeAway = sharing.connect(direct.connect);
}

async function reply(to: string) {
  const own = new Direct();
  code = await own.answer(to);
  takeAway = sharing.connect(own.connect, true);
}

/** Two devices that reach each other do so in a second or two. */
const PATIENCE = 10_000;
const APART =
  'The two do not reach each other. Some networks keep devices apart; a phone’s hotspot does not.';

async function accept() {
  trouble = '';
  try {
    await direct!.accept(answer);
    const late = setTimeout(() => (trouble = APART), PATIENCE);
    closed.signal.onabort = () => clearTimeout(late);
  } catch (error) {
    trouble = (error as Error).message;
  }
}

async function look() {
  scanning = true;
  trouble = '';
  const { scan } = await import('./scan.ts');
  try {
    answer = await scan(video!, closed.signal);
    await accept();
  } catch {
    if (!closed.signal.aborted) trouble = 'This browser gives no camera. The answer can be pasted.';
  }
  scanning = false;
}

const before = untrack(() => sharing.met);
$effect(() => {
  if (sharing.met > before) dialog.close();
});
onMount(() => {
  dialog.showModal();
  (offer ? reply(offer) : invite()).catch(({ message }) => (trouble = message));
  return () => {
    closed.abort();
    takeAway();
  };
});
</script>

<dialog bind:this={dialog} aria-labelledby="device" {onclose} onkeydown={(event) => event.stopPropagation()}>
  <h3 id="device">{offer ? 'One more code, and you write together' : 'On another device'}</h3>
  <div class="code">
    {#if scanning}
      <!-- svelte-ignore a11y_media_has_caption -->
      <video bind:this={video} playsinline aria-label="What the camera sees"></video>
    {:else if code}
      <QrCode text={code} label={offer ? 'The answer, as a code' : `A code for ${code}`} />
    {/if}
  </div>
  <div class="words">
    {#if offer}
      <p>Hold this code before the camera of the first device. If it has none, send it the answer as text.</p>
      <button type="button" onclick={() => navigator.clipboard.writeText(code)}>Copy the answer</button>
    {:else if code}
      <p>Scan this code with a phone in the same network, or open <a href={code} target="_blank">its link</a> there.</p>
      {#if direct}
        <p>The two devices talk directly to each other. Nothing goes over a server, so the phone has to answer with a code of its own.</p>
        <button type="button" disabled={scanning} onclick={look}>Scan the answer</button>
        <input aria-label="The answer" placeholder="or paste it here" bind:value={answer} oninput={accept} />
      {:else}
        <p>What you write goes through the computer that this page comes from, and no further.</p>
      {/if}
    {/if}
    <p class="trouble" role="alert">{trouble}</p>
  </div>
  <button type="button" class="close" onclick={() => dialog.close()}>Close</button>
</dialog>

<style>
  dialog {
    width: min(620px, calc(100vw - 32px));
    box-sizing: border-box;
    max-height: calc(100dvh - 32px);
    margin: auto;
    padding: 20px 24px;
    border: 1.5px solid var(--edge);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font-size: 16px;
  }
  dialog[open] {
    display: grid;
    grid-template: auto 1fr auto / 240px 1fr;
    gap: 12px 24px;
  }
  dialog::backdrop {
    background: color-mix(in oklab, var(--board), transparent 25%);
  }
  h3 {
    grid-column: 1 / -1;
    margin: 0;
  }
  .code {
    grid-row: 2 / 4;
    width: 240px;
    height: 240px;
  }
  video {
    width: 100%;
    height: 100%;
    object-fit: cover;
  }
  .words {
    min-width: 0;
  }
  p {
    margin: 0 0 10px;
  }
  a {
    color: var(--accent);
  }
  input {
    box-sizing: border-box;
    width: 100%;
    min-height: 40px;
    margin-top: 8px;
    padding: 0 10px;
    border: 1.5px solid var(--edge);
    border-radius: 6px;
    background: var(--paper);
    color: var(--ink);
    font: 15px var(--sans);
  }
  .trouble {
    min-height: 1.4em;
    margin: 6px 0 0;
  }
  .close {
    justify-self: end;
  }
  @media (max-width: 560px) {
    dialog[open] {
      grid-template: none / 1fr;
    }
    .code {
      grid-row: auto;
      justify-self: center;
    }
  }
</style>
