<script lang="ts">
import type { AnyScenario } from '#core/engine.ts';
import type { OpenScenario } from '#player/stage.ts';
import PasteField from '../PasteField.svelte';
import type { Answer, Grammar } from '../reading.ts';
import { showGame } from './show-game.ts';

/** Field for a game as text, below a permanent example of the notation. */
interface Props {
  open: OpenScenario;
  protocol: string;
  scenario: AnyScenario;
  example: string;
  loadGrammar: () => Promise<Grammar>;
}
const { open, protocol, scenario, example, loadGrammar }: Props = $props();
/** Whether the reader has used the field. A restored text must not replace the figure's run. */
let isTouched = false;
let latestAnswer: Answer | null = null;

function show(answer: Answer | null): void {
  latestAnswer = answer;
  if (answer?.visualization && isTouched) showGame(open, scenario, answer.visualization);
}

function touch(): void {
  if (isTouched) return;
  isTouched = true;
  show(latestAnswer);
}
</script>

<div class="figure-controls" onfocusin={touch} ondropcapture={touch}>
  <p>
    Check your own run. Write one step per line, and identify members by number, letter or name.
  </p>
  <pre>{example}</pre>
  <PasteField
    {loadGrammar}
    label="Your own {protocol} run"
    placeholder="Type or paste it here"
    onanswer={show}
  />
</div>

<style>
div {
  margin-top: 12px;
  padding: 12px 0 0;
  border: 0;
  border-top: 1px solid var(--rule);
}
pre {
  flex: 1 1 100%;
  margin: 0;
  color: var(--soft);
  font: 13px / 1.45 var(--mono);
  white-space: pre-wrap;
}
</style>
