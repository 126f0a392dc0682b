import { formatInteger } from '#core/format.ts';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  choosePlan,
  countRows,
  estimateRows,
  ORDERS,
  PLANS,
  type PlansState,
  RESULT_ROWS,
} from './engine.ts';

const SAMPLES = [
  ['Rome, kite', 'Rome, lamp', 'Rome, mug'],
  ['Rome, kite', 'Oslo, kite', 'Lima, kite'],
];
const PAINTS = ['a', 'b'] as const;
const ROWS_PER_UNIT = 110;
const SAMPLE: Size = [86, 19];
const JOIN_HEIGHT = 24;
const QUERY_LINE_HEIGHT = 18;

function drawTable(box: Box, table: number, isFiltered: boolean): Drawing {
  const { table: name, rows: count, oneIn } = PLANS[table]!;
  const lines = isFiltered
    ? [`${name}: ${table === 0 ? 'Rome' : 'kite'}`, `${count / oneIn} of ${formatInteger(count)}`]
    : [name, formatInteger(count)];
  return card(box, lines, { paint: PAINTS[table] });
}

/** Draws the rows between the joins as a band, with their numbers beside it. */
function drawBand(
  area: Box,
  aside: Box,
  { steps, estimated, config }: PlansState,
  plan: number,
): Drawing {
  const step = steps[plan]!;
  const estimate = estimateRows(config, plan);
  // The ends of the band are behind the joins.
  const reach = inset(area, 0, -4);
  const band = inside(reach, 'top', [countRows(plan) / ROWS_PER_UNIT, step < 2 ? 2 : reach.height]);
  const expected = inset(boxAt(area, [estimate / ROWS_PER_UNIT, area.height]), -3, 0);
  const note = rows(aside, { above: '1fr', actual: 26, estimate: 28, below: '1fr' });
  // Samples stand beside the thin band, so that they do not hide it.
  const samples = plan === 0 ? area : columns(area, 2, 12)[0]!;
  return [
    rectangle(band, { paint: 'data', id: `band ${plan}` }),
    estimated > plan && [
      xRange(expected).map((x) =>
        line(anchor(cell(x, area), 'top'), anchor(cell(x, area), 'bottom'), {
          isDashed: true,
          isBold: true,
        }),
      ),
      label(centre(note.estimate), `estimate: ${formatInteger(estimate)}`, {
        paint: estimate === countRows(plan) ? 'plain' : 'bad',
      }),
    ],
    step < 2
      ? [
          arrow(anchor(area, 'top'), anchor(area, 'bottom', -3), { paint: 'soft' }),
          label(anchor(centre(area), 'right', 12), 'How many rows?', {
            anchor: 'start',
            paint: 'soft',
          }),
        ]
      : [
          rows(inset(samples, 0, 3), SAMPLES[plan]!.length).map((row, i) =>
            card(boxAt(row, SAMPLE), SAMPLES[plan]![i]!, {
              paint: 'sheet',
              isBold: i === 0,
              isStruck: i > 0 && step === 3,
            }),
          ),
          card(note.actual, `${formatInteger(countRows(plan))} rows`, {
            paint: 'active',
            isBold: true,
          }),
        ],
  ];
}

function drawPlan(box: Box, state: PlansState, plan: number): Drawing {
  const { name, table } = PLANS[plan]!;
  const step = state.steps[plan]!;
  const isChosen = state.hasChosen && choosePlan(state.config) === plan;
  const verdict = countRows(plan) < countRows(1 - plan) ? 'good' : 'bad';
  const row = rows(inset(box, 8, 0), {
    title: 30,
    tables: 40,
    inputs: 18,
    first: JOIN_HEIGHT,
    band: '1fr',
    second: JOIN_HEIGHT,
    output: 14,
    result: JOIN_HEIGHT,
    margin: 10,
  });
  const [early, orders, late] = columns(row.tables, ['1fr', 70, '1fr'], 6);
  const { band, aside, bypass } = columns(row.band, { band: 196, aside: '1fr', bypass: 10 }, 7);
  const second = cell(band, row.second);
  const result = boxAt(cell(band, row.result), [96, JOIN_HEIGHT]);
  return [
    rectangle(box, { paint: isChosen ? verdict : 'sheet', isBold: true }),
    label(row.title, bold(`Plan ${name}: ${table} first`), { anchor: 'start' }),
    isChosen && label(row.title, bold('chosen', verdict), { anchor: 'end' }),
    line(early, cell(early, row.first), { paint: PAINTS[plan], isBold: true }),
    line(orders, cell(orders, row.first)),
    label(anchor(centre(cell(orders, row.inputs)), 'right', 7), 'by index', {
      anchor: 'start',
      paint: 'soft',
    }),
    line(cell(bypass, late), second, {
      via: [cell(bypass, second)],
      paint: PAINTS[1 - plan],
      isBold: true,
    }),
    drawTable(early, plan, step > 0),
    card(orders, ['orders', formatInteger(ORDERS)]),
    drawTable(late, 1 - plan, step === 3),
    drawBand(band, aside, state, plan),
    card(cell(band, row.first), 'first join', { paint: step >= 2 ? 'dark' : 'soft', isBold: true }),
    card(second, 'second join', {
      paint: step === 3 ? 'dark' : 'soft',
      isBold: true,
      id: `join ${plan}`,
    }),
    step === 3 && [
      line(second, result),
      card(result, `${RESULT_ROWS} rows`, {
        paint: 'done',
        isBold: true,
        id: `result ${plan}`,
        from: `join ${plan}`,
      }),
      label(
        anchor(result, 'right', 14),
        bold(`${formatInteger(countRows(plan) - RESULT_ROWS)} rows discarded`, 'bad'),
        { anchor: 'start' },
      ),
    ],
  ];
}

function drawExplain(box: Box, { config, steps, estimated }: PlansState, plan: number): Drawing {
  if (estimated <= plan || steps[plan]! < 3) return null;
  return label(
    inset(box, 8, 0),
    [
      { text: 'The first join in EXPLAIN ANALYZE, shortened', paint: 'soft' },
      {
        text: `(rows=${estimateRows(config, plan)}) (actual rows=${countRows(plan)})`,
        isMono: true,
      },
    ],
    { anchor: 'start' },
  );
}

export function drawPlans(canvas: Canvas, state: PlansState): Drawing {
  const filter = "WHERE name = 'kite' AND city = 'Rome'";
  const extra = state.config.hasExtraFilters ? "AND region = 'Lazio' AND country = 'Italy'" : '';
  const query = canvas.pick(
    [
      'SELECT * FROM orders JOIN customers USING (customer_id)',
      `JOIN products USING (product_id) ${filter}`,
      extra,
    ],
    [filter, extra],
  );
  const row = rows(inset(canvas, canvas.pick(1, 4), 1), {
    query: canvas.pick(59, 37),
    plans: '1fr',
    explain: canvas.pick(43, 0),
  });
  const plans = canvas.pick(columns, rows)(row.plans, PLANS.length, canvas.pick(14, 5));
  return [
    label(row.query, query, {
      anchor: 'start',
      isMono: !canvas.isNarrow,
      lineHeight: QUERY_LINE_HEIGHT,
    }),
    plans.map((box, plan) => [
      drawPlan(box, state, plan),
      !canvas.isNarrow && drawExplain(cell(box, row.explain), state, plan),
    ]),
  ];
}
