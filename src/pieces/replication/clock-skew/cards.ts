import { type Box, columns, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, type Drawing, label } from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits, type Text } from '#drawing/sketch/text.ts';
import {
  computeExchange,
  findStored,
  getStamp,
  isLost,
  nameWrite,
  ROUND_TRIP,
  type State,
  type Write,
} from './model.ts';

const GAP = 5;

/** Finds the latest write that was kept, or the latest that was lost. */
function findExample(state: State, isLoss: boolean): Write | undefined {
  const writes = state.writes.filter(
    (write) => findStored(state, write.time) && isLost(state, write) === isLoss,
  );
  return writes.find((each) => state.writes.indexOf(each) === state.current) ?? writes.at(-1);
}

function explainOffset({ config }: State, start: number): Text {
  const { t1, t2, t3, t4, offset } = computeExchange(config, start);
  return [
    bold(`NTP steps B’s clock from ${t4} to ${t4 + offset}`),
    `((${t2} − ${t1}) + (${t3} − ${t4})) / 2 = ${offset}`.replace('-', '−'),
    `The messages took ${config.outward} and ${ROUND_TRIP - config.outward} ms.`,
  ];
}

function explainWrite(state: State, write: Write): Text {
  const stored = findStored(state, write.time)!;
  const [stamp, rival] = [getStamp(state, write), getStamp(state, stored)];
  const comparison = `${stamp} ${'<=>'[Math.sign(stamp - rival) + 1]} ${rival}`;
  const [name, gap] = [nameWrite(state, write), `${write.time - stored.time} ms`];
  const title = isLost(state, write)
    ? bold(`${name} is lost`, 'bad')
    : bold(`${name} is kept`, 'good');
  return firstThatFits(
    [title, `${gap} after ${nameWrite(state, stored)}`, `stamp ${comparison}`],
    [title, `${gap} later, ${comparison}`],
  );
}

/** Draws the calculations below the rulers. */
export function drawCards({ pick }: Canvas, area: Box, state: State): Drawing {
  const { examples, offset } = pick(
    columns(area, { examples: '1fr', offset: 322 }, GAP),
    rows(area, { examples: 42, offset: '1fr' }, GAP),
  );
  const boxes = columns(examples, 2, GAP);
  const style = { outline: 'clear', anchor: 'start', lineHeight: pick(23, 17) } as const;
  const writes = [false, true]
    .flatMap((isLoss) => findExample(state, isLoss) ?? [])
    .sort((a, b) => a.time - b.time);
  return [
    writes.length === 0 &&
      !state.ntp &&
      label(area, bold('Does the newest write always win?'), { isLarge: true }),
    writes.map((write, i) =>
      card(boxes[i]!, explainWrite(state, write), {
        ...style,
        id: `card ${nameWrite(state, write)}`,
      }),
    ),
    state.ntp?.phase === 'stepped' && card(offset, explainOffset(state, state.ntp.start), style),
  ];
}
