<script lang="ts">
import type { FigureControlsProps } from '../../../player/stage.ts';
import { checkerScenario } from '../small-scenarios.ts';

/** A game that the reader brings as text, such as one from a bug report. */
const { open }: FigureControlsProps = $props();
const id = $props.id();
const EXAMPLE =
  'board 3 members, 2 colours, 3 ballots\nask 0\npromise 0: R0 R1\npropose 0 green\nvote 0: R0 R1';
let text = $state('');
let statusText = $state('');

async function play() {
  try {
    // Loaded on demand, since few readers paste a game.
    const { playText } = await import('../text-game.ts');
    const { moves, refused, deviations } = playText(text);
    await open(checkerScenario, deviations, deviations.length);
    statusText = refused
      ? `Line ${refused.line}: ${refused.title}. The rule: ${refused.rule} ${refused.reasons.join(' ')} The figure shows the game up to there.`
      : `The figure shows the end of the game, after ${moves.length} ${moves.length === 1 ? 'move' : 'moves'}. Step back to see how it came about.`;
  } catch (error) {
    statusText = (error as Error).message;
  }
}
</script>

<div>
  <label for={id}>A game of your own, a move a line</label>
  <textarea {id} bind:value={text} rows="5" placeholder={EXAMPLE} spellcheck="false"></textarea>
  <button type="button" class="button" disabled={text.trim() === ''} onclick={play}>Play it</button>
  <p role="status">{statusText}</p>
</div>

<style>
  div {
    margin-top: 12px;
    padding-top: 12px;
    border-top: 1px solid var(--rule);
  }
  label {
    display: block;
    color: var(--soft);
  }
  textarea {
    display: block;
    width: 100%;
    max-width: 560px;
    margin: 6px 0 8px;
    padding: 8px 10px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font-family: var(--mono);
    font-size: 13px;
  }
  p {
    max-width: 76ch;
    margin: 8px 0 0;
  }
</style>
