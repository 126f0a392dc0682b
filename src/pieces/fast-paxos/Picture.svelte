<script lang="ts">
import Grid, { type Cell } from '../../drawing/Grid.svelte';
import type { StageProps } from '../../player/stage.ts';
import { memberName, valueName } from '../../topics/paxos/engine/game/names.ts';
import { colourOf } from '../../topics/paxos/figures/colours.ts';
import Choices from '../Choices.svelte';
import { chosenIn, type FastAction, type FastState, NONE } from './piece.ts';

/** The members’ votes in each ballot, with what can reach them next. */
const { frame, scenario, controller }: StageProps = $props();
const { engine } = $derived(scenario);
const state = $derived(frame.state as FastState);
const legal = $derived(engine.enabled(state) as readonly FastAction[]);
const chosen = $derived(chosenIn(state).map(String));
const leading = $derived(state.asked.lastIndexOf(true));
const leaderOf = (ballot: number) => ballot % state.members.length;

/** What can be done in a cell. A leader may try every colour. */
function actionsAt(member: number, ballot: number): readonly FastAction[] {
  const here = legal.filter((action) => {
    const at = { ballot: 0, ...action };
    const who = 'member' in action ? action.member : leaderOf(at.ballot);
    return action.type !== 'client' && at.ballot === ballot && who === member;
  });
  const { type } = here.at(-1) ?? {};
  return type === 'propose'
    ? state.sent.map((_, value) => ({ type, ballot, value }))
    : here.filter((action) => action.type === type);
}

function cellAt(member: number, ballot: number): Cell {
  const { votes, promised } = state.members[member]!;
  const vote = votes[ballot]!;
  return {
    value: vote === NONE ? undefined : colourOf(vote),
    tone: chosen.includes(`${ballot},${vote}`) ? 'chosen' : promised > ballot ? 'closed' : 'plain',
    choices: actionsAt(member, ballot).map((action) => ({
      action,
      label: engine.describe(state, action),
      symbol: 'value' in action ? colourOf(action.value) : action.type,
    })),
    fallbackAction: { type: 'vote', ballot, member, value: 0 },
  };
}
</script>

<Grid
  label={engine.caption(state, frame.events)}
  columns={state.asked.map((_, ballot) => ({ title: String(ballot), note: ballot === 0 ? 'fast' : `${memberName(leaderOf(ballot))} leads` }))}
  rows={state.members.map((_, member) => ({
    name: memberName(member),
    isLeader: leading > 0 && leaderOf(leading) === member,
    cells: state.asked.map((__, ballot) => cellAt(member, ballot)),
  }))}
  onchoose={controller?.act}
>
  {#snippet panel()}
    <Choices {scenario} {controller} />
    {#if controller}
      <p>
        A client proposes
        {#each state.sent as _, value (value)}
          <button type="button" onclick={() => controller.act({ type: 'client', value })}>{valueName(value)}</button>{' '}
        {/each}
      </p>
    {/if}
  {/snippet}
</Grid>
