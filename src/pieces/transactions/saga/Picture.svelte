<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { describeServices, drawSaga } from './draw.ts';
import type { sagaEngine } from './engine.ts';
import {
  CUSTOMERS,
  FAILURES,
  getStatus,
  getStock,
  LOST_MESSAGES,
  type Log,
  STEP_NAMES,
} from './model.ts';

/** The data of three services over time, with the steps and compensations of two orders. */
const stage = getStage<typeof sagaEngine>();
const { frame, previous } = $derived(stage);
const { config, log, failsAt, hasLock, timeout } = $derived(frame.state);

const STEPS = CUSTOMERS.map(
  (name, customer) => [{ type: 'step', customer }, `${name}’s next step`] as const,
);
const listRows = (entries: Log): (readonly [string, string])[] => [
  ...CUSTOMERS.map((name, i) => [`${name}’s order`, getStatus(entries, i)] as const),
  ['Lamps left', `${getStock(entries)}`],
];

describePicture(() => {
  const [stock, payment, shipping] = describeServices(log, hasLock);
  return {
    Services: [`Stock: ${stock}`, `Payment: ${payment}`, `Shipping: ${shipping}`],
    Steps: log
      .map(
        ({ customer, step, outcome }) =>
          `${CUSTOMERS[customer]}’s ${step} ${STEP_NAMES[step]}: ${outcome}`,
      )
      .join('; '),
  };
});
</script>

<SketchStage
  draw={(canvas) => drawSaga(canvas, frame.state)}
  height={380}
  keys={[
    { paint: 'done', meaning: 'Ann’s step' },
    { paint: 'good', meaning: 'compensation' },
    { paint: 'data', meaning: 'data' },
    { paint: 'active', meaning: 'this step' },
  ]}
>
  {#snippet panel()}
    {#if config.failsByHand}
      <Moves actions={[...STEPS, [{ type: 'fail' }, 'Fail Ann’s step']]} />
    {:else if timeout}
      <Moves actions={STEPS} columns={2} />
      <ActionMenu
        label="T2 loses"
        options={LOST_MESSAGES.map((message) => `its ${message}`)}
        selected={LOST_MESSAGES.indexOf(timeout.lost)}
        toAction={(i) => ({ type: 'replay-timeout', ...timeout, lost: LOST_MESSAGES[i] })}
      />
      <ActionMenu
        label="Then undo"
        options={['only T1', 'T2 and T1']}
        selected={Number(timeout.isCompensated)}
        toAction={(i) => ({ type: 'replay-timeout', ...timeout, isCompensated: i === 1 })}
      />
    {:else}
      <Moves actions={STEPS} columns={2} />
      <ActionMenu
        label="Ann fails at"
        options={['no step', 'T2 charge', 'T3 ship']}
        selected={FAILURES.indexOf(failsAt)}
        toAction={(i) => ({ type: 'replay', failsAt: FAILURES[i], hasLock })}
      />
      <ActionMenu
        label="Semantic lock"
        options={['off', 'on']}
        selected={Number(hasLock)}
        toAction={(i) => ({ type: 'replay', failsAt, hasLock: i === 1 })}
      />
    {/if}
    <StateTable
      isOnSlide={false}
      rows={listRows(log)}
      previous={listRows((previous ?? frame).state.log)}
    />
  {/snippet}
</SketchStage>
