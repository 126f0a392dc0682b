<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import {
  countBlocked,
  countDelayed,
  type Downloads,
  findMissing,
  getFinish,
  getStatus,
  getStream,
  hasWaited,
  PACKETS,
  type Protocol,
  STREAMS,
} from './model.ts';

/** One protocol's receive buffer, with a row for each stream. */
interface Props {
  downloads: Downloads;
  protocol: Protocol;
  y: number;
  left: number;
  right: number;
}
const { downloads, protocol, y, left, right }: Props = $props();

const ROW_HEIGHT_PX = 36;
const NAMES = { tcp: 'HTTP/2 over TCP', quic: 'HTTP/3 over QUIC' };
const TONES = { expected: 'dashed', missing: 'lost', blocked: 'data', delivered: 'done' } as const;

function getTone(packet: number) {
  const status = getStatus(downloads, protocol, packet);
  return status === 'delivered' && hasWaited(downloads, protocol, packet)
    ? ('a' as const)
    : TONES[status];
}

const rows = $derived(
  STREAMS.map((stream) =>
    PACKETS.map((packet) =>
      getStream(downloads, packet) === stream ? { text: packet, tone: getTone(packet) } : null,
    ),
  ),
);
const summary = $derived(
  downloads.sent === PACKETS.length && !findMissing(downloads)
    ? `${countDelayed(downloads, protocol)} waited`
    : `${countBlocked(downloads, protocol)} blocked`,
);

describePicture((mark) => ({
  [`${NAMES[protocol]}: ${summary}`]: [
    ['Stream', 'Packets', 'Finished'],
    ...STREAMS.map((stream, i) => {
      const finish = getFinish(downloads, protocol, stream);
      const packets = rows[i]!.flatMap((cell) => (cell ? [mark(cell.text, cell.tone)] : []));
      return [stream, packets.join(', '), finish <= downloads.now ? `at ${finish} ms` : 'not yet'];
    }),
  ],
}));
</script>

<text class="heading" {y}>{NAMES[protocol]}: {summary}</text>
<text class="small" x="100%" {y} text-anchor="end">finished</text>
<Cells
  title={null}
  name={protocol}
  {rows}
  y={y + 9}
  rowHeight={ROW_HEIGHT_PX}
  {left}
  {right}
  gap={0.005}
/>
{#each STREAMS as stream, i (stream)}
  {const finish = $derived(getFinish(downloads, protocol, stream))}
  {const baseline = $derived(y + 30 + i * ROW_HEIGHT_PX)}
  <text class="heading" y={baseline}>{stream}</text>
  <text
    class={[
      'heading',
      {
        late:
          finish <= downloads.now &&
          finish > getFinish({ ...downloads, lost: [] }, protocol, stream),
      },
    ]}
    data-shared-id="finish {protocol} {stream}"
    x="100%"
    y={baseline}
    text-anchor="end"
  >
    {finish <= downloads.now ? `${finish} ms` : '–'}
  </text>
{/each}

<style>
.heading {
  font-size: 14px;
  font-weight: 700;
}
.late {
  fill: var(--danger-ink);
}
</style>
