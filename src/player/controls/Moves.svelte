<script lang="ts">
import { parse } from 'valibot';
import { prepareAction } from '#core/pending.ts';
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import { getStage } from '../stage-context.ts';

/** Buttons for an engine's actions. Each is disabled while the player would refuse its action. */
interface Props {
  /** Actions, each with its text if that is not the engine's. */
  actions: readonly (readonly [action: object, label?: string])[];
  columns?: number;
  /** Whether all buttons are disabled. */
  isDisabled?: boolean;
}
const { actions, columns = 3, isDisabled = false }: Props = $props();
const stage = getStage();
const { frame, scenario, controller } = $derived(stage);

const moves = $derived(
  actions.map(([action, label]) => {
    const isLegal = prepareAction(scenario, frame.state, action).refusal === null;
    // The context does not give the actions a type, so the build checks them.
    if (import.meta.env.SSR && isLegal) parse(scenario.engine.actions, action);
    return {
      name: Object.values(action).join('-'),
      label: label ?? scenario.engine.describe(frame.state, action),
      action,
      isDisabled: isDisabled || !isLegal,
    };
  }),
);
</script>

<MoveButtons {moves} {columns} act={controller?.act} />
