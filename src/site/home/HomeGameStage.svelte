<script lang="ts">
import Toggle from '#drawing/Toggle.svelte';
import { getStage } from '#player/stage-context.ts';
import Acceptors from './Acceptors.svelte';
import type { Attempt } from './attempt.ts';
import { getAttempts } from './attempts-context.ts';
import BallotTable from './BallotTable.svelte';
import { listBallots } from './ballots.ts';
import { createHomeGameView } from './home-game-view.ts';

/** Three acceptors, beside the table of ballots and the switch of the rule. */
const stage = getStage<Attempt['engine']>();
const { frame, scenario, controller } = $derived(stage);
const attempts = getAttempts();
const ballots = $derived(listBallots(frame.state));
const isRuleOn = $derived(scenario.id === attempts.on.id);

/** Opens the other scenario at a frame that both share. */
function toggleRule(): void {
  const index = Math.min(frame.index, attempts.off.next!.from);
  controller?.open(isRuleOn ? attempts.off : attempts.on, [], index);
}
</script>

<div class="parts">
  <Acceptors view={createHomeGameView(frame)} {ballots} />
  <div class="ballots"><BallotTable {ballots} /></div>
  <div class="rule">
    <span class="by-hand">
      <Toggle isOn={isRuleOn} ontoggle={toggleRule}>This rule is {isRuleOn ? 'on' : 'off'}</Toggle>
    </span>
    <p>A proposer adopts the reported value with the highest ballot.</p>
  </div>
</div>

<style>
.parts {
  display: grid;
  grid-template: auto 1fr / minmax(0, 1fr) 208px;
  gap: 0 16px;
}
.parts > :global(svg) {
  grid-row: 1 / 3;
}
.rule {
  align-self: end;
  font-size: 14px;
  font-weight: 700;
}
p {
  margin: 0;
  color: var(--soft);
  font-size: 13px;
  font-weight: 400;
  line-height: 1.25;
}
@container (max-width: 519px) {
  .parts {
    grid-template-columns: minmax(0, 1fr);
  }
  .ballots {
    display: none;
  }
  .rule {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .by-hand {
    flex: 0 0 140px;
  }
}
</style>
