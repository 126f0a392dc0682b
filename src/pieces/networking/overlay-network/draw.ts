import { formatInteger } from '#core/format.ts';
import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  columns,
  inset,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceLink } from '#drawing/sketch/paths.ts';
import {
  badge,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawHeaderHistory, drawHeaders } from './draw-headers.ts';
import { HOSTS, type Packet, PHYSICAL_MTU, TENANTS, type TunnelState, VMS } from './engine.ts';

const PACKET: Size = [26, 16];
const WRAPPER: Size = [44, 28];
const TITLE_HEIGHT = 24;

/** Places a host's VMs on its outer side, and their ports on the side of the network. */
function layOutHost(canvas: Canvas, box: Box, host: number) {
  const { title, body } =
    canvas.isNarrow && host === 1
      ? rows(box, { body: '1fr', title: TITLE_HEIGHT })
      : rows(box, { title: TITLE_HEIGHT, body: '1fr' });
  const inner = canvas.turnBox(inset(body, 8, canvas.pick(6, 2)));
  const [vms, ports] = [canvas.pick(100, 24), canvas.pick(74, 30)];
  const column =
    host === 0
      ? columns(inner, { vms, gap: '1fr', ports })
      : columns(inner, { ports, gap: '1fr', vms });
  const tenants = rows(inner, TENANTS.length, canvas.pick(4, 10));
  return {
    box,
    title: inset(title, 8, 0),
    endpoint: canvas.turnBox(inset(column.ports, 0, canvas.pick(3, 32))),
    vms: tenants.map((row) => canvas.turnBox(cell(column.vms, row))),
    ports: tenants.map((row) =>
      boxAt(canvas.turnBox(cell(column.ports, row)), [66, canvas.pick(36, 22)]),
    ),
  };
}
type Host = ReturnType<typeof layOutHost>;

function drawHost(
  canvas: Canvas,
  { box, title, endpoint, vms, ports }: Host,
  host: number,
  packet: Packet | null,
): Drawing {
  return [
    rectangle(box, { paint: 'sheet' }),
    label(title, bold(`Host ${host + 1}: ${HOSTS[host]}`), { anchor: 'start' }),
    card(endpoint, 'VTEP', { paint: 'well' }),
    TENANTS.map(({ name, vni, paint }, tenant) => {
      const [vm, port] = [vms[tenant]!, ports[tenant]!];
      const isUsed = packet?.tenant === tenant && (host === 0 || packet.place === 'delivered');
      const text = canvas.pick(
        ['', '', `Tenant ${name}’s VM`, VMS[host]!],
        `${name}’s VM: ${VMS[host]}`,
      );
      return [
        line(vm, port, { paint, isBold: isUsed, isDashed: !isUsed }),
        card(vm, text, { paint, isBold: isUsed, id: `vm ${host} ${tenant}` }),
        !canvas.isNarrow && machine(rows(inset(vm, 4), 2)[0]!, '', { paint }),
        card(port, `VNI ${vni}`, { paint, isBold: isUsed }),
      ];
    }),
  ];
}

function drawPacket(
  canvas: Canvas,
  [sender, receiver]: readonly [Host, Host],
  wire: Box,
  { tenant, place }: Packet,
  serial: number,
): Drawing {
  const [back, front] = [canvas.pick('left', 'top'), canvas.pick('right', 'bottom')];
  const along = (share: number): Point => between(anchor(wire, back), anchor(wire, front), share);
  const [source, target] = [
    anchor(sender.ports[tenant]!, front),
    anchor(receiver.ports[tenant]!, back),
  ];
  const bend = canvas.pick(0.13, 0.3);
  const direction = canvas.pick('across', 'down');
  const out = `${traceLink(source, along(bend), direction)}L${along(0.3)}`;
  const onward = `L${along(1 - bend)}${traceLink(along(1 - bend), target, direction)}`;
  const at = {
    sent: between(anchor(sender.vms[tenant]!, front), anchor(sender.ports[tenant]!, back)),
    wire: along(0.26),
    dropped: along(0.39),
    delivered: between(anchor(receiver.vms[tenant]!, back), anchor(receiver.ports[tenant]!, front)),
  }[place];
  const wrapper = boxAt(at, WRAPPER);
  const from = `vm 0 ${tenant}`;
  return [
    place !== 'sent' &&
      curve(place === 'delivered' ? out + onward : out, {
        paint: TENANTS[tenant]!.paint,
        isBold: true,
      }),
    (place === 'wire' || place === 'dropped') &&
      rectangle(wrapper, { paint: 'data', id: `wrapper ${serial}`, from }),
    rectangle(boxAt(at, PACKET), { paint: 'active', id: `packet ${serial}`, from }),
    place === 'dropped' && badge(anchor(wrapper, front, 12), 'cross'),
  ];
}

export function drawTunnel(canvas: Canvas, { packet, sent }: TunnelState): Drawing {
  const { path, headers } = rows(canvas, { path: canvas.pick(192, 258), headers: '1fr' });
  const [first, network, second] = canvas.pick(columns, rows)(path, [
    '1fr',
    canvas.pick(244, 66),
    '1fr',
  ]);
  const hosts = [layOutHost(canvas, first, 0), layOutHost(canvas, second, 1)] as const;
  const { name, wire, limit } = canvas.pick(
    rows(network, { margin: 32, name: 54, wire: 44, limit: 36 }),
    columns(network, { name: '1fr', wire: 50, limit: '1fr' }, 16),
  );
  const title = bold('Physical network', 'plain');
  return [
    hosts.map((boxes, host) => drawHost(canvas, boxes, host, packet)),
    rectangle(wire, { paint: 'well' }),
    label(name, canvas.pick([title, 'sees only the hosts’ addresses'], title), { paint: 'soft' }),
    label(limit, `MTU ${formatInteger(PHYSICAL_MTU)} bytes`, {
      paint: packet?.place === 'dropped' ? 'bad' : 'soft',
    }),
    packet && [
      drawPacket(canvas, hosts, wire, packet, sent),
      canvas.pick(drawHeaderHistory, drawHeaders)(inset(headers, 1, 0), packet),
    ],
  ];
}
