import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  type Box,
  beside,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { getRunningReplica, type LogState, listExecuted, MILESTONES } from './engine.ts';
import {
  type Execution,
  getBalances,
  getName,
  INITIAL_BALANCE,
  LOCK_QUEUES,
  LOG,
  ROW_NAMES,
  runReplica,
} from './model.ts';

const LOG_PANEL: Box = { x: 0, y: 0, width: 188, height: 166 };
const LOG_ENTRY: Size = [32, 25];
const QUEUE_ENTRY_WIDTH = 36;
const IDENTITIES = ['a', 'b', 'e', 'accent'] as const;
const HEADING = { anchor: 'start', isBold: true } as const;
/** Place of each transaction in the list before the sequencer has ordered it. */
const UNORDERED_PLACES = [2, 0, 3, 1];
const LOG_PITCH = 30;

/** Position and time axis of a replica's chart. */
interface Panel {
  readonly box: Box;
  readonly title: Box;
  readonly lanes: readonly Box[];
  readonly column: Readonly<Record<'name' | 'times' | 'balance', Box>>;
  toX(time: number): number;
}

function createPanel(canvas: Canvas, { slowed }: LogState, index: number): Panel {
  const { pick } = canvas;
  const { replicas } = pick(columns, rows)(
    canvas,
    { log: pick(LOG_PANEL.width, LOG_PANEL.height), replicas: '1fr' },
    pick(26, 6),
  );
  const box = rows(replicas, 3, 6)[index]!;
  const { title, body } = rows(inset(box, 7, 3), { title: 24, body: '1fr' });
  const column = columns(body, { name: 14, times: '1fr', balance: 44 }, 5);
  const span = Math.max(
    ...slowed.flatMap((each, replica) => runReplica(replica, true, each).map(({ end }) => end)),
  );
  return {
    box,
    title,
    column,
    lanes: rows(body, ROW_NAMES.length),
    toX: scaleLinear([0, span], xRange(column.times)),
  };
}

function placeExecution({ toX, lanes }: Panel, { transaction, start, end }: Execution): Box {
  const locked = enclose(...LOG[transaction]!.rows.map((row) => lanes[row]!));
  return inset({ ...locked, x: toX(start), width: toX(end) - toX(start) }, 1, 2);
}

function drawLog({ progress }: LogState): Drawing {
  const isLogged = progress >= MILESTONES.logged;
  return [
    rectangle(LOG_PANEL, { paint: 'sheet' }),
    machine([24, 20], ''),
    label([46, 20], isLogged ? 'Sequencer’s log' : 'Not yet in order', HEADING),
    LOG.map(({ text }, transaction) => {
      const y = 56 + (isLogged ? transaction : UNORDERED_PLACES[transaction]!) * LOG_PITCH;
      return [
        card(boxAt([24, y], LOG_ENTRY), isLogged ? getName(transaction) : '?', {
          paint: IDENTITIES[transaction]!,
          isBold: true,
          id: `log ${transaction}`,
        }),
        label([46, y], text, { anchor: 'start', id: `text ${transaction}` }),
      ];
    }),
  ];
}

function drawQueues(canvas: Canvas, state: LogState): Drawing {
  const panel = canvas.pick(
    beside(LOG_PANEL, 'bottom', [LOG_PANEL.width, LOG_PANEL.height], 34),
    inside(canvas, 'top-right', [156, LOG_PANEL.height]),
  );
  const { title, body } = rows(inset(panel, 8, 6), { title: 44, body: '1fr' }, 6);
  const lanes = rows(body, LOCK_QUEUES.length, 4);
  const replica = getRunningReplica(state);
  const isRunning = state.progress > MILESTONES.queued && state.progress < MILESTONES.end;
  const finished = isRunning
    ? listExecuted(state, replica).map(({ transaction }) => transaction)
    : [];
  return [
    rectangle(panel, { paint: 'sheet' }),
    !canvas.isNarrow && arrow(inset(LOG_PANEL, -4), inset(panel, -4)),
    label(
      title,
      [
        bold('Lock queues', 'plain'),
        isRunning ? `on replica ${replica + 1}` : 'same on each replica',
      ],
      { anchor: 'start', paint: 'soft', lineHeight: 20 },
    ),
    LOCK_QUEUES.map((queue, row) => {
      const { name, well } = columns(lanes[row]!, { name: 18, well: '1fr' });
      const slots = columns(inset(well, 4, 3.5), [QUEUE_ENTRY_WIDTH, QUEUE_ENTRY_WIDTH], 24);
      return [
        label(name, ROW_NAMES[row]!, HEADING),
        rectangle(well, { paint: 'well' }),
        queue.length > 1 && arrow(slots[1], slots[0]),
        queue.map((transaction, place) =>
          card(slots[place]!, getName(transaction), {
            paint: finished.includes(transaction) ? 'soft' : IDENTITIES[transaction]!,
            isStruck: finished.includes(transaction),
            isBold: true,
            id: `queue ${row} ${transaction}`,
            from: `log ${transaction}`,
          }),
        ),
      ];
    }),
  ];
}

/** Marks the time for which T3 leaves its free row to T2. */
function drawWait(panel: Panel, executions: readonly Execution[]): Drawing {
  const [ahead, waiting] = LOCK_QUEUES[1]!.map((id) =>
    executions.find(({ transaction }) => transaction === id),
  );
  if (!ahead || !waiting || waiting.start < ahead.start || waiting.askedAt >= ahead.start)
    return [];
  const bar = placeExecution(panel, {
    ...waiting,
    start: waiting.askedAt,
    end: ahead.start,
  });
  return card(bar, firstThatFits('T3 waits', 'T3'), { isDashed: true });
}

/** Draws a replica's rows over time, and compares its balances with `expected`, if given. */
function drawReplica(
  panel: Panel,
  title: string,
  paint: Paint,
  executions: readonly Execution[],
  expected?: readonly number[],
): Drawing {
  const { box, lanes, column } = panel;
  return [
    rectangle(box, { paint }),
    label(panel.title, title, HEADING),
    label(panel.title, 'balance', { anchor: 'end', paint: 'soft' }),
    getBalances(executions).map((balance, row) => {
      const verdict = balance === expected?.[row] ? 'done' : 'failed';
      const [name, result] = [cell(column.name, lanes[row]!), cell(column.balance, lanes[row]!)];
      return [
        label(name, ROW_NAMES[row]!, HEADING),
        line(name, result, { paint: 'soft' }),
        card(inset(result, 0, 2), `${balance}`, {
          paint: expected ? verdict : 'data',
          isBold: true,
        }),
      ];
    }),
    drawWait(panel, executions),
    executions.map((execution) => {
      const { transaction, balances } = execution;
      const { rows } = LOG[transaction]!;
      const bar = placeExecution(panel, execution);
      const name = getName(transaction);
      const full = rows.map((row) => `${name}: ${ROW_NAMES[row]}=${balances[row]}`);
      const brief = rows.map((row) => `${name}: ${balances[row]}`);
      return card(bar, firstThatFits(full, brief, name), {
        paint: IDENTITIES[transaction]!,
        id: `run ${box.y} ${transaction}`,
        from: expected ? undefined : `queue ${rows[0]} ${transaction}`,
      });
    }),
  ];
}

export function drawReplicas(canvas: Canvas, state: LogState): Drawing {
  const { config, progress, slowed } = state;
  const isCompared = progress === MILESTONES.end;
  const runs = [listExecuted(state, 0), listExecuted(state, 1)];
  const shapes = [drawLog(state)];
  if (progress >= MILESTONES.queued) {
    if (config.isOrdered) shapes.push(drawQueues(canvas, state));
    if (!canvas.isNarrow)
      shapes.push([75, 146].map((y) => arrow([LOG_PANEL.width + 2, y], [LOG_PANEL.width + 22, y])));
  }
  shapes.push(
    runs.map((executions, replica) =>
      drawReplica(
        createPanel(canvas, state, replica),
        replica === 0
          ? `Replica 1, starting at ${INITIAL_BALANCE} in each row`
          : 'Replica 2, where T1 takes longer',
        'sheet',
        executions,
        isCompared ? getBalances(runs[1 - replica]!) : undefined,
      ),
    ),
  );
  if (!isCompared) return shapes;
  const title = config.isOrdered
    ? 'Replica 2, if locks went to the first to ask'
    : 'Replica 2, if locks followed the log';
  return [
    shapes,
    drawReplica(
      createPanel(canvas, state, 2),
      title,
      'well',
      runReplica(1, !config.isOrdered, slowed[1]!),
      getBalances(runs[0]!),
    ),
  ];
}

export const drawButtons = (canvas: Canvas, state: LogState): Drawing =>
  [0, 1].map((replica) =>
    listExecuted(state, replica).map((execution) => {
      const bar = placeExecution(createPanel(canvas, state, replica), execution);
      return button(bar, { type: 'slow', replica, transaction: execution.transaction });
    }),
  );
