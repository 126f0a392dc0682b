import {
  anchor,
  type Box,
  beside,
  between,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  type Place,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';

const QUEUE_SLOTS = 9;
const QUEUE_THICKNESS = 48;
const PROCESSED_PITCH = 36;
const CONSUMER: Size = [78, 41];
const DEAD_LETTERS: Size = [250, 84];
const TITLE_HEIGHT = 26;
/** Distance of a note from its line. */
const NOTE_GAP = 12;

/** Way that a message takes, and the place of its note. */
export interface Way {
  readonly from: Place;
  readonly via: readonly Point[];
  readonly to: Place;
  readonly note: Point;
}

export interface QueueBoxes {
  readonly queue: Box;
  /** Places in the queue, from its front. */
  readonly waiting: readonly Box[];
  readonly consumer: Box;
  readonly consumerName: Box;
  readonly output: Box;
  readonly processed: readonly Box[];
  readonly deadLetters: Box;
  /** Its `via` has the two control points of a curve. */
  readonly retry: Way;
  readonly drop: Way;
  readonly redrive: Way;
}

export const placeTitle = (box: Box): Point =>
  anchor(anchor(box, 'top-left'), 'top', TITLE_HEIGHT / 2);

export function layOutAcross(area: Box): QueueBoxes {
  const row = rows(inset(area, 8, 0), {
    retry: 64,
    flow: QUEUE_THICKNESS,
    drop: 64,
    deadLetters: DEAD_LETTERS[1],
  });
  const { queue, middle, output } = columns(row.flow, {
    queue: 332,
    middle: '1fr',
    output: 5 * PROCESSED_PITCH,
  });
  const waiting = columns(inset(queue, 4, 0), QUEUE_SLOTS).toReversed();
  const consumer = boxAt(middle, CONSUMER);
  const consumerName = beside(consumer, 'bottom', [CONSUMER[0], TITLE_HEIGHT]);
  const deadLetters = boxAt(cell(middle, row.deadLetters), DEAD_LETTERS);
  const [held, front, back] = [columns(consumer, 2)[0]!, waiting[0]!, waiting.at(-1)!];
  const corner = centre(cell(back, deadLetters));
  const arcHeight = 56;
  return {
    queue,
    waiting,
    consumer,
    consumerName,
    output,
    deadLetters,
    processed: rows(inset(output, 0, 6), [PROCESSED_PITCH, PROCESSED_PITCH]).flatMap((each) =>
      columns(each, 5),
    ),
    retry: {
      from: anchor(held, 'top'),
      via: [anchor(held, 'top', arcHeight), anchor(front, 'top', arcHeight)],
      to: anchor(front, 'top', 2),
      note: anchor(waiting[3]!, 'top', arcHeight - NOTE_GAP),
    },
    drop: {
      from: consumerName,
      via: [],
      to: deadLetters,
      note: anchor(anchor(consumerName, 'bottom', 6), 'bottom-left', NOTE_GAP),
    },
    redrive: {
      from: deadLetters,
      via: [corner],
      to: back,
      note: anchor(corner, 'top-right', NOTE_GAP),
    },
  };
}

export function layOutDown(area: Box): QueueBoxes {
  const row = rows(inset(area, 6, 0), { title: TITLE_HEIGHT, flow: 288, gap: 23, output: 30 });
  const { queue, aside } = columns(row.flow, {
    queue: QUEUE_THICKNESS,
    gap: '1fr',
    aside: DEAD_LETTERS[0],
  });
  const waiting = rows(inset(queue, 0, 4), QUEUE_SLOTS).toReversed();
  const consumer = inside(inset(aside, 15, 0), 'bottom-left', CONSUMER);
  const deadLetters = inside(inset(aside, 0, 14), 'top', DEAD_LETTERS);
  const [held, front, back] = [columns(consumer, 2)[0]!, waiting[0]!, waiting.at(-1)!];
  const [dropX] = between(deadLetters, anchor(deadLetters, 'right'), 0.25);
  const outlet = cell(dropX, deadLetters);
  const arcHeight = 34;
  return {
    queue,
    waiting,
    consumer,
    deadLetters,
    consumerName: beside(consumer, 'right', CONSUMER),
    output: row.output,
    processed: columns(row.output, QUEUE_SLOTS),
    retry: {
      from: anchor(held, 'top'),
      via: [anchor(held, 'top', arcHeight), anchor(front, 'top-right', arcHeight)],
      to: anchor(front, 'top-right', 2),
      note: anchor(consumer, 'top', arcHeight + 6),
    },
    drop: {
      from: anchor(consumer, 'top-right'),
      via: [anchor(cell(dropX, consumer), 'top', 20)],
      to: outlet,
      note: anchor(anchor(outlet, 'bottom', TITLE_HEIGHT), 'bottom-left', NOTE_GAP),
    },
    redrive: { from: cell(deadLetters, back), via: [], to: back, note: placeTitle(deadLetters) },
  };
}
