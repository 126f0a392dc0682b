<script lang="ts">
import type { Component } from 'svelte';
import type { ViewProps } from './view.ts';

/** A view in the place of a stage, on a slide or in an export. */
const { view: View }: { view: Component<ViewProps> } = $props();
</script>

<div class="view sheet">
  <!-- Slides and exports take their origin and scale from a stage's picture. -->
  <svg class="picture" aria-hidden="true"></svg>
  <div class="content"><View isStatic hidesLaterFrames /></div>
</div>

<style>
.view {
  position: relative;
  height: 330px;
}
.picture,
.content {
  position: absolute;
  inset: 0;
  height: 100%;
}
.content {
  container-type: size;
}
</style>
