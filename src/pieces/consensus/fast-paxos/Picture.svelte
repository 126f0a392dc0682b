<script lang="ts">
import Grid, { type Cell } from '#drawing/Grid.svelte';
import type { StageProps } from '#player/stage.ts';
import { memberName, valueName } from '#topics/paxos/engine/game/names.ts';
import { getValueColour } from '#topics/paxos/figures/colours.ts';
import Choices from '../../kit/Choices.svelte';
import piece, { type FastAction, type fastEngine, getLeader, listChosen, NONE } from './piece.ts';

/** Votes of the members in each ballot, with the actions available in each cell. */
const { frame, scenario, controller }: StageProps<typeof fastEngine> = $props();
const { engine } = $derived(scenario);
const state = $derived(frame.state);
const legal = $derived(engine.enabled(state));
const chosen = $derived(listChosen(state).map(String));
const latestBallot = $derived(state.asked.lastIndexOf(true));

/** Lists the actions of a cell. A leader is offered every value, legal or not. */
function listActions(member: number, ballot: number): readonly FastAction[] {
  const cellActions = legal.filter((action) => {
    const at = { ballot: 0, ...action };
    const actor = 'member' in action ? action.member : getLeader(state, at.ballot);
    return action.type !== 'client' && at.ballot === ballot && actor === member;
  });
  const { type } = cellActions.at(-1) ?? {};
  return type === 'propose'
    ? state.sent.map((_, value) => ({ type, ballot, value }))
    : cellActions.filter((action) => action.type === type);
}

function createCell(member: number, ballot: number): Cell<FastAction> {
  const { votes, promised } = state.members[member]!;
  const vote = votes[ballot]!;
  return {
    value: vote === NONE ? undefined : getValueColour(vote),
    tone: chosen.includes(`${ballot},${vote}`) ? 'chosen' : promised > ballot ? 'closed' : 'plain',
    choices: listActions(member, ballot).map((action) => ({
      action,
      label: engine.describe(state, action),
      symbol: 'value' in action ? getValueColour(action.value) : action.type,
    })),
    fallbackAction: { type: 'vote', ballot, member, value: 0 },
  };
}
</script>

<Grid
  columns={state.asked.map((_, ballot) => ({
    title: String(ballot),
    note: ballot === 0 ? 'fast' : `${memberName(getLeader(state, ballot))} leads`,
  }))}
  rows={state.members.map((_, member) => ({
    name: memberName(member),
    isLeader: latestBallot > 0 && getLeader(state, latestBallot) === member,
    cells: state.asked.map((__, ballot) => createCell(member, ballot)),
  }))}
  onchoose={controller?.act}
>
  {#snippet panel()}
    <Choices choices={piece.choices} {controller} />
    {#if controller}
      <p>
        A client proposes
        {#each state.sent as _, value (value)}
          <button type="button" onclick={() => controller.act({ type: 'client', value })}>
            {valueName(value)}
          </button>{' '}
        {/each}
      </p>
    {/if}
  {/snippet}
</Grid>
