<script lang="ts">
import { untrack } from 'svelte';
import { withCustomConfig } from '#core/engine.ts';
import Button from '#drawing/controls/Button.svelte';
import { withoutCorrections } from '#paste/corrections.ts';
import PasteField from '#paste/PasteField.svelte';
import type { Answer } from '#paste/reading.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import { PRODUCT_NAMES } from '../engine/products.ts';
import type { Service } from '../engine/service.ts';
import type { YoursConfig } from '../engine/yours-config.ts';
import { type yoursEngine, yoursScenarios } from '../scenarios/yours.ts';

/** Paste field whose answer has the form for a service's numbers, and opens that service above. */
const { frame, open, controller }: FigureControlsProps<typeof yoursEngine> = $props();
const [scenario] = yoursScenarios;
const { config } = $derived(frame!.state);

/** Words and unit of each number in the text. Other keys are written as they are spelt. */
const PHRASES: { readonly [key in keyof Service]?: readonly [string, string] } = {
  rate: ['requests per second', ''],
  work: ['service time', ' ms'],
  timeout: ['timeout per attempt', ' ms'],
  tries: ['attempts in total', ''],
  backoff: ['backoff', ' ms'],
};

const PLACEHOLDER =
  'Or paste a retry policy: Envoy, Istio,\ngRPC, AWS SDK. Or a load test: wrk,\nwrk2, hey, oha, vegeta.';

let paste: PasteField;
let hasText = $state(false);
/** Whether the text has been answered since the figure was opened. */
let hasAnswer = false;

/** Replaces the text's numbers by those of the service in the picture. */
async function writeNumbers(): Promise<void> {
  const { service, product } = config;
  const { removeNumbers } = await import('../paste/numbers.ts');
  const lines = Object.entries(service).map(([key, value]) => {
    const [words, unit] = PHRASES[key as keyof Service] ?? [key.replace(/[A-Z]/, ' $&'), ''];
    return `${words}: ${value}${unit}`;
  });
  const through = product === 'other' ? [] : [`through: ${PRODUCT_NAMES[product]}`];
  const rest = removeNumbers(withoutCorrections(paste.getText()));
  paste.setText([...lines, ...through, rest].join('\n').trimEnd());
}

/** Tests whether the picture shows a case, with whichever remedy. */
const isShown = (other: YoursConfig): boolean =>
  JSON.stringify({ ...other, remedy: config.remedy }) === JSON.stringify(config);

async function onanswer(answer: Answer | null) {
  hasAnswer = true;
  hasText = answer !== null;
  const shown = answer?.visualization?.config as YoursConfig | undefined;
  if (!shown || isShown(shown)) return;
  await open(withCustomConfig(scenario!, shown));
  controller?.playToEnd('end');
}

// A link's case is written into the text, and so answered.
$effect(() => {
  if (hasAnswer || isShown(scenario!.config)) return;
  hasAnswer = true;
  untrack(writeNumbers);
});
</script>

<div class="figure-controls" role="group" aria-label="Your service">
  <div class="row">
    <Button aria-disabled={hasText} onclick={() => hasText || writeNumbers()}>
      Enter your numbers
    </Button>
  </div>
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../paste/grammar.ts')).reading}
    label="Your numbers, a retry policy or a load test"
    placeholder={PLACEHOLDER}
    hint="For a bounded queue, add a line such as “queue size: 200”."
    {onanswer}
  />
</div>

<style>
/* Beside an article's text, both buttons and the hint are next to the field. */
@media screen {
  @container (width >= 700px) {
    :global(.teaching) .figure-controls {
      display: grid;
      grid-template-columns: minmax(0, 1fr) min-content 150px;
      gap: 2px 8px;
      :global(.paste-field > .row),
      > .row {
        display: contents;
      }
      :global(.paste-field > *) {
        grid-column: 1 / -1;
      }
      :global(.paste-field > .row > .field) {
        grid-area: 1 / 1 / 3;
      }
      :global(.paste-field > .row > .pick) {
        justify-content: center;
      }
      :global(.paste-field > .row > .hint) {
        grid-area: 2 / 2 / 3 / 4;
        font-size: 13px;
      }
    }
  }
}
</style>
