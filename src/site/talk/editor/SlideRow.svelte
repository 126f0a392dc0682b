<!-- @component A slide in the list: its number, headline and buttons, and on request its fields. -->
<script lang="ts">
import { withBase } from '#core/base-path.ts';
import type { TalkItem, TalkSection } from '#player/talk/my-talk.ts';
import { DEFAULT_TITLE } from '#player/talk/my-talk.ts';
import { TALK_PATH } from '#player/talk/talk.ts';
import { moveItem, updateItem } from '#player/talk/talk-edits.ts';
import { type Editor, getControlId } from './editor.svelte.ts';
import Field from './Field.svelte';
import PlaceMenu from './PlaceMenu.svelte';
import RowButtons from './RowButtons.svelte';
import { fetchSimulatorScenarios, getRunLink } from './run-link.ts';
import SlideFields from './SlideFields.svelte';

interface Props {
  editor: Editor;
  item: TalkItem;
  /** The title slide has none. */
  section?: TalkSection;
}
const { editor, item, section }: Props = $props();
const { id, figure } = $derived(item);
const number = $derived(editor.getNumber(id));
const isExpanded = $derived(editor.expanded === id);

const kind = $derived.by(() => {
  if (!figure) return item.table ? 'Table' : 'Text';
  const parameters = new URLSearchParams(figure.query);
  if (item.choices?.length || parameters.has('ask')) return 'Question';
  const name = parameters.has('a') ? 'Your run' : 'Figure';
  return figure.stops.length > 1 ? `${name}, ${figure.stops.length} stops` : name;
});
</script>

<div class={['row', { cover: !section, expanded: isExpanded }]}>
  <span class="number">{number}</span>
  <div class="headline">
    <Field
      id={getControlId(id, 'title')}
      {...section
        ? { label: `Title of slide ${number}`, placeholder: 'Headline' }
        : { label: 'Title of the talk', hint: '', placeholder: DEFAULT_TITLE }}
      value={item.title}
      onedit={(title) => editor.apply(updateItem(id, { title }))}
    />
    {#if !section}
      <Field
        label="Speaker"
        hint=""
        placeholder="Your name and course"
        value={editor.talk.speaker}
        onedit={(speaker) => editor.apply((talk) => ({ ...talk, speaker }))}
      />
    {/if}
  </div>
  {#if section}<span class={['kind', { drawn: item.figure }]}>{kind}</span>{/if}
  <div class="buttons">
    <a class="button" href={withBase(`${TALK_PATH}#${number}`)} aria-label="Show slide {number}">
      Show
    </a>
    <button
      type="button"
      class="button"
      aria-label="Edit slide {number}"
      aria-expanded={isExpanded}
      onclick={() => (editor.expanded = isExpanded ? null : id)}
    >
      Edit
    </button>
    {#if section}
      <RowButtons
        {editor}
        {id}
        name="slide {number}"
        isFirst={editor.talk.sections[0]?.items[0]?.id === id}
        isLast={editor.talk.sections.at(-1)?.items.at(-1)?.id === id}
        move={moveItem}
        onremove={() => editor.removeItem(item, section)}
      />
    {/if}
  </div>
  {#if isExpanded}
    <div class="fields" role="group" aria-label="Slide {number}">
      {#if section}
        <div class="place">
          <PlaceMenu {editor} {id} />
          <button type="button" class="button" onclick={() => editor.addText(id)}>
            Add a text slide below
          </button>
          <button type="button" class="button" onclick={() => editor.markPlace(id)}>
            Add a figure below
          </button>
          {#if figure}
            {#await fetchSimulatorScenarios() then scenarios}
              {const { path, label } = $derived(getRunLink(figure, scenarios))}
              <a class="button" href={withBase(path)}>{label}</a>
            {/await}
          {/if}
        </div>
      {/if}
      <SlideFields {editor} {item} />
    </div>
  {/if}
</div>

<style>
.row {
  display: grid;
  grid-template: 'number headline kind buttons' / 2.2em minmax(0, 1fr) 7.5em auto;
  align-items: start;
  gap: 4px 8px;
  padding: 4px 8px;
}
.expanded {
  background: var(--accent-wash);
}
.number,
.kind {
  align-content: center;
  min-height: var(--control-height);
  color: var(--soft);
}
.number {
  grid-area: number;
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.kind {
  grid-area: kind;
  font-size: 14px;
  line-height: 1.15;
}
.drawn {
  color: var(--accent);
  font-weight: 650;
}
.headline {
  display: grid;
  grid-area: headline;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 16em), 1fr));
  gap: 6px 8px;
}
.buttons,
.place {
  display: flex;
  gap: 4px;
}
.buttons {
  grid-area: buttons;
  justify-content: end;
}
.cover {
  grid-template: 'number headline buttons' / 2.2em minmax(0, 1fr) auto;
  align-items: end;
  padding-bottom: 10px;
}
[aria-expanded='true'] {
  border-color: var(--accent);
  color: var(--accent);
}
.fields {
  display: grid;
  grid-column: 2 / -1;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 8px 16px;
  padding: 6px 0 10px;
}
.place {
  flex-wrap: wrap;
  grid-column: 1 / -1;
  gap: 8px;
}
@media (max-width: 760px) {
  .row {
    grid-template: 'number headline headline' 'kind kind buttons' / 1.6em minmax(0, 1fr) auto;
    align-items: start;
    padding-block: 8px;
  }
  .fields {
    grid-column: 1 / -1;
    grid-template-columns: 100%;
  }
}
</style>
