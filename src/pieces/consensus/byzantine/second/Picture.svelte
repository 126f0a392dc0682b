<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../../kit/PictureHint.svelte';
import { NAMES } from '../model.ts';
import { drawButtons, drawPbft, HEIGHT, listResults } from './draw.ts';
import type { pbftEngine } from './engine.ts';
import { BACKUPS, hasFinished, listExecuting, PHASES } from './model.ts';

/** The messages of PBFT for one slot, with what each replica has counted after each phase. */
const stage = getStage<typeof pbftEngine>();
const slot = $derived(stage.frame.state);
const executed = $derived(hasFinished(slot, 'commit') ? listExecuting(slot) : []);
const rows = $derived(
  BACKUPS.map(
    (each) =>
      [
        `${NAMES[each]} has executed`,
        executed.includes(each) ? slot.proposals[each]! : 'nothing',
      ] as const,
  ),
);

describePicture(() => ({
  Primary: slot.isLying ? 'A, which lies' : 'A, which is honest',
  Phases: PHASES.map((phase) => {
    const results = listResults(slot, phase).map(
      ([party, text]) => `${NAMES[party] ?? 'client'} ${text}`,
    );
    return `${phase}: ${hasFinished(slot, phase) ? results.join('; ') : 'not started'}`;
  }),
}));
</script>

<SketchStage
  draw={(canvas) => [drawPbft(canvas, slot), drawButtons(canvas, slot)]}
  height={HEIGHT}
  keys={[
    { paint: 'a', meaning: 'request x' },
    { paint: 'b', meaning: 'request y' },
    { paint: 'done', meaning: 'enough messages, counting its own' },
  ]}
>
  {#snippet panel()}
    <PictureHint>Press a pre-prepare to switch it between x and y.</PictureHint>
    <ActionMenu
      label="Primary"
      options={['is honest', 'lies']}
      selected={Number(slot.isLying)}
      toAction={() => ({ type: 'switch-primary', restarts: false })}
    />
    <ConfigMenus
      menus={{
        quorum: [
          'Quorum',
          [
            [3, '3 of 4'],
            [2, '2 of 4'],
          ],
        ],
      }}
    />
    <StateTable {rows} />
  {/snippet}
</SketchStage>
