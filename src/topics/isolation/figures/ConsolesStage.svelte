<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { parseTransaction } from '../engine/language/parse.ts';
import { sqlLine } from '../engine/language/sql.ts';
import type { IsolationEvent, State } from '../engine/world.ts';
import Consoles from './Consoles.svelte';
import { consolesView } from './consoles-view.ts';
import Enter from './Enter.svelte';
import { consolePlaces } from './places.ts';
import Widths from './Widths.svelte';

/** Two or more consoles, line by line. */
interface Props extends StageProps {
  /** A game has more of its own on the screen, and no arrows. */
  inGame?: boolean;
}
const { frame, frames, scenario, controller, inGame = false }: Props = $props();
const state = $derived(frame.state as State);
const events = $derived(
  frames.slice(0, frame.index + 1).map((each) => each.events as readonly IsolationEvent[]),
);
const view = $derived(consolesView(state, events));
const lines = $derived(state.lines.map(({ length }) => length));
/** On a phone, two rows with two versions each stand below the consoles, and below them arrows. */
const height = $derived(
  inGame
    ? 160 + Math.max(...consolePlaces(lines, 'narrow', 0, 0).map((place) => place.y + place.height))
    : 322,
);
const next = $derived(
  state.txns.map((_, txn) =>
    scenario.engine.refusalReason(state, { txn }) ? null : scenario.engine.describe(state, { txn }),
  ),
);
</script>

<Stage label={scenario.engine.caption(state, frame.events)} {height} overlay={controller && presses} panel={inGame ? undefined : tools}>
  {#snippet picture()}
    <Widths>{#snippet children(width)}<Consoles {view} {width} {height} free={controller && next.map(Boolean)} />{/snippet}</Widths>
  {/snippet}
</Stage>

{#snippet tools()}
  {#if controller}<p>Press a console to send its next line, in any order you like.</p>{/if}
  <details>
    <summary>The same in SQL</summary>
    {#each state.lines as lines, txn (txn)}
      <pre>{parseTransaction(lines).flatMap((line) => sqlLine(line, state.system)).map((line) => `${line};`).join('\n')}</pre>
    {/each}
  </details>
{/snippet}

{#snippet presses()}
  <Widths html>
    {#snippet children(width)}
      <Enter {lines} {width} {height} {next} press={(txn) => controller?.act({ txn })} />
    {/snippet}
  </Widths>
{/snippet}

<style>
  pre {
    font: 13px/1.5 var(--mono);
    white-space: pre-wrap;
  }
</style>
