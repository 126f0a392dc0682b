<script lang="ts">
import Machine from '#drawing/Machine.svelte';

/** For a topic that has no drawing of its own yet: two machines and a wire. */
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  <path d="M78 60h52" />
  <g transform="translate(56 58)"><Machine width={44} gaze={[0.8, 0]} /></g>
  <g transform="translate(152 58)"><Machine width={44} gaze={[-0.8, 0]} /></g>
</svg>

<style>
path {
  stroke: var(--edge);
  stroke-width: 2.5;
}
</style>
