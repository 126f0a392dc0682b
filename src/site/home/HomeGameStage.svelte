<script lang="ts">
import { onMount } from 'svelte';
import Toggle from '#drawing/controls/Toggle.svelte';
import { shouldAnimate } from '#player/motion/motion.ts';
import { getStage } from '#player/stage-context.ts';
import { memberName, valueName } from '#topics/paxos/engine/game/names.ts';
import Board from '#topics/paxos/figures/board/Board.svelte';
import { createGameView, type GameFrame } from '#topics/paxos/figures/board/game-view.ts';
import type { Attempt } from './attempt.ts';
import { getAttempts } from './attempts-context.ts';
import { type IdleAnimation, startIdleAnimations } from './idle.ts';

/** The Paxos board in its compact form, and the switch of the rule. */
const stage = getStage<Attempt['engine']>();
const { frame, frames, scenario, controller } = $derived(stage);
const attempts = getAttempts();
const isRuleOn = $derived(scenario.id === attempts.on.id);

const view = $derived.by(() => {
  const refused = frame.events.find((event) => event.kind === 'refuse')?.action;
  // The board ignores the one kind of event that `gameEngine` does not have.
  const whole = createGameView(frames as readonly GameFrame[], frame.index, { refused });
  return { ...whole, mats: whole.mats.slice(0, 1) };
});
const label = $derived(
  frame.state.spec.maxVal
    .map(
      (value, member) =>
        `${memberName(member)} has accepted ${value < 0 ? 'nothing' : valueName(value)}.`,
    )
    .join(' '),
);

/** Opens the other scenario at a frame that both share. */
function toggleRule(): void {
  const index = Math.min(frame.index, attempts.off.next!.from);
  controller?.open(isRuleOn ? attempts.off : attempts.on, [], index);
}

let root: HTMLElement;
let idle = $state<IdleAnimation | null>(null);
onMount(() =>
  startIdleAnimations(
    view.lanes.length,
    () => shouldAnimate(root),
    (now) => (idle = now),
  ),
);
</script>

<div bind:this={root} data-destructive data-idle={idle?.kind} data-idler={idle?.member}>
  <Board {view} {label} form="compact" />
</div>
<div class="rule">
  <span class="by-hand">
    <Toggle isOn={isRuleOn} ontoggle={toggleRule}>This rule is {isRuleOn ? 'on' : 'off'}</Toggle>
  </span>
  <p>A proposer adopts the reported value with the highest ballot.</p>
</div>

<style>
.rule {
  display: flex;
  align-items: center;
  gap: 10px;
  margin-top: 2px;
  font-size: 14px;
  font-weight: 700;
}
.by-hand {
  flex: 0 0 140px;
}
p {
  margin: 0;
  color: var(--soft);
  font-size: 13px;
  font-weight: 400;
  line-height: 1.25;
}
/* The dividing line has the same class as the eyes, but no `rx`. */
[data-idler='0'] :global([data-shared-id='acceptor 0'] .eye[rx]),
[data-idler='1'] :global([data-shared-id='acceptor 1'] .eye[rx]),
[data-idler='2'] :global([data-shared-id='acceptor 2'] .eye[rx]) {
  transform: var(--idle);
  transform-box: fill-box;
  transform-origin: center;
}
[data-idle='blink'] {
  --idle: scaleY(0.1);
}
[data-idle='glance'] {
  --idle: translate(-7px, 1px);
}
</style>
