import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  type Point,
  rows,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { ENVELOPE } from '#drawing/sketch/icons.ts';
import {
  arrow,
  badge,
  card,
  type Drawing,
  dot,
  icon,
  label,
  line,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { countCharges, FAULT_NAMES, FAULTS, type Fault, POLICIES, POLICY_NAMES } from './rpc.ts';
import type { State } from './state.ts';

/** Heights of the parts and events of a call. */
const Y = {
  title: 15,
  name: 37,
  machine: 64,
  amount: 93,
  sent: 104,
  received: 124,
  charged: 140,
  replied: 156,
  answered: 176,
  deadline: 200,
  resumed: 226,
  end: 244,
};
const REQUEST = { paint: 'a', isBold: true } as const;

/** Returns the horizontal positions of a call's two parties, and of the point between them. */
function placeLanes(box: Box): Readonly<Record<'client' | 'middle' | 'server', number>> {
  const toX = scaleLinear(xRange(box));
  return { client: toX(0.2), middle: toX(0.475), server: toX(0.75) };
}

function drawCall({ pick }: Canvas, box: Box, title: string): Drawing {
  const { client, middle, server } = placeLanes(box);
  const [left, right] = xRange(inset(box, 5));
  const drawParty = (name: string, x: number, paint: Paint): Drawing => [
    label([x, Y.name], name, { paint: 'soft' }),
    line([x, Y.machine], [x, Y.end], { paint }),
    machine([x, Y.machine], '', { id: `${title} ${name}`, width: 28 }),
  ];
  return [
    rectangle(box, { outline: 'clear' }),
    label(anchor(box, 'top', -Y.title), bold(title)),
    drawParty('Client', client, 'a'),
    drawParty('Server', server, 'b'),
    label([middle, Y.amount], pick('charge $40', '$40'), { paint: 'soft' }),
    line([left, Y.deadline], [right, Y.deadline], { paint: 'bad', isDashed: true }),
    label([middle, Y.deadline - 11], 'deadline', { paint: 'bad' }),
  ];
}

const drawCharge = ({ pick }: Canvas, at: Point): Drawing =>
  card(boxAt(at, [pick(70, 54), 22]), bold('charges'), { paint: 'done' });

function drawNormalCall(canvas: Canvas, box: Box, steps: number): Drawing {
  const { client, server } = placeLanes(box);
  const gap = canvas.pick(35, 18);
  const envelopes: readonly Point[] = [
    [client + gap, Y.sent],
    [server - 2.6 * gap, Y.replied],
    [client - gap, Y.answered],
  ];
  return [
    drawCall(canvas, box, 'A normal call'),
    steps > 0 && [
      arrow([client, Y.sent], [server, Y.received], REQUEST),
      drawCharge(canvas, [server, Y.charged]),
    ],
    steps > 1 && arrow([server, Y.replied], [client, Y.answered], { paint: 'b', isBold: true }),
    icon(envelopes[steps]!, ENVELOPE, { id: 'call', paint: steps > 0 ? 'b' : 'a' }),
  ];
}

function drawFault(canvas: Canvas, box: Box, fault: Fault, isOver: boolean): Drawing {
  const { client, middle, server } = placeLanes(box);
  function drawLoss(from: Point, paint: Paint, sender: string): Drawing {
    const at: Point = [middle, from[1] + 12];
    return [
      line(from, at, { paint, isDashed: true }),
      badge(at, 'cross', { id: `lost ${fault}`, from: `${FAULT_NAMES[fault]} ${sender}` }),
    ];
  }
  return [
    drawCall(canvas, box, FAULT_NAMES[fault]),
    fault === 'request'
      ? drawLoss([client, Y.sent], 'a', 'Client')
      : arrow([client, Y.sent], [server, Y.received], REQUEST),
    fault === 'reply' && [
      drawCharge(canvas, [server, Y.charged]),
      drawLoss([server, Y.replied], 'b', 'Server'),
    ],
    fault === 'slow' && [
      line([server, Y.received], [server, isOver ? Y.resumed : Y.answered], {
        paint: 'b',
        thickness: 10,
      }),
      label([server - 9, Y.replied], 'paused', { paint: 'soft', anchor: 'end' }),
      isOver && drawCharge(canvas, [server, Y.resumed]),
    ],
    dot([client, isOver ? Y.deadline : Y.sent], {
      id: `timer ${fault}`,
      paint: isOver ? 'bad' : 'a',
    }),
  ];
}

export function drawRpc(
  canvas: Canvas,
  { normalSteps, faults, isWaiting, policies }: State,
): Drawing {
  const { pick } = canvas;
  const row = rows(canvas, { calls: 250, view: 32, policies: '1fr' }, 6);
  const area = pick(canvas, row.calls);
  if (faults.length === 0)
    return [
      drawNormalCall(canvas, inset(area, 1, 0), normalSteps),
      card(
        inset(row.view, 6, 0),
        bold(normalSteps > 1 ? 'The client sees: OK' : 'The client waits'),
        { paint: 'a' },
      ),
    ];

  const { body } = columns(area, { names: pick(112, 0), body: '1fr' });
  const calls = columns(body, FAULTS.length, pick(7, 4));
  const policyRows = rows(row.policies, POLICIES.length);
  const timeouts = faults.length - Number(isWaiting);
  return [
    faults.map((fault, i) => drawFault(canvas, calls[i]!, fault, i < timeouts)),
    timeouts > 0 && [
      !canvas.isNarrow && label(row.view, bold('Client sees'), { anchor: 'start' }),
      card(
        cell(inset(enclose(...calls.slice(0, timeouts)), 3), row.view),
        bold(timeouts > 1 ? 'same view: a timeout' : 'a timeout'),
        { paint: 'solid-a' },
      ),
    ],
    policies.map((policy) => {
      const { name, results } = rows(policyRows[POLICIES.indexOf(policy)]!, {
        name: pick(0, 20),
        results: 34,
      });
      const style: Style = policy === policies.at(-1) ? { paint: 'active' } : { outline: 'clear' };
      return [
        label(pick(results, name), bold(POLICY_NAMES[policy]), { anchor: 'start' }),
        faults.map((fault, i) => {
          const charges = countCharges(fault, policy);
          return card(
            inset(cell(calls[i]!, results), 3),
            bold(`${charges} ${charges === 1 ? 'charge' : 'charges'}`),
            charges > 1 ? { paint: 'failed' } : style,
          );
        }),
      ];
    }),
  ];
}
