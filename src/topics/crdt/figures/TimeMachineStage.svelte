<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import { withCustomConfig } from '../../../lab/engine.ts';
import type { StageProps } from '../../../player/stage.ts';
import type { MergingConfig } from '../engine/history/types.ts';
import type { MergingFrame } from '../history-scenarios.ts';
import EditGraph from './history/EditGraph.svelte';
import Hanging from './history/Hanging.svelte';
import Letters, { heightOf, middleOf } from './history/Letters.svelte';
import { mergingView } from './history/merging-view.ts';
import OwnEdits from './history/OwnEdits.svelte';
import Piece, { middleOf as middleInPiece } from './history/Piece.svelte';
import { paneWords } from './history/pane-words.ts';
import Rewriting from './history/Rewriting.svelte';

/** One history of edits, merged in three ways at once. */
const { frame, frames, scenario, controller }: StageProps = $props();
const view = $derived(mergingView(frame as MergingFrame));
const says = $derived(paneWords(frame as MergingFrame));
/** Which of the three a phone has room for. */
let chosen = $derived(scenario.id === 'long-fork' ? 0 : 2);

async function merge(config: MergingConfig) {
  await controller!.open(withCustomConfig(scenario, config));
  controller!.playToEnd('play');
}

/** CSS pixels. */
const HEIGHT = 340;
const LINE = 62;
const TOP = 61;
const ROOM = 173;
/** Shares of the picture. */
const WIDTH = 23.6;
const LEFT = [25.6, 51, 76.4] as const;

const high = $derived(heightOf(view.letters.length));
const panes = $derived([
  { id: 'ot', title: 'OT', does: 'rewrites places', keeps: 'a log of edits' },
  { id: 'crdt', title: 'CRDT', does: 'hangs up letters', keeps: view.kept },
  {
    id: 'eg-walker',
    title: 'Eg-walker',
    does: 'goes back to the fork',
    keeps: 'the text and the graph',
  },
]);
</script>

{#snippet pane(which: number, name: string, lane: string)}
  {#if which === 0}
    <svg x="0" y={TOP + 14} overflow="visible"><Piece name="{name} text" text={view.text} left /></svg>
    {#if view.rewriting}<Rewriting {name} view={view.rewriting} top={TOP + 34} room={ROOM - 34} />{/if}
  {:else if which === 1}
    <Letters {name} letters={view.letters} top={TOP} />
    <Hanging {name} runs={view.hung} from={lane} top={TOP + high} room={ROOM - high} hook={(letter) => middleOf(letter, view.letters.length)} />
  {:else}
    <svg x="0" y={TOP + 14} overflow="visible"><Piece name="{name} piece" text={view.piece} left /></svg>
    {#if view.tree}
      <rect class="fork" x="-8" y={TOP + 36} height={ROOM - 36} rx="6" />
      <Hanging {name} runs={view.tree} from={lane} top={TOP + 32} room={ROOM - 36} hook={(letter) => middleInPiece(view.whole ? letter : 0)} />
    {/if}
  {/if}
  {#each says[which]! as line, i (i)}<text class="says detail" y={TOP + ROOM + 16 + i * 18}>{line}</text>{/each}
{/snippet}

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT} overlay={controller && tabs}>
  {#snippet picture()}
    <g class="wide">
      <svg width="22%" height={HEIGHT} overflow="visible">
        <text class="title" y="22">What happened</text>
        <EditGraph name="lane" graph={view.graph} height={HEIGHT} />
      </svg>
      {#each panes as { id, title, does, keeps }, i (id)}
        <rect class="card" x="{LEFT[i]}%" width="{WIDTH}%" height={HEIGHT} rx="4" />
        <svg x="{LEFT[i]! + 1.6}%" width="{WIDTH - 3.2}%" height={HEIGHT} overflow="visible">
          <text class="title" y="27">{title}</text>
          <text class="label detail" y="48">{does}</text>
          {@render pane(i, id, 'lane')}
          <line class="rule detail" x2="100%" y1="286" y2="286" />
          <text class="small" y="305">keeps afterwards</text>
          <text class="keeps detail" y="325">{keeps}</text>
        </svg>
      {/each}
    </g>
    <g class="narrow">
      <EditGraph name="line" graph={view.graph} height={LINE} line />
      {#if !controller}<text class="title" y="98">{panes[chosen]!.title}</text>{/if}
      <rect class="card" y="112" width="100%" height={HEIGHT - 112} rx="4" />
      <svg x="4%" y="60" width="92%" height={HEIGHT - 60} overflow="visible">
        {@render pane(chosen, 'one', 'line')}
      </svg>
    </g>
  {/snippet}
  {#snippet panel()}
    {#if controller}<OwnEdits state={(frames[0] as MergingFrame).state} onmerge={merge} />{/if}
  {/snippet}
</Stage>

{#snippet tabs()}
  <section class="tabs" aria-label="Three ways to merge">
    {#each panes as { id, title }, i (id)}
      <button type="button" aria-pressed={i === chosen} data-name="pane-{id}" onclick={() => (chosen = i)}>{title}</button>
    {/each}
  </section>
{/snippet}

<style>
  .title {
    font: 800 19px var(--display);
    letter-spacing: -0.02em;
  }
  .card {
    fill: var(--card);
  }
  .keeps {
    font-weight: 700;
  }
  .says {
    font-size: 14px;
  }
  .fork {
    width: calc(100% + 16px);
    fill: none;
    stroke: var(--active-line);
    stroke-width: 2;
    stroke-dasharray: 5 4;
  }
  .narrow,
  .tabs {
    display: none;
  }
  @container (max-width: 879px) {
    .wide {
      display: none;
    }
    .narrow {
      display: inline;
    }
    .tabs {
      position: absolute;
      top: 66px;
      left: 0;
      right: 0;
      display: grid;
      grid-template-columns: repeat(3, 1fr);
      gap: 6px;
    }
    button {
      height: 46px;
      border: 0;
      border-radius: 4px 4px 0 0;
      background: var(--well);
      color: var(--ink);
      font-weight: 650;
      cursor: pointer;
    }
    [aria-pressed="true"] {
      background: var(--card);
      box-shadow: inset 0 3px var(--accent);
    }
  }
</style>
