<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import type { Exploration } from '../../engine/exploration/setup.ts';
import { analyzeSetup, FIX_IDS, getSetupError, type Setup } from '../../engine/simulator/setup.ts';

/**
 * Menu of fixes. A preset offers each fix that applies, whether it works or not. Edited SQL offers
 * the rewrites that remove every anomaly.
 */
interface Props {
  setup: Setup;
  onfix: (fix: Setup['fix']) => void;
  onrewrite: (exploration: Exploration) => Promise<void>;
}
const { setup, onfix, onrewrite }: Props = $props();

/** Titles that fit the closed menu. */
const TITLES = {
  constraint: 'Unique key',
  atomic: 'One UPDATE',
  'for-update': 'FOR UPDATE',
  'parent-row': 'Parent lock',
};
const fixes = $derived(setup.own ? [] : FIX_IDS.filter((fix) => !getSetupError({ ...setup, fix })));

let rewrites = $state.raw<readonly { title: string; exploration: Exploration }[]>([]);
$effect(() => {
  const source = setup;
  rewrites = [];
  if (!source.own?.script || !analyzeSetup(source).tally?.nearest) return;
  let isStale = false;
  import('../sql-rewrites.ts')
    .then(({ listRewrites }) => listRewrites(source, () => isStale))
    .then(
      (found) => {
        if (!isStale) rewrites = found;
      },
      () => {},
    );
  return () => (isStale = true);
});

async function select(value: string): Promise<void> {
  const rewrite = rewrites.find(({ title }) => title === value);
  if (rewrite) await onrewrite(rewrite.exploration);
  else onfix(FIX_IDS.find((id) => id === value));
}
</script>

<Menu
  label="Apply a fix"
  labelPlace="hidden"
  options={[
    ['', setup.fix ? 'No fix' : 'Apply a fix'],
    ...fixes.map((id) => [id, TITLES[id]] as const),
    ...rewrites.map(({ title }) => [title, title] as const),
  ]}
  value={setup.fix ?? ''}
  disabled={fixes.length + rewrites.length === 0}
  onchange={select}
/>
