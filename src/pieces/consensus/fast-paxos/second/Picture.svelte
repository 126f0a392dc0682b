<script lang="ts">
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import Grid, { type Cell } from '#drawing/Grid.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Value from '#drawing/Value.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type FastAction,
  type fastEngine,
  getLeader,
  hasCollided,
  listChosen,
  NONE,
} from './engine.ts';
import { memberName, valueName } from './names.ts';
import Reports from './Reports.svelte';

/** Votes of the acceptors in each ballot, with the actions available in each cell. */
const stage = getStage<typeof fastEngine>();
const { frame, scenario, controller } = $derived(stage);
const { engine } = $derived(scenario);
const state = $derived(frame.state);
const legal = $derived(engine.enabled(state));
const chosen = $derived(listChosen(state));
const latestBallot = $derived(state.asked.lastIndexOf(true));
/** Proposals of a client and of the first classic ballot's leader. An illegal one shows its refusal. */
const moves = $derived([
  ...state.sent.map((_, value) => ({
    name: `client-${value}`,
    label: `Client sends ${valueName(value)}`,
    action: { type: 'client', value } as const,
  })),
  ...state.sent.map((_, value) => ({
    name: `propose-${value}`,
    label: `${memberName(getLeader(state, 1))} proposes ${valueName(value)}`,
    action: { type: 'propose', ballot: 1, value } as const,
  })),
]);

function describeOutcome(ballot: number): string {
  const [, value] = chosen.find(([each]) => each === ballot) ?? [];
  if (value !== undefined) return `${valueName(value)} chosen`;
  if (!state.asked[ballot]) return 'not started';
  return ballot === 0 && hasCollided(state) ? 'collision' : 'undecided';
}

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
  const { votes, promised, promises } = state.members[member]!;
  const vote = votes[ballot]!;
  return {
    value: vote === NONE ? undefined : valueName(vote),
    tone: chosen.map(String).includes(`${ballot},${vote}`)
      ? 'chosen'
      : promised > ballot
        ? 'closed'
        : 'plain',
    note: vote !== NONE ? valueName(vote) : promises[ballot] ? 'promised' : 'no vote',
    choices: listActions(member, ballot).map((action) => ({
      action,
      label: engine.describe(state, action),
      symbol: 'value' in action ? valueName(action.value) : action.type.replace('ask', 'prepare'),
    })),
    fallbackAction: { type: 'vote', ballot, member, value: 0 },
  };
}
</script>

<Grid
  columns={state.asked.map((_, ballot) => ({
    title: `Ballot ${ballot}`,
    note: ballot === 0 ? 'fast' : `${memberName(getLeader(state, ballot))} leads`,
    outcome: describeOutcome(ballot),
  }))}
  rows={state.members.map((_, member) => ({
    name: memberName(member),
    isLeader: latestBallot > 0 && getLeader(state, latestBallot) === member,
    cells: state.asked.map((__, ballot) => createCell(member, ballot)),
  }))}
  onchoose={controller?.act}
  isPanelBrief
  panelWidth={330}
>
  {#snippet panel()}<MoveButtons {moves} columns={3} act={controller?.act} /><Reports
      paxos={state}
      ballot={Math.max(1, latestBallot)}
    />{/snippet}
  {#snippet legend()}
    <Legend colours={[['tint', 'closed by a promise']]}>
      <LegendItem meaning="vote"><Value colour="green" size={16} text="" /></LegendItem>
      <LegendItem meaning="available move">
        <Value colour="green" size={16} text="" state="open" />
      </LegendItem>
      <LegendItem meaning="chosen">
        <rect
          x="-7"
          y="-7"
          width="14"
          height="14"
          fill="none"
          stroke="var(--ink)"
          stroke-width="3"
        />
      </LegendItem>
    </Legend>
  {/snippet}
</Grid>
