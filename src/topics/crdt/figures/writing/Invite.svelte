<script lang="ts">
import { onMount } from 'svelte';
import { roomTransport, tabTransport } from './channels.ts';
import type { Sharing } from './sharing.svelte.ts';

/** Buttons for sharing the text with another tab or device, and the status of the connection. */
interface Props {
  sharing: Sharing | undefined;
  /** Returns the `Sharing` instance, which it creates on first use. */
  share: () => Promise<Sharing>;
  names: readonly string[];
}
const { sharing, share, names }: Props = $props();
/** Whether the figure is embedded; a third-party frame cannot reach this site's tabs. */
let isInIframe = $state(false);

/** Props of the pairing dialog; `undefined` while it is closed. */
let pairing = $state<{ readonly offer?: string }>();

async function openTab() {
  const name = crypto.getRandomValues(new Uint32Array(2)).join('-');
  // Opened before any `await`, or popup blockers intervene.
  window.open(`/embed/crdt/blank/?together#tab=${name}`);
  (await share()).connect(tabTransport(name));
}

async function openPairingDialog(offer?: string) {
  await share();
  pairing = offer ? { offer } : {};
}

/** Joins the session that the URL's fragment names, if any. */
async function joinFromUrl() {
  isInIframe = window.parent !== window;
  const [, transport, address] = /^#(tab|room|direct)=(.+)$/.exec(location.hash) ?? [];
  const [, name, key] = /^(\w+)\.(\w+)$/.exec(address ?? '') ?? [];
  if (transport === 'tab') (await share()).connect(tabTransport(address!), true);
  if (transport === 'room' && name) (await share()).connect(roomTransport(name, key!), true);
  if (transport === 'direct') await openPairingDialog(address);
}
onMount(() => void joinFromUrl());
</script>

<!-- Closing the tab marks its author as offline. -->
<svelte:window
  onpagehide={() => sharing?.author != null && sharing.online && sharing.setOnline(false)}
/>
<div class="invite by-hand">
  {#if isInIframe}
    <p>
      On <a href="/embed/crdt/blank/" target="_blank">a page of its own</a> this text can be written in
      two tabs, or on two devices.
    </p>
  {:else if !sharing || sharing.author === null}
    <p aria-live="polite">{sharing?.notice || 'Write in this text from two places at once:'}</p>
    <button type="button" onclick={openTab}>Another tab</button>
    <button type="button" onclick={() => openPairingDialog()}>Another device</button>
  {:else}
    <p aria-live="polite">
      You write as {names[sharing.author]}. {names[1 - sharing.author]} writes in the other place.
    </p>
    <button type="button" onclick={() => sharing.leave()}>Go on alone</button>
  {/if}
</div>
{#if pairing && sharing}
  {#await import('./PairingDialog.svelte') then { default: PairingDialog }}
    <PairingDialog {sharing} offer={pairing.offer} onclose={() => (pairing = undefined)} />
  {/await}
{/if}

<style>
.invite {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
  margin-top: 8px;
}
.invite p {
  flex-basis: 100%;
  margin: 0;
}
</style>
