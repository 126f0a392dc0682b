<script lang="ts">
import type { AnyStageController } from '#player/stage.ts';
import { getStage } from '#player/stage-context.ts';
import { carryOver } from './carry-over.ts';
import { reconfigure } from './rerun.ts';

/** Menus for fields of a piece's configuration. A choice shows its run at the same frame. */
interface Props {
  frame?: { readonly index: number; readonly state: { readonly config: object } };
  controller?: Pick<AnyStageController, 'open' | 'deviations'> | undefined;
  menus: Readonly<Record<string, Menu<unknown>>>;
  /** Whether the changed run repeats the reader's actions, such as inserts of their own keys. */
  keepsActions?: boolean;
}
type Menu<Value> = readonly [label: string, options: readonly (readonly [Value, string])[]];
const stage = getStage();
const {
  frame = stage.frame,
  controller = stage.controller,
  menus,
  keepsActions = false,
}: Props = $props();
const { scenario } = $derived(stage);

const config = $derived(frame.state.config as Record<string, unknown>);
const entries = $derived(Object.entries(menus));

function choose(field: string, value: unknown) {
  const changed = reconfigure(scenario, { ...config, [field]: value });
  const taken = keepsActions ? controller?.deviations?.filter(({ at }) => at < frame.index) : [];
  const kept = carryOver(changed, taken ?? []);
  controller?.open(changed, kept, Math.max(frame.index, (kept.at(-1)?.at ?? -1) + 1));
}
</script>

{#each entries as [field, [label, options]] (field)}
  <label>
    {label}
    <select
      disabled={!controller}
      value={options.findIndex(([value]) => value === config[field])}
      onchange={({ currentTarget }) => choose(field, options[currentTarget.selectedIndex]![0])}
    >
      {#each options as [, text], i (text)}<option value={i}>{text}</option>{/each}
    </select>
  </label>
{/each}

<style>
label {
  display: grid;
  grid-template-columns: 1fr minmax(0, 68%);
  align-items: center;
  gap: 6px;
  margin-top: 4px;
  line-height: 1.15;
}
</style>
