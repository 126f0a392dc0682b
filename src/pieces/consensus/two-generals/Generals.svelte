<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawGenerals } from './draw-generals.ts';
import type { generalsEngine } from './engine.ts';
import {
  countReceived,
  countSafeRules,
  describeOutcome,
  listUsefulRules,
  nameRun,
} from './generals.ts';
import { MESSAGE_COUNTS } from './state.ts';

/** The valley, above a card for each run and a bar for each rule. */
const stage = getStage<typeof generalsEngine>();
const { config, delivered, finishedRuns, isSearched, rules } = $derived(stage.frame.state);
const isGame = $derived(config.story === 'game');

const rows: readonly (readonly [string, string])[] = $derived([
  ['Sets of rules tried', `${listUsefulRules(config.messages).length}`],
  ['Sets without a lone attack', `${countSafeRules(config.messages)}`],
]);

describePicture(() => ({
  'Messages that have arrived': `${delivered} of ${config.messages}`,
  Runs: finishedRuns.length > 0 && [
    ['Run', 'A received', 'B received', 'Outcome'],
    ...finishedRuns.map((run) => [
      nameRun(run),
      `${countReceived(0, run)}`,
      `${countReceived(1, run)}`,
      describeOutcome(rules, run),
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => drawGenerals(canvas, stage.frame.state)}
  height={400}
  narrowHeight={460}
  keys={[
    { paint: 'current', meaning: 'current run' },
    { paint: 'solid-a', meaning: 'A' },
    { paint: 'solid-b', meaning: 'B' },
  ]}
>
  {#snippet panel()}
    {#if !isGame}
      <Moves
        columns={2}
        actions={[
          [{ type: 'deliver' }, 'Deliver'],
          [{ type: 'capture' }, 'Capture'],
        ]}
      />
      <ConfigMenus
        menus={{
          messages: ['Messages', MESSAGE_COUNTS.map((count) => [count, `${count}`] as const)],
        }}
        startNewRun={['messages']}
      />
    {/if}
    <PictureHint isHidden={finishedRuns.length === 0}>
      Press a rule to switch it between attack and wait.
    </PictureHint>
    {#if !isGame}
      <div style:visibility={isSearched ? null : 'hidden'}>
        <StateTable {rows} isOnSlide={false} />
        <PictureHint>
          Useful rules make both attack if all messages arrive, and B wait if none does.
        </PictureHint>
      </div>
    {/if}
  {/snippet}
</SketchStage>
