<script lang="ts">
import { untrack } from 'svelte';
import { withCustomConfig } from '#core/engine.ts';
import PasteField from '#paste/PasteField.svelte';
import type { Answer } from '#paste/reading.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import { PRODUCT_IDS, PRODUCT_NAMES, type ProductId } from '../engine/products.ts';
import type { Service } from '../engine/service.ts';
import type { YoursConfig } from '../engine/yours-config.ts';
import { type yoursEngine, yoursScenarios } from '../scenarios/yours.ts';

/** Fields for five numbers. They write lines into the paste field, whose text alone is answered. */
const { frame, open, controller }: FigureControlsProps<typeof yoursEngine> = $props();
const [scenario] = yoursScenarios;
const { config } = $derived(frame!.state);

/** Fields by key: label, words of the line, and unit. */
const FIELDS = {
  rate: ['Calls a second', 'calls a second', ''],
  workers: ['Workers', 'workers', ''],
  work: ['Work, ms', 'work of a call', ' ms'],
  timeout: ['Timeout, ms', 'timeout of a try', ' ms'],
  tries: ['Tries in all', 'tries', ''],
} as const;
type Field = keyof typeof FIELDS;
const KEYS = Object.keys(FIELDS) as Field[];

const PLACEHOLDER =
  'Or paste a retry policy: Envoy, Istio,\ngRPC, AWS SDK. Or a load test: wrk,\nwrk2, hey, oha, vegeta.';

let paste: PasteField;
let fields: HTMLElement;
let values = $state<Partial<Service>>(untrack(() => ({ ...config.service })));
let product = $state<ProductId>('other');
/** Fields whose values a pasted policy determines. */
let fixed = $state.raw<readonly Field[]>([]);
/** Whether the text has been answered since the figure was opened. */
let hasAnswer = false;

const toLine = (key: string, value: unknown): string => {
  const [, words = key.replace(/[A-Z]/, ' $&'), unit = key === 'backoff' ? ' ms' : ''] =
    FIELDS[key as Field] ?? [];
  return `${words}: ${value}${unit}`;
};

/** Replaces the text's numbers by those of the fields. With `all`, also the service's others. */
async function writeNumbers(all: Partial<Service> = {}) {
  const { removeNumbers } = await import('../paste/numbers.ts');
  const given = KEYS.filter((key) => !fixed.includes(key) && typeof values[key] === 'number');
  const numbers = { ...all, ...Object.fromEntries(given.map((key) => [key, values[key]])) };
  const lines = Object.entries(numbers).map(([key, value]) => toLine(key, value));
  const through = product === 'other' ? [] : [`through: ${PRODUCT_NAMES[product]}`];
  paste.editText((text) => [...lines, ...through, removeNumbers(text)].join('\n'));
}

/** Tests whether the picture shows a case, with whichever remedy. */
const isShown = (other: YoursConfig): boolean =>
  JSON.stringify({ ...other, remedy: config.remedy }) === JSON.stringify(config);

async function onanswer(answer: Answer | null) {
  hasAnswer = true;
  const facts = (answer?.facts ?? {}) as {
    numbers?: Partial<Service>;
    fromPolicy?: Field[];
    product?: ProductId;
  };
  fixed = facts.fromPolicy ?? [];
  // An answer may arrive while the next number is being typed.
  const isTyping = fields.querySelector('input:focus') !== null;
  if (!isTyping) values = { ...values, ...facts.numbers };
  product = facts.product ?? product;
  const shown = answer?.visualization?.config as YoursConfig | undefined;
  if (!shown || isShown(shown)) return;
  await open(withCustomConfig(scenario!, shown));
  controller?.playToEnd('end');
}

// A link's case is written into the fields, and so answered.
$effect(() => {
  if (hasAnswer || isShown(scenario!.config)) return;
  hasAnswer = true;
  [values, product] = [{ ...config.service }, config.product];
  untrack(() => writeNumbers(config.service));
});
</script>

<div class="figure-controls" role="group" aria-label="Your service">
  <div class="row numbers" bind:this={fields}>
    {#each KEYS as key (key)}
      <label>
        {FIELDS[key][0]}
        <input
          type="number"
          min="0"
          step="any"
          disabled={fixed.includes(key)}
          bind:value={values[key]}
          oninput={() => writeNumbers()}
        />
      </label>
    {/each}
    <label>
      Callers use
      <select bind:value={product} onchange={() => writeNumbers()}>
        {#each PRODUCT_IDS as id (id)}<option value={id}>{PRODUCT_NAMES[id]}</option>{/each}
      </select>
    </label>
    <button type="button" class="main" onclick={() => writeNumbers()}>Find its edge</button>
  </div>
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../paste/grammar.ts')).reading}
    label="Your numbers, a retry policy or a load test"
    placeholder={PLACEHOLDER}
    hint="Where several layers retry, add a line such as “layers: 3”."
    {onanswer}
  />
</div>

<style>
.figure-controls .numbers {
  align-items: flex-end;
}
.figure-controls .numbers label {
  flex-direction: column;
  align-items: stretch;
  gap: 2px;
}
input {
  width: 104px;
}
input:disabled {
  opacity: 0.5;
}
</style>
