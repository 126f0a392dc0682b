<script lang="ts">
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import { getStage } from '#player/stage-context.ts';
import { describeOp } from '../engine/captions.ts';
import { saveEngine } from '../engine/save.ts';
import { getAnalysis } from '../engine/save-state.ts';
import type { powerCutEngine } from '../games/power-cut.ts';
import SaveBoard from './save/SaveBoard.svelte';

const stage = getStage<typeof powerCutEngine>();
const { frame, frames, controller } = $derived(stage);
const { save } = $derived(frame.state);
const { execution } = $derived(getAnalysis(save));

const isOver = $derived(save.phase !== 'running');
const moves = $derived([
  {
    name: 'call',
    label: 'Next system call',
    action: { type: 'play', move: { type: 'call' } },
    isDisabled: isOver || save.callCount === save.config.calls.length,
  },
  {
    name: 'cut',
    label: 'Pull the plug',
    action: { type: 'play', move: { type: 'cut' } },
    isDisabled: isOver,
  },
  { name: 'concede', label: 'It cannot be done', action: { type: 'concede' }, isDisabled: isOver },
  ...saveEngine.enabled(save).flatMap((move) =>
    move.type === 'arrive'
      ? [
          {
            name: `${move.extent}-${move.op}`,
            label: `Write back ${describeOp(execution, move.op, move.extent)}`,
            action: { type: 'play', move } as const,
          },
        ]
      : [],
  ),
] as const);
</script>

<SaveBoard {save} before={frames[frame.index - 1]?.state.save} results="views" />
<MoveButtons {moves} capacity={9} act={controller?.act} />
