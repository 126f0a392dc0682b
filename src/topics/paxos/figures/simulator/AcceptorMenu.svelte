<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { memberName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { listAcceptorControls } from './simulator-view.ts';

/** Menu with the buttons of all acceptors, for a board too narrow to have them beside its rows. */
const { state, controller }: { state: GameState; controller: StageController<typeof gameEngine> } =
  $props();
const controls = $derived(
  state.spec.maxBal.flatMap((_, member) =>
    listAcceptorControls(state, member).map(({ label, action }) => ({
      label: `${label} ${memberName(member)}`,
      action,
    })),
  ),
);

function onchange({ currentTarget: menu }: Event & { currentTarget: HTMLSelectElement }): void {
  const control = controls[menu.selectedIndex - 1];
  menu.selectedIndex = 0;
  if (control) controller.act(control.action);
}
</script>

<select aria-label="Crash or restart an acceptor" {onchange}>
  <option>Crash…</option>
  {#each controls as { label }, i (i)}<option>{label}</option>{/each}
</select>

<style>
select {
  display: none;
  width: 78px;
  color: var(--danger-ink);
  font-weight: 650;
}
option {
  color: var(--ink);
}
@container (max-width: 559px) {
  select {
    display: block;
  }
}
</style>
