<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { FILE_SYSTEM_MENU, FILE_SYSTEMS, type FileSystemId } from '../engine/file-systems.ts';

const { value, onchange }: { value: FileSystemId; onchange: (id: FileSystemId) => void } = $props();
</script>

<Menu
  label="File system"
  options={FILE_SYSTEM_MENU.map((id) => [id, FILE_SYSTEMS[id].label] as const)}
  {value}
  {onchange}
/>
