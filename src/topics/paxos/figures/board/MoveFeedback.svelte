<script lang="ts">
import Value from '#drawing/Value.svelte';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import type { GameAction } from '../../engine/game/types.ts';
import { getValueColour } from '../colours.ts';
import type { FeedbackView } from './feedback-view.ts';

/** A hint, a leader's choice of values, or the reasons for a refusal. */
interface Props {
  feedback: FeedbackView;
  controller: StageController<typeof gameEngine> | undefined;
  /** Called with the `anyway` action that forces a refused move. */
  onbreak: (move: GameAction) => void;
}
const { feedback, controller, onbreak }: Props = $props();

/** Moves the focus to the figure first, since the button disappears with the refusal. */
function breakRule({ currentTarget }: Event, move: GameAction) {
  (currentTarget as Element).closest<HTMLElement>('.figure')?.focus({ preventScroll: true });
  onbreak(move);
}
</script>

<section class:refused={feedback.kind === 'refused'}>
  <div class="head">
    <h3>{feedback.title}</h3>
    {#if controller && feedback.forceAction}
      {@const move = feedback.forceAction}
      <button
        type="button"
        data-name="anyway"
        class="anyway"
        onclick={(event) => breakRule(event, move)}
      >
        Do it anyway
      </button>
    {/if}
  </div>
  {#if feedback.rule}<p><strong>The rule:</strong> {feedback.rule}</p>{/if}
  {#if feedback.kind === 'refused'}
    <ol>
      {#each feedback.reasons as { text } (text)}<li>{text}</li>{/each}
    </ol>
  {:else}
    {#each feedback.reasons as { text } (text)}<p>{text}</p>{/each}
  {/if}
  {#if controller && (feedback.options.length > 0 || feedback.hintAction)}
    <p class="choices">
      {#each feedback.options as { value, action, isLegal, label } (value)}
        <button
          type="button"
          data-name="pick-{value}"
          class:may={isLegal}
          onclick={() => controller.act(action)}
        >
          <svg width="16" height="18" viewBox="-8 -8 16 18" aria-hidden="true">
            <Value
              colour={getValueColour(value)}
              size={13}
              text=""
              state={isLegal ? 'held' : 'open'}
            />
          </svg>
          {label}
        </button>
      {/each}
      {#if feedback.hintAction}
        {@const move = feedback.hintAction}
        <button type="button" data-name="hint" class="may" onclick={() => controller.act(move)}>
          Make the move
        </button>
      {/if}
    </p>
  {/if}
</section>

<style>
/* Room for a title, two lines and a row of buttons. */
section {
  min-height: calc(3lh + var(--control-height) + 4px);
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
.refused h3 {
  color: var(--danger-ink);
}
p,
ol {
  margin: 0;
}
ol {
  padding-left: 20px;
}
.choices {
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
  margin-top: 4px;
}
button {
  display: inline-flex;
  align-items: center;
  gap: 3px;
  padding: 0 5px;
  font-size: 13px;
}
.anyway {
  border-color: var(--danger);
  color: var(--danger-ink);
}
.may {
  border-color: var(--accent);
  color: var(--accent);
}
/* A third line of text, or a second row of buttons. */
@container (max-width: 379px) {
  section {
    min-height: calc(3lh + 2 * var(--control-height) + 8px);
  }
}
</style>
