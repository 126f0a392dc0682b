import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  between,
  cell,
  columns,
  inset,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceLink } from '#drawing/sketch/paths.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold, type TextStyle } from '#drawing/sketch/text.ts';
import {
  BLOCKS,
  countInSource,
  DASHBOARD_SQL,
  findWrongTotal,
  getBlock,
  getPackage,
  VIEW_SQL,
  type ViewState,
} from './engine.ts';
import { layOutParts, layOutView, type ViewBoxes } from './layout.ts';

const PAINTS: Readonly<Record<string, Paint>> = { react: 'a', vue: 'b', svelte: 'e' };
const HEADING = { anchor: 'start', isBold: true } as const;
const NOTE = { anchor: 'start', paint: 'soft' } as const;
const CODE = { anchor: 'start', isMono: true } as const;
const FLOW = { paint: 'active', isBold: true } as const;
const STATEMENTS = {
  insert: 'INSERT INTO downloads',
  delete: 'DELETE FROM downloads …',
  backfill: 'INSERT INTO totals …',
};
const ORIGIN_HEIGHT = 20;
const GAP = 5;

const drawRow = (box: Box, id: number, style: Style & TextStyle): Drawing =>
  card(box, `#${id} ${getPackage(id)}`, { paint: PAINTS[getPackage(id)], isMono: true, ...style });

function drawInsert(
  canvas: Canvas,
  { insert, view, source }: ViewBoxes,
  state: ViewState,
): Drawing {
  const block = state.change === 'insert' ? getBlock(state) : BLOCKS[0]!;
  const { title, parts } = layOutParts(canvas, inset(insert, 0, GAP), [block.length]);
  const { box, lines } = parts[0]!;
  const { client, statement } = columns(
    { ...title, y: insert.y },
    { client: 14, statement: '1fr' },
    12,
  );
  const first = lines[0]!;
  const copyStart = anchor(box, 'right');
  const copyEnd = canvas.pick(cell(view, box), anchor(view, 'top', 3));
  return [
    machine(client, ''),
    label(statement, bold(STATEMENTS[state.change ?? 'insert']), CODE),
    state.change === null && card(box, 'no block yet', { paint: 'soft', isDashed: true }),
    state.change === 'delete' && [
      arrow(anchor(cell(client, box), 'top'), cell(client, source), { paint: 'bad', isBold: true }),
      label(cell(statement, box), 'No block reaches the view.', { ...HEADING, paint: 'bad' }),
    ],
    state.change === 'insert' && [
      state.pending !== 'store' && [
        arrow(cell(client, box), cell(client, source), FLOW),
        arrow(copyStart, copyEnd, FLOW),
        label(beside(copyStart, 'bottom-right', [canvas.pick(112, 150), 32]), 'a copy'),
      ],
      rectangle(box, { paint: 'active', id: 'block' }),
      label(anchor(cell(box, first), 'right', GAP), 'one block', { anchor: 'start' }),
      block.map((id, i) => drawRow(lines[i]!, id, { id: `sent ${id}` })),
    ],
  ];
}

function drawQuery(canvas: Canvas, { view, target }: ViewBoxes, state: ViewState): Drawing {
  const sql = canvas.pick(VIEW_SQL, VIEW_SQL.slice(1));
  const { title, body } = rows(inset(view, 10, GAP), { title: 26, body: '1fr' });
  const lines = rows(body, sql.length);
  const { note } = columns(lines.at(-2)!, { from: 136, note: 164 });
  const [outlet] = columns(target, [80]);
  const [start, end] = [anchor(cell(outlet, view), 'bottom'), anchor(outlet, 'top')];
  return [
    rectangle(view),
    label(title, 'The view runs this query on every insert', HEADING),
    sql.map((text, i) => label(lines[i]!, text, CODE)),
    state.change === 'insert' &&
      state.pending !== 'store' && [
        card(note, `← only the ${getBlock(state).length} new rows`, {
          ...FLOW,
          id: `copy ${state.sent}`,
          from: 'block',
        }),
        state.pending !== 'count' && [
          arrow(start, outlet, FLOW),
          label(
            anchor(between(start, end), 'right', 12),
            `${getBlock(state).length} rows in, ${state.totals.at(-1)!.counts.length} out`,
            HEADING,
          ),
        ],
      ],
  ];
}

function drawSource(canvas: Canvas, area: Box, { source, change, sent }: ViewState): Drawing {
  const { title, parts } = layOutParts(
    canvas,
    area,
    BLOCKS.map(({ length }) => length),
    3,
  );
  return [
    rectangle(area),
    label(title, 'downloads, the source', HEADING),
    source.map((kept, index) => {
      const { box, lines } = parts[index]!;
      const isNew = change === 'insert' && index === sent - 1;
      const notes = [
        isNew ? 'new part' : 'old part',
        bold(change === 'insert' && !isNew ? 'not read' : '', 'plain'),
      ];
      return [
        rectangle(box, { paint: isNew ? 'active' : 'soft' }),
        label(anchor(anchor(cell(box, lines[0]!), 'bottom-right'), 'right', GAP), notes, NOTE),
        BLOCKS[index]!.map((id, i) =>
          drawRow(lines[i]!, id, {
            id: `row ${id}`,
            from: `sent ${id}`,
            ...(!kept.includes(id) && { paint: 'bad', isStruck: true }),
          }),
        ),
      ];
    }),
  ];
}

function layOutDashboard(canvas: Canvas, area: Box) {
  const row = rows(area, {
    title: 24,
    query: canvas.pick(77, 0),
    results: canvas.pick(70, 22),
    verdict: 30,
  });
  const count = Object.keys(PAINTS).length;
  return {
    ...row,
    results: canvas.pick(rows(inset(row.results, 24, 0), count, 2), columns(row.results, count, 4)),
    verdict: canvas.pick(row.verdict, columns(row.title, 2)[1]!),
  };
}

function drawTotals(
  canvas: Canvas,
  boxes: ViewBoxes,
  { totals, change, pending, sent, dashboard }: ViewState,
): Drawing {
  const { title, parts } = layOutParts(
    canvas,
    boxes.target,
    totals.map(({ counts }) => counts.length),
    ORIGIN_HEIGHT,
  );
  const { results } = layOutDashboard(canvas, boxes.dashboard);
  function drawRead(row: Box, name: string): Drawing {
    if (canvas.isNarrow || !dashboard || pending) return null;
    const result = results[dashboard.findIndex(([each]) => each === name)];
    return (
      result &&
      curve(traceLink(anchor(row, 'right'), anchor(result, 'left'), 'across'), {
        paint: PAINTS[name],
        isBold: true,
      })
    );
  }
  return [
    rectangle(boxes.target),
    label(title, 'totals, the target', HEADING),
    totals.map(({ origin, counts }, index) => {
      const { box, lines } = parts[index]!;
      const isNew =
        index === totals.length - 1 && change !== 'delete' && (pending ?? 'read') === 'read';
      return [
        rectangle(box, { paint: isNew ? 'active' : 'soft' }),
        counts.map(([name, count], i) => [
          card(lines[i]!, `${name}: ${count}`, {
            paint: PAINTS[name],
            isMono: true,
            id: `${origin} ${name}`,
            from: `copy ${sent}`,
          }),
          drawRead(lines[i]!, name),
        ]),
        label(
          cell(title, beside(box, 'bottom', [0, ORIGIN_HEIGHT])),
          origin === 'all' ? 'from all rows' : `from rows ${origin}`,
          NOTE,
        ),
      ];
    }),
  ];
}

function drawDashboard(canvas: Canvas, area: Box, state: ViewState): Drawing {
  if (!state.dashboard) return null;
  const { title, query, results, verdict } = layOutDashboard(canvas, area);
  const comparison = findWrongTotal(state)
    ? bold('differs from the source', 'bad')
    : bold('equals the source', 'good');
  return [
    label(title, 'Dashboard', HEADING),
    !canvas.isNarrow && label(query, DASHBOARD_SQL, CODE),
    state.dashboard.map(([name, count], i) => {
      const actual = countInSource(state, name);
      const isWrong = !state.pending && actual !== count;
      return card(results[i]!, `${name}: ${count}${isWrong ? `, not ${actual}` : ''}`, {
        paint: isWrong ? 'failed' : PAINTS[name],
        isMono: !canvas.isNarrow,
        isBold: true,
      });
    }),
    label(verdict, state.pending ? 'previous result' : comparison, { paint: 'soft' }),
  ];
}

export function drawView(canvas: Canvas, state: ViewState): Drawing {
  const boxes = layOutView(canvas);
  return [
    drawInsert(canvas, boxes, state),
    drawQuery(canvas, boxes, state),
    drawSource(canvas, boxes.source, state),
    drawTotals(canvas, boxes, state),
    drawDashboard(canvas, boxes.dashboard, state),
  ];
}
