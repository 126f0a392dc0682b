<script lang="ts">
import { describePicture } from './description.svelte.ts';
import Machine from './Machine.svelte';
import { toPercent } from './percent.ts';
import { type ExecutedLine, type Thread, TWO_ROWS_PX, traceThread } from './thread-code.ts';

/**
 * Code of several threads. A line that has run shows its step number and its result, which a phone
 * puts below the line. There, half of the picture has room for 17 characters of code.
 */
interface Props {
  threads: readonly Thread[];
  /** Steps of the schedule so far. A step that ran no line is `null`. */
  steps: readonly (ExecutedLine | null)[];
  lineHeight?: number;
}
const { threads, steps, lineHeight = 33 }: Props = $props();

const HEADER_PX = 38;

describePicture(() =>
  Object.fromEntries(
    threads.map(({ name, role, code, next }, thread) => {
      const trace = traceThread(steps, thread);
      const lines = code.map((text, line) => {
        const run = trace[line];
        const status = [run && `ran in step ${run.last}`, line === next && 'next'].filter(Boolean);
        return [text, status.join(', ') || 'not run', run?.result || 'none'];
      });
      return [`${name}: ${role}`, [['Line', 'Status', 'Result'], ...lines]];
    }),
  ),
);
</script>

{#each threads as { name, role, left, width, y, code, next, isBlocked }, thread (thread)}
  {const [x, right] = $derived([toPercent(left), toPercent(left + width)])}
  {const box = $derived({ x, width: toPercent(width), rx: 4 })}
  {const trace = $derived(traceThread(steps, thread))}
  <svg {x} y={y + 15}>
    <g transform="translate(13)"><Machine width={26} isHeadOnly isSilent={!!isBlocked} /></g>
  </svg>
  <text class="name" {x} dx="33" y={y + 13}>{name}</text>
  <text
    data-shared-id="thread {thread} role"
    class={['small', { blocked: isBlocked }]}
    {x}
    dx="33"
    y={y + 30}
  >
    {role}
  </text>
  <rect class="code-card" {...box} y={y + HEADER_PX} height={code.length * lineHeight} />
  {#each code as text, line (line)}
    {const top = $derived(y + HEADER_PX + line * lineHeight)}
    {const baseline = $derived(top + lineHeight / 2 + 4.5)}
    {const run = $derived(trace[line])}
    <g
      class={[
        'code-line',
        {
          'two-rows': lineHeight >= TWO_ROWS_PX,
          unrun: !run,
          active: run?.last === steps.length,
          failed: run?.isWrong,
        },
      ]}
      data-shared-id="thread {thread} line {line}"
    >
      <rect {...box} y={top} height={lineHeight} />
      {#if line === next}<rect
          class="next"
          {x}
          y={top + 2}
          width="4"
          height={lineHeight - 4}
        />{/if}
      <text class="mono code" {x} y={baseline}>{text}</text>
      <line class="gutter" x1={x} x2={x} y1={top} y2={top + lineHeight} />
      {#if run}
        <text class="number" {x} y={baseline}>
          <tspan class="word">step</tspan>
          {run.first === run.last ? run.last : `${run.first}–${run.last}`}
        </text>
        <text class="result" x={right} dx="-6" y={baseline}>{run.result}</text>
      {/if}
    </g>
  {/each}
{/each}

<style>
svg {
  overflow: visible;
}
.name {
  font-size: var(--stage-label);
  font-weight: 700;
}
text.small.blocked {
  fill: var(--danger-ink);
  font-weight: 700;
}
.code-card {
  fill: var(--card);
}
.code-line rect {
  fill: var(--line-fill, transparent);
}
.code-line .next {
  fill: var(--line-mark, var(--accent));
}
.code-line text {
  fill: var(--line-ink, var(--ink));
  font-size: var(--stage-small);
}
.code-line .code {
  font-size: calc(var(--stage-small) + 1px);
  transform: translate(58px);
}
.gutter {
  stroke: var(--rule);
  transform: translate(49px);
}
.word {
  display: none;
}
.number {
  text-anchor: end;
  transform: translate(43px);
}
.result {
  font-weight: 700;
  text-anchor: end;
}
.unrun {
  --line-ink: var(--soft);
}
.active {
  --line-fill: var(--active);
  --line-ink: var(--on-active);
  --line-mark: var(--blue-side);
}
.failed {
  --line-fill: var(--danger);
  --line-ink: var(--on-danger);
}
@container (max-width: 699px) {
  .code-line .code {
    font-size: var(--stage-small);
    letter-spacing: -0.04em;
    transform: translate(6px);
  }
  .word {
    display: inline;
  }
  .two-rows .code {
    transform: translate(6px, -7.5px);
  }
  .number {
    text-anchor: start;
    transform: translate(6px, 7.5px);
  }
  .result {
    transform: translateY(7.5px);
  }
  .gutter,
  .code-line:not(.two-rows) :is(.number, .result) {
    display: none;
  }
}
</style>
