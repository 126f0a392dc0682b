<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import {
  CHOICES,
  getLines,
  getPlainSize,
  LINE_FORMAT,
  MAX_LENGTHS,
  ROUND_COUNT,
  showSpaces,
  type trainingEngine,
} from './engine.ts';
import { SIZE_TO_BEAT } from './game.ts';
import { ESCAPE } from './model.ts';
import { CHARACTER_WIDTH, listLines, listSlots } from './view.ts';

/** The lines as the symbols split them, above the symbol table. */
const stage = getStage<typeof trainingEngine>();
const { frame, previous, controller } = $derived(stage);
const training = $derived(frame.state);
const lines = $derived(listLines(training));

const isGame = $derived(training.config.isGame === true);

const MOVES = CHOICES.map((text, choice) => [{ type: 'add', choice }, showSpaces(text)] as const);
const [LINE_PITCH, LINE_HEIGHT] = [33, 30];
const TABLE_COLUMNS = 4;
const getLineTop = (line: number) => 20 + LINE_PITCH * line;
const getLeft = (start: number) => toPercent(start * CHARACTER_WIDTH + 0.002);
const getWidth = (length: number) => toPercent(length * CHARACTER_WIDTH - 0.002);
const MENUS = {
  maxLength: ['Symbols', MAX_LENGTHS.map((length) => [length, `up to ${length} bytes`] as const)],
} as const;

const bars = $derived([
  { name: 'uncompressed', value: getPlainSize(training.config) },
  ...Array.from({ length: ROUND_COUNT + 1 }, (_, round) => ({
    name: round === 0 ? 'all escaped' : `round ${round}`,
    value: training.sizes[round] ?? 0,
    isCurrent: round === training.sizes.length - 1,
  })),
]);

/** The oldest line makes room, so six additions replace the whole example. */
function addLine(line: string) {
  const { config } = training;
  controller?.configure?.(
    { ...config, lines: [...getLines(config).slice(1), line] },
    { pace: 'end' },
  );
}

describePicture(() => ({
  'Log lines': [
    ['Line', 'Split into symbols and escaped characters', 'Bytes'],
    ...lines.map(({ tokens, size }, line) => [
      line + 1,
      tokens.map(({ text }) => text).join(' | '),
      size,
    ]),
  ],
  'Symbol table': listSlots(training, previous.state).flatMap((slot, code) =>
    slot ? [`code ${code}: ${slot.text}`] : [],
  ),
}));
</script>

{#snippet lineField()}
  <KeyField
    label="Your line"
    format={LINE_FORMAT}
    example="GET /api/users/8 500"
    isDisabled={!controller}
    buttons={[['Add line', addLine]]}
  />
{/snippet}

<Stage height={328} field={isGame ? undefined : lineField} isPanelBrief={isGame}>
  {#snippet picture()}
    <text class="lane" y="13">Log lines <tspan class="small note">(· is a space)</tspan></text>
    <text class="small" x="100%" y="13" text-anchor="end">bytes</text>
    {#each lines as { tokens, candidates, size }, line (line)}
      {const y = $derived(getLineTop(line))}
      {#each tokens as { text, code, start, tone } (start)}
        {const x = $derived(toPercent((start + text.length / 2) * CHARACTER_WIDTH + 0.001))}
        <g data-shared-id="token {line} {start}" data-self-styled style:--text={TONES[tone].ink}>
          <rect
            class="box"
            x={getLeft(start)}
            {y}
            width={getWidth(text.length)}
            height={LINE_HEIGHT}
            rx="2"
            fill={TONES[tone].fill}
          />
          <text class={['token', { coded: code !== ESCAPE }]} {x} y={y + 19}>{text}</text>
          {#if code !== ESCAPE}<text class="code" {x} y={y + 26.5}>{code}</text>{/if}
        </g>
      {/each}
      {#each candidates as { start, length } (start)}
        <rect
          class="candidate"
          x={getLeft(start)}
          {y}
          width={getWidth(length)}
          height={LINE_HEIGHT}
          rx="2"
        />
      {/each}
      <text class="label" x="100%" y={y + 19} text-anchor="end">{size}</text>
    {/each}

    <text class="lane" y="234">
      Symbol table <tspan class="small note is-wide-only">(code and symbol)</tspan>
    </text>
    {#each listSlots(training, previous.state) as slot, code (code)}
      {const left = $derived((code % TABLE_COLUMNS) / TABLE_COLUMNS)}
      {const y = $derived(241 + 22 * Math.floor(code / TABLE_COLUMNS))}
      <g data-shared-id="slot {code}" style:--text={slot && TONES[slot.tone].ink}>
        <rect
          class={['box', { empty: !slot }]}
          x={toPercent(left + 0.002)}
          {y}
          width="24.4%"
          height="19"
          rx="3"
          fill={slot ? TONES[slot.tone].fill : 'none'}
        />
        <text class="code" x={toPercent(left)} dx="15" y={y + 14}>{code}</text>
        {#if slot}
          <text class="token" x={toPercent(left + 0.124)} y={y + 14}>{slot.text}</text>
        {/if}
      </g>
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div class="by-hand">
      {#each controller && !isGame ? lines : [] as _, line (line)}
        <button
          type="button"
          aria-label="Decompress line {line + 1}"
          disabled={training.decoded === line}
          style:left="0"
          style:width="100%"
          style:top="{getLineTop(line) - 2}px"
          style:height="{LINE_PITCH}px"
          onclick={() => controller?.act({ type: 'decode', line })}
        ></button>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    {#if isGame}
      <Moves actions={MOVES} />
      <CompareBars
        title="Size of all lines, in bytes"
        bars={[
          { name: 'your table', value: training.sizes.at(-1)!, isCurrent: true },
          { name: 'size to beat', value: SIZE_TO_BEAT },
        ]}
        max={2 * getPlainSize(training.config)}
        format={String}
        isCompact
      />
    {:else}
      <p class="by-hand">Select a line to decompress it.</p>
      <ConfigMenus menus={MENUS} />
      <CompareBars
        title="Size of all lines, in bytes"
        {bars}
        format={(size) => String(size || '–')}
        isCompact
      />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'symbol: 1 byte'],
        ['card', 'escaped: 2 bytes'],
        ['active', 'this step'],
      ]}
    >
      {#if !isGame}
        <LegendItem meaning="best new candidate">
          <rect class="candidate" x="-7" y="-6" width="14" height="12" rx="2" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.note {
  font-weight: 400;
}
.box {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.empty {
  stroke-dasharray: 2 3;
}
.token,
.code {
  fill: var(--text, var(--soft));
  font-size: 12px;
  text-anchor: middle;
}
.token {
  font-family: var(--mono);
}
.candidate {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
@container (max-width: 559px) {
  .code {
    display: none;
  }
}
@container (min-width: 560px) {
  .token {
    font-size: 14px;
    font-weight: 700;
  }
  .coded {
    translate: 0 -6px;
  }
}
</style>
