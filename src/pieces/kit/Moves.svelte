<script lang="ts" generics="Config, State, Action extends object, Event extends LabEvent">
import type { LabEvent, PlayableEngine } from '#core/engine.ts';
import MoveButtons from '#drawing/MoveButtons.svelte';
import type { StageProps } from '#player/stage.ts';

/** Buttons for a piece's actions. Each is disabled while the engine refuses its action. */
interface Props extends Pick<
  StageProps<PlayableEngine<Config, State, Action, Event>>,
  'frame' | 'scenario' | 'controller'
> {
  /** Actions, each with its text if that is not the engine's. */
  actions: readonly (readonly [action: NoInfer<Action>, label?: string])[];
  columns?: number;
}
const { frame, scenario, controller, actions, columns = 3 }: Props = $props();
const moves = $derived(
  actions.map(([action, label = scenario.engine.describe(frame.state, action)]) => ({
    name: Object.values(action).join('-'),
    label,
    action,
    isDisabled: scenario.engine.refusalReason(frame.state, action) !== null,
  })),
);
</script>

<MoveButtons {moves} {columns} act={controller?.act} />
