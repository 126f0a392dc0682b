<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { getStage } from '../stage-context.ts';

/** Menus for fields of `state.config`. A choice repeats the reader's run under it. */
interface Props {
  menus: Readonly<Record<string, Field>>;
  /** Fields under whose other values the reader's actions would mean something else. */
  startNewRun?: readonly string[];
  /** Values that any choice gives to other fields. */
  resets?: Config;
}
type Config = Readonly<Record<string, unknown>>;
type Field = readonly [
  label: string,
  options: readonly (readonly [value: unknown, text: string])[],
];
const { menus, startNewRun = [], resets }: Props = $props();
const stage = getStage();
const { frame, controller } = $derived(stage);

const config: Config = $derived(frame.state.config);
const entries = $derived(Object.entries(menus));

// The context does not give the configuration a type, so the build checks the fields.
// svelte-ignore state_referenced_locally
const unknownField = import.meta.env.SSR && entries.find(([field]) => !(field in config));
if (unknownField) throw new Error(`The configuration has no field “${unknownField[0]}”.`);

const describeSettings = (settings: Config): readonly string[] =>
  entries.map(
    ([field, [label, options]]) =>
      `${label}: ${options.find(([value]) => value === settings[field])?.[1]}`,
  );

function choose(field: string, value: unknown): void {
  const startsNewRun = startNewRun.includes(field);
  controller?.configure?.(
    { ...config, ...resets, [field]: value },
    {
      startsNewRun,
      keepsFrame: true,
      describeSettings: stage.scenario.describeSettings ?? describeSettings,
    },
  );
}
</script>

{#each entries as [field, [label, options]] (field)}
  <Menu
    {label}
    labelPlace="column"
    options={options.map(([, text], i) => [i, text] as const)}
    value={options.findIndex(([value]) => value === config[field])}
    disabled={!controller}
    onchange={(i) => choose(field, options[i]![0])}
  />
{/each}
