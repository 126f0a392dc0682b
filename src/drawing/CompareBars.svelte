<script lang="ts">
import { toPercent } from './percent.ts';

/** One measure under several settings, as bars from zero, for a panel. */
interface Props {
  title: string;
  bars: readonly {
    readonly name: string;
    readonly value: number;
    /** Words in place of the formatted value. */
    readonly text?: string | undefined;
    /** Whether the picture shows this setting, which makes its bar dark. */
    readonly isCurrent?: boolean;
  }[];
  format: (value: number) => string;
  /** Value of a full bar, to keep one scale while the values change. Default: the largest. */
  max?: number;
  /** Whether each bar is between its name and its value, which needs short names. */
  isCompact?: boolean;
  /** Whether the run has yet to reach the result, which is then hidden in its reserved space. */
  isPending?: boolean;
}
const { title, bars, format, max = 0, isCompact = false, isPending = false }: Props = $props();
const full = $derived(Math.max(max, ...bars.map(({ value }) => value)) || 1);
</script>

<div
  class={['compare-bars', { compact: isCompact, 'not-yet': isPending }]}
  role="group"
  aria-label={title}
>
  <strong aria-hidden="true">{title}</strong>
  {#each bars as { name, value, text, isCurrent } (name)}
    <div class={{ current: isCurrent }} aria-current={isCurrent}>
      <span>{name}</span>
      <span>{isPending ? '?' : (text ?? format(value))}</span>
      <i
        class={{ empty: isPending || value === 0 }}
        style:width={toPercent(isPending ? 0 : value / full)}
      ></i>
    </div>
  {/each}
</div>

<style>
.compare-bars {
  margin: 8px 0 2px;
  font-size: 13.5px;
}
.compare-bars > div {
  display: grid;
  grid-template-columns: 1fr auto;
  margin-top: 3px;
}
i {
  grid-column: span 2;
  min-width: 2px;
  height: 8px;
  border-radius: 2px;
  background: var(--calm);
  -webkit-print-color-adjust: exact;
  print-color-adjust: exact;
}
.empty {
  visibility: hidden;
}
.compact > div {
  grid-template-columns: 7.2em 1fr 4.8em;
  align-items: center;
  margin-top: 1px;
  line-height: 1.3;
}
.compact i {
  grid-area: 1 / 2;
}
.compact span + span {
  grid-area: 1 / 3;
  text-align: right;
}
.current {
  font-weight: 700;
}
.current i {
  background: var(--tile);
}
</style>
