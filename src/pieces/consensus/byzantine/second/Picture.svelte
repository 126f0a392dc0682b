<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../../kit/PictureHint.svelte';
import SketchButtons from '../../../kit/SketchButtons.svelte';
import { NAMES } from '../model.ts';
import type { pbftEngine } from './engine.ts';
import { HEIGHT, layOutPbft, listResults, listTargets } from './layout.ts';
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

<Stage height={HEIGHT}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutPbft(slot, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(slot, layout)} />
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="request x" />
      <SketchKey paint="b" meaning="request y" />
      <SketchKey paint="done" meaning="enough messages, counting its own" />
    </Legend>
  {/snippet}
</Stage>
