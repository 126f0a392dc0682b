<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SceneStage from '../../kit/SceneStage.svelte';
import type { generalsEngine } from './engine.ts';
import {
  countReceived,
  countSafeRules,
  describeOutcome,
  listUsefulRules,
  nameRun,
} from './generals.ts';
import { layOutGenerals } from './generals-layout.ts';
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

<SceneStage layOut={(scene) => layOutGenerals(scene, stage.frame.state)}>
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
  {#snippet legend()}
    <Legend
      colours={[
        ['active-wash', 'current run'],
        ['a', 'A'],
        ['b', 'B'],
      ]}
    />
  {/snippet}
</SceneStage>
