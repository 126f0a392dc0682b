<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import type { GameState } from '../../engine/game/types.ts';
import type { GridLayout } from '../grid/grid-layout.ts';
import type { GridCell, GridView } from '../grid/grid-view.ts';
import { describeCell, getCellAction } from './cell-actions.ts';

/** Invisible buttons over the board: a cell takes its next step, and a heading selects its ballot. */
interface Props {
  state: GameState;
  view: GridView;
  layout: GridLayout;
  controller: StageController<typeof gameEngine>;
  /** Ballots whose heading has a different button. */
  coveredBallots?: readonly number[];
}
const { state, view, layout, controller, coveredBallots = [] }: Props = $props();

function press(cell: GridCell): void {
  const action = getCellAction(state, cell);
  if (action) controller.act(action);
  else controller.select('ballot', cell.ballot);
}
</script>

<div data-arrows="" {@attach attachArrowKeys(layout.columns)}>
  {#each view.rows as { member, cells } (member)}
    {#each cells as cell (cell.ballot)}
      <button
        type="button"
        data-name="cell-{member}-{cell.ballot}"
        aria-label="{describeCell(cell)}. Take its next step"
        style={layout.getCellStyle(member, cell.ballot)}
        onclick={() => press(cell)}
      ></button>
    {/each}
  {/each}
</div>
<div>
  {#each view.columns.filter(({ ballot }) => !coveredBallots.includes(ballot)) as { ballot } (ballot)}
    {@const isSelected = controller.selection.ballot === ballot}
    <button
      type="button"
      data-name="ballot-{ballot}"
      aria-pressed={isSelected}
      aria-label="Show the proposer of ballot {ballot}"
      style="left: {layout.getX(
        ballot,
      )}; width: {layout.cellWidth}; top: 0; height: {layout.headerHeight - 2}px"
      onclick={() => controller.select('ballot', isSelected ? null : ballot)}
    ></button>
  {/each}
</div>
