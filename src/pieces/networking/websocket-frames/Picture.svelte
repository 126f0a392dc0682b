<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import {
  getReceiver,
  listBytes,
  type messageEngine,
  PROTOCOL_ERROR,
  TEXT_FORMAT,
} from './engine.ts';
import { nameBytes, toCharacter, toHex } from './frame.ts';
import Header from './Header.svelte';

/** A frame's header and masking, above the bytes on the wire and their two readers. */
const stage = getStage<typeof messageEngine>();
const { frame, controller } = $derived(stage);
const { config, written, before, received } = $derived(frame.state);

const WIRE_COLUMNS = 10;
const PART_TONES = { header: 'data', key: 'b', data: 'plain' } as const;

const bytes = $derived(
  listBytes(frame.state).map((byte, position) => {
    const isCurrent = position >= before && position < written;
    const tone = isCurrent ? 'active' : PART_TONES[byte.part];
    const cell =
      position < written
        ? ({ text: toHex(byte.value), tone } as const)
        : ({ tone: 'dashed' } as const);
    return { ...byte, position, isCurrent, cell };
  }),
);
const data = $derived(bytes.filter(({ part }) => part === 'data'));
const masking = $derived([
  data.map(
    ({ frame: { payload }, index, isCurrent }) =>
      ({ text: toHex(payload[index]!), tone: isCurrent ? 'active' : 'plain' }) as const,
  ),
  data.map(({ frame: { key }, index, position, isCurrent }) =>
    key.length > 0 && position - index <= written
      ? ({ text: toHex(key[index % 4]!), tone: isCurrent ? 'active' : 'b' } as const)
      : null,
  ),
  data.map(({ cell }) => cell),
]);
const wire = $derived(
  [0, 1].map((row) =>
    bytes.slice(row * WIRE_COLUMNS, (row + 1) * WIRE_COLUMNS).map(({ cell }) => cell),
  ),
);
const seen = $derived(
  data
    .filter(({ position }) => position < written)
    .map(({ value }) => toCharacter(value))
    .join(''),
);
const isExposed = $derived(config.sender === 'unmasked' && seen !== '');
const isRejected = $derived(received === PROTOCOL_ERROR);

describePicture(() => ({
  'Bytes on the wire, in hex':
    bytes
      .slice(0, written)
      .map(({ value }) => toHex(value))
      .join(' ') || 'none',
}));
</script>

<Stage height={356}>
  {#snippet picture()}
    <Header message={frame.state} />
    {#each ['Text', 'Payload', 'XOR key', 'Result'] as name, i (name)}
      <text class="heading" y={i === 0 ? 93 : 88 + 31 * i}>{name}</text>
    {/each}
    <Cells
      title="Masking, in hex"
      rowNames={['Payload', 'XOR key', 'Result']}
      name="masking"
      rows={masking}
      headings={nameBytes(config.text)}
      y={100}
      rowHeight={31}
      left={0.2}
    />
    <text class="heading" y="215">Bytes on the wire, in hex</text>
    <Cells title={null} name="wire" rows={wire} columns={WIRE_COLUMNS} y={222} rowHeight={31} />
    <DataCell
      title
      name="proxy"
      left={0}
      width={0.49}
      y={300}
      height={52}
      tone={seen ? (isExposed ? 'lost' : 'plain') : 'empty'}
      heading={isExposed ? 'Proxy sees the text' : 'Proxy sees'}
      text={seen || 'nothing yet'}
    />
    <DataCell
      title
      name="receiver"
      left={0.51}
      width={0.49}
      y={300}
      height={52}
      tone={received ? (isRejected ? 'lost' : 'done') : 'empty'}
      heading="{getReceiver(frame.state) === 'server' ? 'Server' : 'Client'} {isRejected
        ? 'closes with'
        : 'reads'}"
      text={received ?? 'nothing yet'}
    />
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your text"
      format={TEXT_FORMAT}
      example="Hello"
      isDisabled={!controller}
      buttons={[
        [
          'Send',
          (text) =>
            controller?.configure?.({ ...config, text }, { startsNewRun: true, pace: 'end' }),
        ],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'resend' }, 'Send again with a new key']]} />
    <p>RSV bits are reserved for extensions.</p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['calm', 'header'],
        ['pink', 'masking key'],
        ['card', 'payload'],
      ]}
    >
      <LegendItem meaning="unprintable byte"><circle r="1.5" fill="var(--ink)" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>
