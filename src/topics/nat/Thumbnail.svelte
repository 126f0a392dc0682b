<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';

/** Illustration of a packet between two hosts behind NATs, passing the hole that it punched. */
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  <path d="M62 8v34M62 76v34M139 8v102" />
  <g transform="translate(28 59)"><Machine width={37} gaze={[0.8, 0]} /></g>
  <g transform="translate(180 59)"><Machine width={37} gaze={[-0.8, 0]} /></g>
  <g transform="translate(66 59)"><Packet text="" width={29} height={20} state="trail" /></g>
  <g transform="translate(111 59)"><Packet text="" width={36} height={20} /></g>
</svg>

<style>
path {
  stroke: var(--wall);
  stroke-width: 7;
}
</style>
