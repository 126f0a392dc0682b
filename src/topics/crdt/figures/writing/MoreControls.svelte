<script lang="ts">
import { withBase } from '#core/base-path.ts';
import Button from '#drawing/controls/Button.svelte';
import Menu from '#drawing/controls/Menu.svelte';
import type { FigureControlsProps } from '#player/stage.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import { toolsByFigure } from './invitation.svelte.ts';

/** The simulator's part of the More panel: other algorithms, and sharing. */
const { open }: FigureControlsProps<typeof sessionEngine> = $props();
const { stage, choice, invitation } = $derived(toolsByFigure.get(open)!);
const { networks, config } = $derived(stage.frame.state);
const others = $derived(networks.filter((_, i) => i !== choice.compared[0]));
/** A third-party frame cannot reach this site's tabs. */
const isInIframe = window.parent !== window;
</script>

<div class="figure-controls">
  {#if others.length > 1}
    <Menu
      label="Compare the causal tree with"
      options={others.map(({ algorithm }) => [algorithm.id, algorithm.title] as const)}
      value={config.algorithms[choice.compared[1]!]}
      onchange={(id) => choice.compareWith(id)}
    />
  {/if}
  {#if config.authors.length === 2}
    <div class="row">
      {#if isInIframe}
        <a href={withBase('/simulators/crdt/')} target="_blank">Edit from two tabs or devices</a>
      {:else if invitation.sharing?.author == null}
        Let Ben edit in
        <Button onclick={() => invitation.openTab()}>Another tab</Button>
        <Button onclick={() => invitation.openPairingDialog()}>Another device</Button>
      {:else}
        <Button onclick={() => invitation.sharing?.leave()}>Stop sharing</Button>
      {/if}
    </div>
  {/if}
</div>

<style>
.figure-controls {
  padding: 8px 0 0;
}
</style>
