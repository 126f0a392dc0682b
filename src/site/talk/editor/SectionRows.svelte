<!-- @component A section in the list: its heading, and its slides unless it is folded. -->
<script lang="ts">
import { formatCount } from '#core/format.ts';
import type { TalkSection } from '#player/talk/my-talk.ts';
import { moveSection, renameSection } from '#player/talk/talk-edits.ts';
import { type Editor, getControlId } from './editor.svelte.ts';
import Field from './Field.svelte';
import FigureSlot from './FigureSlot.svelte';
import RowButtons from './RowButtons.svelte';
import SlideRow from './SlideRow.svelte';

const { editor, section, index }: { editor: Editor; section: TalkSection; index: number } =
  $props();
const { id, title, items } = $derived(section);
const name = $derived(`section ${index + 1}`);
const isFolded = $derived(editor.folded.has(id));
const end = $derived(items.at(-1)?.id ?? id);

const range = $derived.by(() => {
  if (!items[0]) return '';
  const first = editor.getNumber(items[0].id);
  return items.length > 1 ? `${first}–${first + items.length - 1}` : String(first);
});
</script>

<li>
  <div class="heading">
    <button
      type="button"
      class="button fold"
      aria-expanded={!isFolded}
      onclick={() => editor.folded.delete(id) || editor.folded.add(id)}
    >
      {formatCount(items.length, 'slide')}<span class="visually-hidden"> of {name}</span>
    </button>
    <div class="title">
      <Field
        id={getControlId(id, 'title')}
        label="Name of {name}"
        placeholder="Name of the section (optional)"
        value={title}
        onedit={(text) => editor.apply(renameSection(id, text))}
      />
    </div>
    <span class="range">{range}</span>
    <div class="buttons">
      <RowButtons
        {editor}
        {id}
        {name}
        isFirst={index === 0}
        isLast={index === editor.talk.sections.length - 1}
        move={moveSection}
        onremove={() => editor.removeSection(section)}
      />
    </div>
  </div>
  {#if !isFolded}
    {#if editor.talk.addsAfter === id}<FigureSlot {editor} />{/if}
    {#each items as item (item.id)}
      <SlideRow {editor} {item} {section} />
      {#if editor.talk.addsAfter === item.id}<FigureSlot {editor} />{/if}
    {/each}
    <div class="add" role="group" aria-label="End of {name}">
      <button type="button" class="button" onclick={() => editor.addText(end)}>
        Add a text slide
      </button>
      <button type="button" class="button" onclick={() => editor.markPlace(end)}>
        Add a figure
      </button>
    </div>
  {/if}
</li>

<style>
li {
  margin-bottom: 4px;
}
.heading {
  display: grid;
  grid-template: 'fold title range buttons' / 7.2em minmax(0, 1fr) 3.6em auto;
  align-items: start;
  gap: 4px 8px;
  padding: 5px 8px;
  border-radius: 8px;
  background: var(--tint);
}
.fold {
  display: flex;
  grid-area: fold;
  align-items: center;
  gap: 8px;

  &::before {
    content: '';
    width: 9px;
    height: 10px;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  &[aria-expanded='true']::before {
    rotate: 90deg;
  }
}
.title {
  grid-area: title;
  font-weight: 700;
}
.range {
  grid-area: range;
  align-content: center;
  min-height: var(--control-height);
  color: var(--soft);
  font-size: 14px;
  white-space: nowrap;
}
.buttons,
.add {
  display: flex;
  gap: 4px;
}
.buttons {
  grid-area: buttons;
}
.add {
  gap: 8px;
  padding: 4px 8px 12px calc(2.2em + 16px);
}
@media (max-width: 760px) {
  .heading {
    grid-template: 'title title title' 'fold range buttons' / auto minmax(0, 1fr) auto;
    padding-block: 8px;
  }
  .add {
    padding-left: 8px;
  }
}
</style>
