import { formatInteger } from '#core/format.ts';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  cell,
  centre,
  columns,
  enclose,
  inset,
  rows,
} from '#drawing/sketch/boxes.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
import { card, curve, type Drawing, label } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { ADDED_BYTES, HOSTS, type Packet, TENANTS, VMS, VXLAN_PORT } from './engine.ts';

const ROW_HEIGHT = 40;
const OUTER_WIDTHS = { ethernet: 64, ip: '1fr', udp: 56, vxlan: 66 } as const;
const INNER_WIDTHS = { ethernet: 76, ip: 146, data: '1fr' } as const;
const ADDED_HEADERS = 'Added: outer IP 20 + UDP 8 + VXLAN 8 + inner Ethernet 14';
const HEADINGS: Readonly<Record<Packet['place'], string>> = {
  sent: 'The packet’s headers',
  wire: ADDED_HEADERS,
  dropped: ADDED_HEADERS,
  delivered: 'Outer headers removed',
};

function drawOuter(area: Box, { tenant }: Packet, paint: Paint): Drawing {
  const texts = [
    ['Ethernet', 'next hop'],
    ['IP', HOSTS.join(' → ')],
    ['UDP', `to ${VXLAN_PORT}`],
    ['VXLAN', `VNI ${TENANTS[tenant]!.vni}`],
  ];
  return Object.entries(columns(area, OUTER_WIDTHS)).map(([name, box], i) =>
    card(box, texts[i]!, { paint, id: `outer ${name}` }),
  );
}

/** Draws the VM's own headers. They enter from those of the row `source`. */
function drawInner(area: Box, { tenant }: Packet, row: string, source?: string): Drawing {
  const texts = [['Ethernet', 'VM to VM'], ['IP', VMS.join(' → ')], 'data'];
  return Object.values(columns(area, INNER_WIDTHS)).map((box, i) =>
    card(box, texts[i]!, {
      paint: TENANTS[tenant]!.paint,
      id: `${row} ${i}`,
      from: source && `${source} ${i}`,
    }),
  );
}

function describeResults({ tenant, bytes }: Packet): Record<Packet['place'], string> {
  const { name, vni } = TENANTS[tenant]!;
  const total = `${formatInteger(bytes)} + ${ADDED_BYTES} bytes`;
  return {
    sent: `In VNI ${vni}, the receiver is on host 2.`,
    wire: `Outer IP packet: ${total}`,
    delivered: `VNI ${vni} selects tenant ${name}.`,
    dropped: `Dropped: ${total} is too large.`,
  };
}

/** Draws the headers at the packet's current place. */
export function drawHeaders(area: Box, packet: Packet): Drawing {
  const { place } = packet;
  const row = rows(area, { title: '1fr', outer: ROW_HEIGHT, inner: ROW_HEIGHT, result: '1fr' }, 2);
  return [
    label(row.title, HEADINGS[place]),
    place !== 'sent' && drawOuter(row.outer, packet, place === 'delivered' ? 'soft' : 'data'),
    drawInner(row.inner, packet, 'sent'),
    label(row.result, bold(describeResults(packet)[place], place === 'dropped' ? 'bad' : 'plain')),
  ];
}

/** Draws a row of headers for each place that the packet has reached. */
export function drawHeaderHistory(area: Box, packet: Packet): Drawing {
  const { place, tenant, bytes } = packet;
  const row = rows(
    inset(area, 0, 13),
    {
      sent: ROW_HEIGHT,
      gap: 10,
      wire: ROW_HEIGHT,
      brackets: 4,
      notes: 14,
      margin: '1fr',
      result: ROW_HEIGHT,
    },
    3,
  );
  const { outer, inner } = columns(area, { names: 66, outer: '1fr', inner: 276 });
  const [outerPart, innerPart] = [columns(outer, OUTER_WIDTHS), columns(inner, INNER_WIDTHS)];
  const selector = beside(
    cell(inner, row.result),
    'left',
    [outerPart.vxlan.width + 2, ROW_HEIGHT],
    6,
  );
  const results = describeResults(packet);
  const drawHeading = (box: Box, text: string): Drawing =>
    label(box, bold(text), { anchor: 'start' });
  const drawNote = (column: Box, text: string): Drawing => [
    curve(traceBracket(cell(inset(column, 2), row.brackets))),
    label(cell(column, row.notes), text),
  ];
  return [
    drawHeading(row.sent, '1. Sent'),
    label(inset(cell(outer, row.sent), 10), results.sent, { anchor: 'end' }),
    drawInner(cell(inner, row.sent), packet, 'sent'),
    place !== 'sent' && [
      drawHeading(row.wire, '2. Wire'),
      drawOuter(cell(outer, row.wire), packet, 'data'),
      drawInner(cell(inner, row.wire), packet, 'wire', 'sent'),
      label(centre(cell(outerPart.ethernet, row.notes)), 'not in MTU', { paint: 'soft' }),
      drawNote(
        enclose(outerPart.ip, innerPart.ethernet),
        `added: 20 + 8 + 8 + 14 = ${ADDED_BYTES} bytes`,
      ),
      drawNote(
        enclose(innerPart.ip, innerPart.data),
        `the VM’s IP packet: ${formatInteger(bytes)} bytes`,
      ),
    ],
    place === 'dropped' && label(row.result, bold(results.dropped, 'bad')),
    place === 'delivered' && [
      drawHeading(row.result, '3. Delivered'),
      label(anchor(selector, 'left', 10), bold(results.delivered), { anchor: 'end' }),
      card(selector, ['VXLAN', `VNI ${TENANTS[tenant]!.vni}`], {
        paint: 'active',
        isDashed: true,
        id: 'selector',
        from: 'outer vxlan',
      }),
      drawInner(cell(inner, row.result), packet, 'delivered', 'wire'),
    ],
  ];
}
