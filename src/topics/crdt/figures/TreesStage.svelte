<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { textOf } from '../engine/algorithm.ts';
import { copyOf } from '../engine/session/places.ts';
import type { SessionFrame } from '../told.ts';
import { stepLines } from './merge-view.ts';
import Branches from './tree/Branches.svelte';
import Leaves from './tree/Leaves.svelte';
import { stepIn } from './tree/places.ts';
import { rowsOf } from './tree/rows.ts';
import { panelView } from './trees-view.ts';
import Desk from './writing/Desk.svelte';

/** The same keystrokes in two algorithms, tree beside tree: read down, each is its text. */
const props: StageProps = $props();
const { controller } = $derived(props);
const run = $derived(props.frames as readonly SessionFrame[]);
const here = $derived(run[props.frame.index]!.state);
const algorithms = $derived(here.networks.map(({ algorithm }) => algorithm));
/** Which is shown beside the first; the texts of all stand below. */
let right = $state(1);
const sides = $derived(algorithms.length === 1 ? [0] : [0, Math.min(right, algorithms.length - 1)]);
/** The letters that are pointed to in one tree are lit in both. */
let lit = $state.raw<readonly string[]>([]);

/** CSS pixels. */
const HEAD = 42;
const ROOM = 264;
/** The most rows that any frame has, so that stepping moves only what moved. */
const most = $derived(
  Math.max(
    6,
    ...run.flatMap(({ state }) =>
      sides.map((algorithm) => rowsOf(panelView(state, algorithm, null)).rows.length),
    ),
  ),
);
const trees = $derived(
  sides.map((algorithm, side) => {
    const view = panelView(here, algorithm, null);
    const place = { left: side * 52, top: HEAD, step: stepIn(ROOM, most) };
    return { algorithm, view, tree: rowsOf(view), place };
  }),
);
/** How the letter that is being merged finds its place, where a run shows each step of it. */
const merge = $derived(here.config.detail === 'steps' ? stepLines(here) : []);
</script>

<Stage label={props.scenario.engine.caption(props.frame.state, props.frame.events)} height={HEAD + ROOM + 18} overlay={controller && presses}>
  {#snippet picture()}
    {#each trees as { algorithm, view, tree, place } (algorithm)}
      <text class="title" x="{place.left}%" y="16">{view.words.title}</text>
      <text class="small says" x="{place.left}%" y="36">{view.rules[0]?.join(' ') || view.words.says[0]}</text>
      <Branches name={algorithm} {tree} {place} />
      {#if view.switches}
        <text class="label" x="{place.left}%" y={HEAD + ROOM + 14}>
          <tspan class="count">{view.switches.switches}</tspan> author {view.switches.switches === 1 ? 'switch' : 'switches'}
        </text>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    {#if here.config.detail === 'steps'}
      <ol class="steps">
        {#each merge as { head, words, when }, i (i)}
          <li class={when.replace(' ', '-')}><b>{head}</b>{#if when !== 'to come'}. {words}{/if}</li>
        {:else}
          <li class="to-come">No letter is being merged here.</li>
        {/each}
      </ol>
    {/if}
    {#if controller && here.config.authors.length === 2}
      <div class="desk"><Desk state={here} algorithm={0} play={controller} /></div>
    {/if}
    <p>Read down for the text. This is {here.config.authors[here.copy]}’s copy.</p>
    <table>
      <tbody>
        {#each algorithms as { title }, i (i)}
          <tr>
            <th scope="row">{title}</th>
            <td>{textOf(copyOf(here, i, here.copy).doc)}</td>
            <td class="show">
              {#if controller && !sides.includes(i)}
                <button type="button" data-name="show-{i}" aria-label="Show its tree: {title}" onclick={() => (right = i)}>Show its tree</button>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/snippet}
</Stage>

{#snippet presses()}
  {#each trees as { algorithm, view, tree, place } (algorithm)}
    <Leaves name={algorithm} label={view.words.title} {tree} {place} {lit} onlight={(keys) => (lit = keys)} />
  {/each}
{/snippet}

<style>
  .title {
    font: 800 18px var(--display);
    letter-spacing: -0.02em;
  }
  .count {
    font-weight: 700;
  }
  .desk {
    height: 190px;
  }
  .steps {
    min-height: 150px;
    margin: 0 0 10px;
    padding-left: 22px;
  }
  .now {
    background: var(--active-wash);
  }
  .to-come {
    color: var(--soft);
  }
  td {
    font: 650 16px var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .show {
    font: inherit;
    text-align: right;
  }
  @container (max-width: 759px) {
    .says {
      display: none;
    }
    .title {
      font-size: 16px;
    }
  }
</style>
