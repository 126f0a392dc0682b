<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import { slotName } from '../../engine/log/names.ts';
import type { LogState } from '../../engine/log/types.ts';
import { getRowY, layOutSlots, ROW_HEIGHT } from './layout.ts';
import { describeIntent, getCellIntent, isIntentLegal, type LogIntent } from './log-interaction.ts';
import type { LogView } from './log-view.ts';

/** The buttons that lie over the log's cells and the members' names. */
interface Props {
  logState: LogState;
  view: LogView;
  press: (intent: LogIntent) => void;
  pickMember: (member: number) => void;
}
const { logState, view, press, pickMember }: Props = $props();
const { left, width } = $derived(layOutSlots(view.columns.length));
</script>

<div data-arrows="" {@attach attachArrowKeys(view.columns.length)}>
  {#each view.rows as { member, name, cells } (member)}
    {#each cells as { slot, value, isLearned } (slot)}
      {const intent = $derived(getCellIntent(logState, member, slot))}
      <button
        type="button"
        class={{ open: isIntentLegal(logState, intent) && !isLearned }}
        data-name="cell-{member}-{slot}"
        aria-label="{name}, {slotName(slot)}: {value ?? 'empty'}{isLearned
          ? ', known to be chosen'
          : ''}. {describeIntent(logState, intent)}."
        style="left: {left(slot)}; width: {width}; top: {getRowY(member)}px; height: {ROW_HEIGHT -
          8}px"
        onclick={() => press(intent)}
      ></button>
    {/each}
  {/each}
</div>
<div>
  {#each view.rows as { member, name, promiseText } (member)}
    <button
      type="button"
      data-name="member-{member}"
      aria-label="{name}, {promiseText}. Press for what it can do."
      style="right: 100%; width: var(--names); top: {getRowY(member)}px; height: {ROW_HEIGHT - 8}px"
      onclick={() => pickMember(member)}
    ></button>
  {/each}
</div>
