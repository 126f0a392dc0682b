<script lang="ts">
import Value from '#drawing/Value.svelte';
import { formatMembers, valueName } from '../../engine/game/names.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { getValueColour } from '../colours.ts';
import type { BoardView, ChipView } from './board-view.ts';

/** Values that can still be chosen, by ballot. */
interface Props {
  view: BoardView;
  /** Whether a ring marks the values that are safe to propose. */
  marksSafeValues: boolean;
}
const { view, marksSafeValues }: Props = $props();
const hasCrash = $derived(view.rows.some(({ isCrashed }) => isCrashed));

function describeChip(ballot: number, { value, state: status, isSafe, quorum }: ChipView): string {
  const voters = formatMembers(listMembers(quorum));
  const outlook = {
    dead: 'can no longer win',
    open: `can still win, by ${voters}`,
    live: `can still win, by ${voters}`,
    locked: `has won, by ${voters}`,
  }[status];
  return `${valueName(value)} ${outlook} in ballot ${ballot}${isSafe ? ', and is safe there' : ''}`;
}
const CHIP_STYLES = { dead: 'trail', open: 'open', live: 'held', locked: 'held' } as const;
</script>

<section>
  <h3>{hasCrash ? 'Can win if all return' : 'What can still win'}</h3>
  <table>
    <thead>
      <tr>
        {#each view.columns as { ballot } (ballot)}<th
            scope="col"
            class:focused={ballot === view.focusedBallot}
          >
            {ballot}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each { length: view.columns[0]?.chips.length ?? 0 }, value}
        <tr>
          {#each view.columns as { ballot, chips } (ballot)}
            {@const chip = chips[value]!}
            <td>
              <svg
                class:safe={marksSafeValues && chip.isSafe}
                class:dead={chip.state === 'dead'}
                width="22"
                height="22"
                viewBox="-11 -11 22 22"
                role="img"
                aria-label={describeChip(ballot, chip)}
              >
                <title>{describeChip(ballot, chip)}</title>
                <Value
                  colour={getValueColour(value)}
                  size={14}
                  text=""
                  state={CHIP_STYLES[chip.state]}
                />
              </svg>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p>
    <span>Solid: proposed.</span>
    {#if marksSafeValues}<span>Ring: safe.</span>{/if}
  </p>
</section>

<style>
table {
  margin: 0;
  table-layout: fixed;
}
th,
td {
  padding: 0;
  border: 0;
  text-align: center;
}
th.focused {
  font-weight: 700;
  color: var(--active-ink);
}
svg {
  display: block;
  max-width: 100%;
  margin: auto;
}
.safe {
  border-radius: 50%;
  box-shadow: inset 0 0 0 1.5px var(--accent);
}
.dead {
  opacity: 0;
}
p {
  margin: 0;
  font-size: 13px;
  color: var(--soft);
}
span {
  white-space: nowrap;
}
</style>
