<script lang="ts">
import { FILE_SYSTEM_MENU, FILE_SYSTEMS, type FileSystemId } from '../../engine/file-systems.ts';
import { getAnalysis, type SaveState } from '../../engine/save-state.ts';

/** Choice of the file system, with the program's number of corrupt crash states on each. */
const { save, onchange }: { save: SaveState; onchange: (id: FileSystemId) => void } = $props();

const group = $props.id();
</script>

<div role="radiogroup" aria-label="File system">
  <p><span>File system</span><span>Corrupt states</span></p>
  {#each FILE_SYSTEM_MENU as id (id)}
    {const { damagedCount, total, guarantees } = $derived(getAnalysis({ ...save, fileSystem: id }))}
    <label class={{ selected: id === save.fileSystem }}>
      <input
        type="radio"
        name={group}
        checked={id === save.fileSystem}
        onchange={() => onchange(id)}
      />
      {FILE_SYSTEMS[id].label}
      <b class={{ bad: guarantees.atomic !== 'yes' }} data-name={id}>
        {guarantees.atomic === 'not reliably' ? 'not reliably safe' : `${damagedCount} of ${total}`}
      </b>
    </label>
  {/each}
</div>

<style>
p {
  display: flex;
  justify-content: space-between;
  margin: 0 0 2px;
  color: var(--soft);
  font-size: 13px;
  font-weight: 600;
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
  min-height: 25px;
  margin-inline: -4px;
  padding: 0 4px;
  border-radius: 4px;
  cursor: pointer;
}
input {
  margin: 0;
  accent-color: var(--accent);
}
.selected {
  background: var(--accent-wash);
}
b {
  margin-left: auto;
}
.bad {
  color: var(--danger-ink);
}
@media (pointer: coarse) {
  label {
    min-height: 44px;
  }
}
</style>
