<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import {
  describeEnd,
  describeValues,
  isRuined,
  type ruinEngine,
} from '../engine/ruin-game/engine.ts';
import Consoles from './Consoles.svelte';
import { createConsolesView } from './consoles-view.ts';
import Layouts from './Layouts.svelte';
import SendButtons from './SendButtons.svelte';

/** Two consoles below the values that the rows have to end with. */
const { frame, frames, scenario, controller }: StageProps<typeof ruinEngine> = $props();
const game = $derived(frame.state);
const { database, position } = $derived(game);
/** Events of each step of the current attempt. */
const events = $derived(
  frames.slice(frame.index - database.sendOrder.length, frame.index + 1).map((each) => each.events),
);
const view = $derived(createConsolesView(database, events));
/** View without spaces around operators, which leaves room for the Enter key on a phone. */
const narrowView = $derived({
  ...view,
  consoles: view.consoles.map((each) => ({
    ...each,
    lines: each.lines.map((line) => ({ ...line, text: line.text.replace(/ ([-+=]) /g, '$1') })),
  })),
});
const lineCounts = $derived(database.lines.map(({ length }) => length));
const SEND_ACTIONS = [
  { type: 'send', txn: 0 },
  { type: 'send', txn: 1 },
] as const;
const sendLabels = $derived(
  SEND_ACTIONS.map((action) => {
    const { engine } = scenario;
    return engine.refusalReason(game, action) ? null : engine.describe(game, action);
  }),
);
const canRestart = $derived(controller && database.sendOrder.length > 0 && !isRuined(game));
/** Height in CSS pixels, for two rows of three versions. */
const HEIGHT = 304;
</script>

<div class="goal">
  <p>End with <strong>{describeValues(position.goal)}</strong></p>
  <button
    type="button"
    class="button"
    class:main={canRestart && describeEnd(database)}
    data-name="restart"
    aria-disabled={!canRestart}
    onclick={() => canRestart && controller?.act({ type: 'restart' })}
  >
    Start again
  </button>
</div>
<Stage height={HEIGHT} overlay={controller && buttons}>
  {#snippet picture()}
    <Layouts>
      {#snippet children(layout)}<Consoles
          view={layout === 'narrow' ? narrowView : view}
          {layout}
          height={HEIGHT}
          canSend={controller && sendLabels.map(Boolean)}
        />{/snippet}
    </Layouts>
  {/snippet}
</Stage>

{#snippet buttons()}
  <Layouts html>
    {#snippet children(layout)}
      <SendButtons
        {lineCounts}
        {layout}
        height={HEIGHT}
        {sendLabels}
        onSend={(txn) => controller?.act(SEND_ACTIONS[txn]!)}
      />
    {/snippet}
  </Layouts>
{/snippet}

<style>
.goal {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  margin: -6px 0 8px;
}
p {
  margin: 0;
  font-size: clamp(16px, 3cqi, 22px);
  line-height: 1.2;
}
.button {
  min-height: 36px;
}
[aria-disabled='true'] {
  color: var(--soft);
  cursor: default;
}
</style>
