<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import type { Exploration } from '../../engine/exploration/setup.ts';
import { SYSTEMS } from '../../engine/systems/levels.ts';

type System = Exploration['system'];

/** Menu of the simulated databases. It keeps its value if the change is refused. */
const { system, onchange }: { system: System; onchange: (system: System) => void } = $props();
</script>

<Menu
  label="Database"
  labelPlace="hidden"
  options={SYSTEMS.map(({ id, title }) => [id, title] as const)}
  value={system}
  {onchange}
/>
