<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawRpc } from './draw-rpc.ts';
import type { generalsEngine } from './engine.ts';
import { countCharges, FAULT_NAMES, POLICIES, POLICY_NAMES } from './rpc.ts';

/** A call for each cause of a timeout, above the charges after each response of the client. */
const stage = getStage<typeof generalsEngine>();
const { normalSteps, faults, policies } = $derived(stage.frame.state);
const hasReply = $derived(
  faults.length === 0 ? normalSteps === 2 : (policies.at(-1) ?? 'none') !== 'none',
);
const knowledge = $derived(hasReply ? 'yes' : 'unknown');

describePicture(() => ({
  'Normal call':
    faults.length === 0 && ['request sent', 'card charged', 'reply received'][normalSteps]!,
  'Calls without a reply': faults.map((fault) => FAULT_NAMES[fault]).join(', '),
  Charges: policies.length > 0 && [
    ['Response', ...faults.map((fault) => FAULT_NAMES[fault])],
    ...policies.map((policy) => [
      POLICY_NAMES[policy],
      ...faults.map((fault) => `${countCharges(fault, policy)}`),
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => drawRpc(canvas, stage.frame.state)}
  height={400}
  narrowHeight={460}
  keys={[
    { paint: 'active', meaning: 'this step' },
    { paint: 'done', meaning: 'card is charged' },
    { paint: 'failed', meaning: 'failure' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={3}
      actions={[
        [{ type: 'fail', fault: 'request' }, 'Lose request'],
        [{ type: 'fail', fault: 'slow' }, 'Pause server'],
        [{ type: 'fail', fault: 'reply' }, 'Lose reply'],
      ]}
    />
    <ConfigMenus
      menus={{
        policy: [
          'On timeout',
          POLICIES.map((policy) => [policy, POLICY_NAMES[policy].toLowerCase()] as const),
        ],
      }}
    />
    <StateTable
      isOnSlide={false}
      columns={['Client’s view']}
      rows={[
        ['Request arrived', knowledge],
        ['Card was charged', knowledge],
      ]}
    />
  {/snippet}
</SketchStage>
