import { toPercent } from '../percent.ts';
import { measureText } from '../text-width.ts';
import type { Lifelines, SequenceNote } from './lifelines.ts';
import type { Position, Scene } from './scene.ts';

/** Maps a lane and a time to a position. A fractional lane lies between two lifelines. */
type Locate = (lane: number, time: number) => Position;

/** Room for the lanes' names as a fraction of the width, and for phases and notes in CSS pixels. */
const ACROSS = { left: 0.22, top: 64, bottom: 22 };
/** Outer lifelines as fractions of the width, and room for the lanes' names in CSS pixels. */
const DOWN = { left: 0.26, right: 0.9, top: 54, bottom: 2 };
/** Share of the time axis from which a phase has room for its detail. */
const MIN_DETAILED_PHASE = 0.27;
/** Font size of a note, and the length of the time axis on a slide, in CSS pixels. */
const NOTE_SIZE = 14;
const SLIDE_AXIS_LENGTH = 540;

const lerp = (from: number, to: number, share: number): number => from + (to - from) * share;
const shift = ({ x, y }: Position, dy: number): Position => ({ x, y: y + dy });

const listPeriods = ({ phases = [], duration }: Lifelines) =>
  phases.map((phase, i) => ({ ...phase, end: phases[i + 1]?.start ?? duration }));

function layOutHeadingsAcross(diagram: Lifelines, locate: Locate): Scene {
  const phases = listPeriods(diagram).flatMap(({ start, end, name, detail }): Scene => {
    const { x } = locate(0, start);
    const share = (end - start) / diagram.duration;
    const width = toPercent(share * (1 - ACROSS.left) - (end < diagram.duration ? 0.005 : 0));
    const text = detail && share >= MIN_DETAILED_PHASE ? `${name}: ${detail}` : name;
    return [
      { type: 'area', key: `phase ${name}`, kind: 'plain', x, y: 4, width, height: 24 },
      { type: 'text', key: `name ${name}`, kind: 'name', text, x, dx: 10, y: 21, anchor: 'start' },
    ];
  });
  const parties = diagram.lanes.flatMap(({ name, role, crash }, lane): Scene => {
    const at = locate(lane, 0);
    const label = { type: 'text', dx: -53, anchor: 'end' } as const;
    return [
      {
        type: 'party',
        key: `party ${lane}`,
        ...at,
        dx: -28,
        size: 34,
        gaze: [0.8, 0],
        isCrashed: crash !== undefined,
      },
      { ...label, key: `role ${lane}`, kind: 'detail', text: role ?? '', ...shift(at, -4) },
      { ...label, key: `lane ${lane}`, kind: 'name', text: name, ...shift(at, role ? 13 : 5) },
    ];
  });
  return [...phases, ...parties];
}

function layOutHeadingsDown(diagram: Lifelines, locate: Locate): Scene {
  const phases = listPeriods(diagram).flatMap(({ start, end, name }): Scene => {
    const [top, bottom] = [locate(0, start).y, locate(0, end).y];
    const text = {
      type: 'text',
      key: `name ${name}`,
      kind: 'detail',
      text: name,
      x: 12,
      y: (top + bottom) / 2,
      isTurned: true,
    } as const;
    const ends = { from: { x: 0, y: top }, to: { x: '100%', y: top } };
    return start > 0
      ? [{ type: 'line', key: `phase ${name}`, kind: 'rule', ...ends }, text]
      : [text];
  });
  const parties = diagram.lanes.flatMap(({ name, crash }, lane): Scene => {
    const { x } = locate(lane, 0);
    return [
      { type: 'text', key: `lane ${lane}`, kind: 'name', text: name, x, y: 14 },
      {
        type: 'party',
        key: `party ${lane}`,
        x,
        y: 34,
        size: 26,
        gaze: [0, 0.6],
        isCrashed: crash !== undefined,
      },
    ];
  });
  return [...phases, ...parties];
}

function layOutLines({ lanes, spans = [], duration, now }: Lifelines, locate: Locate): Scene {
  const toLine = (
    key: string,
    kind: 'up' | 'down' | 'held' | 'now',
    from: Position,
    to: Position,
  ) => ({ type: 'line', key, kind, from, to }) as const;
  const begun = spans
    .filter(({ start }) => start < now)
    .map((span) => ({ ...span, end: Math.min(span.end ?? now, now) }));
  return [
    ...lanes.flatMap(({ crash }, lane) => {
      const gaps = begun.filter((span) => span.isDown && span.lane === lane);
      return [0, ...gaps.map(({ end }) => end)].map((start, i) => {
        const end = gaps[i]?.start ?? crash?.at ?? duration;
        return toLine(`lifeline ${lane} ${i}`, 'up', locate(lane, start), locate(lane, end));
      });
    }),
    ...begun.map(({ lane, start, end, isDown }, i) =>
      toLine(`span ${i}`, isDown ? 'down' : 'held', locate(lane, start), locate(lane, end)),
    ),
    ...(now < duration
      ? [toLine('now', 'now', locate(-0.2, now), locate(lanes.length - 0.7, now))]
      : []),
  ];
}

/** A message is dashed until it is received, and solid as far as it has come. */
function layOutMessages({ messages, now }: Lifelines, locate: Locate): Scene {
  return messages.flatMap(({ from, to, sentAt, receivedAt, label }, i) => {
    const share = Math.min(1, (now - sentAt) / (receivedAt - sentAt));
    const arrow = {
      type: 'arrow',
      key: `message ${i}`,
      kind: 'request',
      from: locate(from, sentAt),
      to: locate(to, receivedAt),
      hasHead: true,
    } as const;
    const parts: Scene[number][] = [
      share < 1 ? { ...arrow, kind: 'planned', colour: 'edge' } : arrow,
    ];
    if (share > 0 && share < 1)
      parts.push({
        ...arrow,
        key: `way ${i}`,
        to: locate(lerp(from, to, share), now),
        hasHead: false,
      });
    const middle = shift(locate((from + to) / 2, (sentAt + receivedAt) / 2), 4);
    if (label)
      parts.push({
        type: 'text',
        key: `label ${i}`,
        kind: 'code',
        text: label,
        halo: 'board',
        ...middle,
      });
    return parts;
  });
}

/** Finds the notes that go on a second line, because they would run into the one before them. */
function findRaisedNotes(
  notes: readonly SequenceNote[],
  duration: number,
): ReadonlySet<SequenceNote> {
  const raised = new Set<SequenceNote>();
  const lineEnds = new Map<number, number>();
  for (const note of notes.toSorted((a, b) => a.at - b.at)) {
    const centre = (note.at / duration) * SLIDE_AXIS_LENGTH;
    const reach = measureText(note.text, NOTE_SIZE, { isMono: !note.isFailure }) / 2;
    if (centre - reach < (lineEnds.get(note.lane) ?? Number.NEGATIVE_INFINITY)) raised.add(note);
    else lineEnds.set(note.lane, centre + reach);
  }
  return raised;
}

function layOutNotes(
  { lanes, notes = [], duration, now }: Lifelines,
  locate: Locate,
  isDown: boolean,
): Scene {
  const failure = { kind: 'note', colour: 'danger-ink' } as const;
  const raised = findRaisedNotes(notes, duration);
  const texts = notes.map((note, i): Scene[number] => {
    const { lane, at, text, isFailure } = note;
    const lift = raised.has(note) ? NOTE_SIZE : 0;
    // A text at either end of the time axis has to stay inside the picture.
    const anchor = at < 0.05 * duration ? 'start' : at > 0.95 * duration ? 'end' : 'middle';
    const place = isDown
      ? ({ ...shift(locate(lane, at), anchor === 'end' ? -3 : 5), dx: -8, anchor: 'end' } as const)
      : ({ ...shift(locate(lane, at), -11 - lift), anchor } as const);
    const look = isFailure
      ? failure
      : ({ kind: 'code', colour: at > now ? 'soft' : undefined } as const);
    return {
      type: 'text',
      key: `note ${i}`,
      text,
      halo: 'board',
      isLight: at > now,
      ...look,
      ...place,
    };
  });
  const crashes = lanes.flatMap(({ crash }, lane): Scene => {
    if (!crash) return [];
    const at = locate(lane, crash.at);
    const label = isDown
      ? { text: 'crashed', ...shift(at, 22) }
      : ({
          text: `crashed ${crash.detail ?? ''}`,
          ...shift(at, 5),
          dx: 14,
          anchor: 'start',
        } as const);
    return [
      { type: 'mark', key: `crash ${lane}`, shape: 'crash', ...at },
      { type: 'text', key: `crashed ${lane}`, halo: 'board', ...failure, ...label },
    ];
  });
  return [...texts, ...crashes];
}

/**
 * Lays out two to five lifelines in a picture that is `height` pixels high. Time runs to the right,
 * and downwards in the narrow layout of `TwoLayouts`.
 */
export function layOutLifelines(
  diagram: Lifelines,
  height: number,
  layout: 'wide' | 'narrow',
): Scene {
  const isDown = layout === 'narrow';
  const locate: Locate = (lane, time) => {
    const [across, along] = [lane / (diagram.lanes.length - 1), time / diagram.duration];
    const [x, y] = isDown
      ? [lerp(DOWN.left, DOWN.right, across), lerp(DOWN.top, height - DOWN.bottom, along)]
      : [lerp(ACROSS.left, 1, along), lerp(ACROSS.top, height - ACROSS.bottom, across)];
    return { x: toPercent(x), y: Math.round(y) };
  };
  return [
    ...(isDown ? layOutHeadingsDown : layOutHeadingsAcross)(diagram, locate),
    ...layOutLines(diagram, locate),
    ...layOutMessages(diagram, locate),
    ...layOutNotes(diagram, locate, isDown),
  ];
}
