<script lang="ts">
import type { AnyScenario } from '#core/engine.ts';
import PlaybackControls from './PlaybackControls.svelte';
import type { Player } from './player.svelte.ts';
import ScenarioMenu from './ScenarioMenu.svelte';
import type { FigureSpec } from './stage.ts';

interface Props {
  player: Player;
  root: HTMLElement;
  id: string;
  scenarios: readonly AnyScenario[];
  /** Loads the figure-specific controls. */
  loadExtraControls: FigureSpec['loadMoreControls'];
  comparing: boolean;
  /** Whether there is no other branch to compare with. */
  isOnlyBranch: boolean;
  expanded: boolean;
  onscenario: (scenario: AnyScenario) => Promise<void>;
  onfile: (file: File) => void;
  onlist: () => void;
  onkeys: () => void;
  /** Opens the formal view; `undefined` if the figure has none. */
  onformal: (() => void) | undefined;
  oncompare: () => void;
  onexpand: () => void;
}
const p: Props = $props();
let status = $state('');
let picker: HTMLInputElement;

function onpick({ currentTarget: input }: Event & { currentTarget: HTMLInputElement }) {
  const [file] = input.files ?? [];
  input.value = '';
  if (file) p.onfile(file);
}

async function exportAs(kind: 'svg' | 'png' | 'json') {
  const name = `${p.id}-${p.player.scenario.id}-${p.player.index}.${kind}`;
  try {
    // Loaded when asked for: few readers export.
    const { exportSvg, exportPng, exportRun, downloadFile } = await import('./share/export.ts');
    if (kind === 'json') downloadFile(name, exportRun(p.player));
    else {
      const svg = await exportSvg(p.root, p.player.caption);
      downloadFile(
        name,
        kind === 'svg' ? new Blob([svg], { type: 'image/svg+xml' }) : await exportPng(svg),
      );
    }
    status = `Saved ${name}.`;
  } catch (error) {
    status = `Could not export: ${error instanceof Error ? error.message : error}`;
  }
}
</script>

<div class="panel">
  <div class="narrow">
    <ScenarioMenu player={p.player} scenarios={p.scenarios} onscenario={p.onscenario} />
    <button
      type="button"
      class="button"
      aria-pressed={p.comparing}
      disabled={p.isOnlyBranch}
      onclick={p.oncompare}
    >
      Compare branches
    </button>
    {#if p.onformal}<button type="button" class="button" onclick={p.onformal}>
        Formal view
      </button>{/if}
    <button type="button" class="button" aria-pressed={p.expanded} onclick={p.onexpand}>
      {p.expanded ? 'Shrink' : 'Expand'}
    </button>
    <PlaybackControls player={p.player} />
  </div>
  <div>
    <button type="button" class="button" onclick={p.onlist}>Show as list</button>
    <button type="button" class="button" onclick={() => exportAs('svg')}>Export SVG</button>
    <button type="button" class="button" onclick={() => exportAs('png')}>Export PNG</button>
    <button type="button" class="button" onclick={() => exportAs('json')}>
      Export run as JSON
    </button>
    <button type="button" class="button" onclick={() => picker.click()}>
      Open an exported run…
    </button>
    <input type="file" accept=".json" hidden bind:this={picker} onchange={onpick} />
    <button type="button" class="button" onclick={p.onkeys}>Keys</button>
  </div>
  <p role="status">{status}</p>
  {#if p.loadExtraControls}
    {#await p.loadExtraControls() then { default: Extra }}
      <Extra open={p.onscenario} />
    {/await}
  {/if}
</div>

<style>
.panel {
  padding: 12px 20px;
  background: var(--well);
  font-size: 14px;
}
.panel > div {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.panel .narrow {
  margin-bottom: 8px;
}
button {
  font-size: 14px;
}
p {
  margin: 6px 0 0;
  color: var(--soft);
}
p:empty {
  display: none;
}
@container (min-width: 700px) {
  .panel .narrow {
    display: none;
  }
}
</style>
