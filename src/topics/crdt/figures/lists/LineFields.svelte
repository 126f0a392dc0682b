<script lang="ts">
import { type ControlPlace, type Layout, placeControl } from '#drawing/fitted.ts';
import { AUTHORS, MAX_LINE_LENGTH, MAX_LINES } from '../../engine/lists/engine.ts';
import { getRowY, type ListsLayout } from './layout.ts';

/** Text fields over one author's lines. The field above them becomes a line with its first letter. */
interface Props {
  author: 0 | 1;
  lines: readonly string[];
  layouts: Readonly<Record<Layout, ListsLayout>>;
  onchange: (lines: readonly string[]) => void;
}
const { author, lines, layouts, onchange }: Props = $props();

const rows = $derived([...(lines.length < MAX_LINES ? [-1] : []), ...lines.keys()]);
/** Fields by the number of older lines, which a new line does not change. */
const fields: Record<number, HTMLInputElement> = $state({});
const getAge = (row: number): number => lines.length - 1 - row;

function getPlace(layout: Layout, row: number): ControlPlace {
  const phone = layouts[layout].phones[author];
  return [phone.x, getRowY(phone, row), phone.width];
}

/** Enter moves on to the field for a new line, or without one closes a phone's keyboard. */
function onkeydown({ key, isComposing, target }: KeyboardEvent): void {
  if (key !== 'Enter' || isComposing) return;
  const next = fields[lines.length];
  if (next?.checkVisibility()) next.focus();
  else if (matchMedia('(pointer: coarse)').matches) (target as HTMLElement).blur();
}
</script>

{#each rows as row (getAge(row))}
  <input
    bind:this={fields[getAge(row)]}
    class={[author ? 'b' : 'a', { new: row < 0 }]}
    style={placeControl({ wide: getPlace('wide', row), narrow: getPlace('narrow', row) })}
    aria-label="{AUTHORS[author]}’s {row < 0 ? 'new line' : `line ${row + 1}`}"
    placeholder={row < 0 ? 'Type a line…' : undefined}
    maxlength={MAX_LINE_LENGTH}
    autocapitalize="off"
    autocomplete="off"
    spellcheck="false"
    enterkeyhint="done"
    value={lines[row] ?? ''}
    oninput={({ currentTarget: { value } }) =>
      onchange(row < 0 ? [value, ...lines] : lines.with(row, value))}
    {onkeydown}
  />
{/each}

<style>
/* A field is higher than the line that it covers, by a transparent border. */
input {
  padding: 0 4px 0 calc(14 * var(--unit));
  border: solid transparent;
  border-width: calc(22px - 21 * var(--unit)) 0;
  background: var(--card) padding-box;
  box-shadow: inset 0 0 0 1.5px var(--line);
  font-weight: 650;
  outline-offset: -2px;
}
.a {
  --line: var(--a);
  border-radius: 22px;
  color: var(--a-ink);
}
.b {
  --line: var(--b);
  border-radius: 5px;
  color: var(--b-ink);
}
input:hover {
  box-shadow: inset 0 0 0 2.5px var(--accent);
}
.new {
  box-shadow: none;
  font-weight: 500;
}
.new:not(:focus-visible) {
  outline: 2px dashed var(--accent);
  outline-offset: -3px;
}
.new::placeholder {
  color: var(--accent);
  opacity: 1;
}
@container (width < 560px) {
  .new {
    display: none;
  }
}
</style>
