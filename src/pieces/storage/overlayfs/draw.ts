import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceLink } from '#drawing/sketch/paths.ts';
import {
  arrow,
  button,
  card,
  curve,
  type Drawing,
  label,
  line,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import type { OverlayAction } from './engine.ts';
import {
  type Access,
  BUILDS,
  countBytes,
  FILES,
  formatEntry,
  lookUp,
  lookUpIn,
  type OverlayState,
} from './model.ts';

const FILE_HEIGHT = 40;
const MAX_LAYERS = 3;
const PLANNED: Style = { paint: 'soft', isDashed: true };
const PATH: Style = { paint: 'accent', isBold: true };

function layOutContainer(canvas: Canvas, box: Box) {
  const row = rows(box, { title: 28, view: FILE_HEIGHT, gap: 8, layer: canvas.pick(60, 70) });
  const { own, below } = rows(row.layer, { above: 8, own: FILE_HEIGHT, below: '1fr' });
  const { name, files } = columns(inset(own, canvas.pick(8, 3), 0), {
    name: canvas.pick(84, 0),
    files: '1fr',
  });
  return {
    ...row,
    box,
    name: canvas.pick(name, inset(below, 6, 0)),
    slots: columns(files, FILES.length, canvas.pick(8, 2)),
  };
}

function layOut(canvas: Canvas) {
  const row = rows(
    inset(canvas, 1, 4),
    { containers: 136, paths: '1fr', image: 152, total: 26 },
    5,
  );
  const { small, large } = columns(
    row.image,
    {
      commands: '1fr',
      small: canvas.pick(105, 56),
      large: canvas.pick(330, 160),
      margin: canvas.pick(42, 0),
    },
    canvas.pick(12, 4),
  );
  return {
    ...row,
    containers: columns(row.containers, 2, canvas.pick(20, 6)).map((box) =>
      layOutContainer(canvas, box),
    ),
    levels: rows(row.image, MAX_LAYERS, 4).toReversed(),
    files: [small, large],
  };
}
type Boxes = ReturnType<typeof layOut>;

const placeFile = ({ files }: Boxes, layer: Box, file: number): Box =>
  cell(files[file]!, boxAt(layer, [0, FILE_HEIGHT]));

/** Draws the files of a layer, or their outlines if the layer has not been built yet. */
function drawFiles(boxes: Boxes, { image, config }: OverlayState, level: number): Drawing {
  return BUILDS[config.deletesIn][level]!.layer.map((entry, file) => {
    if (entry === null) return null;
    const box = placeFile(boxes, boxes.levels[level]!, file);
    const isWhiteout = entry === 'whiteout';
    if (!image[level])
      return card(
        box,
        [FILES[file]!, isWhiteout ? 'will be deleted' : formatEntry(entry)],
        PLANNED,
      );
    const isHidden = lookUp(image, file).level > level;
    const paint = isHidden ? 'bad' : 'data';
    return card(box, [FILES[file]!, formatEntry(entry) + (isHidden ? ', still stored' : '')], {
      paint: isWhiteout ? 'plain' : paint,
      isDashed: isWhiteout,
      isBold: true,
      id: `image ${level} ${file}`,
      from: `command ${level}`,
    });
  });
}

function drawLayer(boxes: Boxes, state: OverlayState, level: number): Drawing {
  const { command, layer } = BUILDS[state.config.deletesIn][level]!;
  const exists = level < state.image.length;
  const box = enclose(...boxes.levels.slice(level, level + command.length));
  const title = bold(`${exists ? 'Layer' : 'Instruction'} ${level + 1}`);
  return [
    rectangle(box, exists ? { paint: 'well' } : PLANNED),
    label(inset(box, 7, 0), [title, ...command.map((text) => ({ text, isMono: true }))], {
      anchor: 'start',
      lineHeight: 20,
      id: `command ${level}`,
    }),
    drawFiles(boxes, state, level),
    layer.every((entry) => entry === null) &&
      card(
        placeFile(boxes, box, 1),
        [FILES[1], exists ? 'never stored' : '100 MB, then deleted'],
        PLANNED,
      ),
  ];
}

function drawTotal(box: Box, { image }: OverlayState): Drawing {
  const stored = countBytes(image);
  const hidden = stored - countBytes([FILES.map((_, file) => lookUp(image, file).size)]);
  const note = hidden > 0 ? `, including ${formatEntry(hidden)} hidden` : '';
  return card(box, `Image size: ${formatEntry(stored)}${note}`, {
    paint: hidden > 0 ? 'bad' : 'plain',
    isBold: true,
  });
}

function drawContainer(
  canvas: Canvas,
  boxes: Boxes,
  state: OverlayState,
  container: number,
): Drawing {
  const { box, title, view, layer, name, slots } = boxes.containers[container]!;
  const entries = state.containers[container];
  if (!entries) return card(box, [`Container ${container + 1}`, 'not started'], PLANNED);
  return [
    rectangle(box, { paint: 'sheet' }),
    rectangle(layer, { paint: 'well' }),
    label(title, bold(`Container ${container + 1} sees`)),
    label(name, canvas.pick(['Writable', 'layer'], 'writable layer'), {
      anchor: canvas.pick('middle', 'end'),
    }),
    entries.map((entry, file) => {
      const seen = cell(slots[file]!, view);
      const { size } = lookUpIn(state, { container, file });
      const id = `view ${container} ${file}`;
      const source = lookUp(state.image, file);
      const isCopy = typeof entry === 'number' && entry > (source.size ?? Infinity);
      return [
        card(seen, [FILES[file]!, formatEntry(size)], {
          paint: size === null ? 'soft' : 'plain',
          id,
        }),
        button(inset(seen, 0, -2), { type: 'read', container, file }),
        entry !== null &&
          card(slots[file]!, [FILES[file]!, formatEntry(entry)], {
            paint: entry === 'whiteout' ? 'plain' : 'active',
            isDashed: entry === 'whiteout',
            isBold: true,
            id: `own ${container} ${file}`,
            from: isCopy ? `image ${source.level} ${file}` : id,
          }),
      ];
    }),
  ];
}

/** Draws a lookup down to the first entry of a file, or a copy-up along the same path. */
function drawPath(
  canvas: Canvas,
  boxes: Boxes,
  state: OverlayState,
  action: Access & { type: string },
): Drawing {
  const { view, slots } = boxes.containers[action.container]!;
  const own = slots[action.file]!;
  const isCopy = action.type === 'append' && state.copied > 0;
  const { level } = isCopy ? lookUp(state.image, action.file) : lookUpIn(state, action);
  if (level === state.image.length) return arrow(cell(own, view), own, PATH);
  const stored = placeFile(boxes, boxes.levels[Math.max(0, level)]!, action.file);
  const end = level < 0 ? anchor(stored, 'bottom') : stored;
  const upper = anchor(cell(own, boxes.paths), 'top', -3);
  const lower = anchor(cell(stored, boxes.paths), 'bottom', -3);
  const bend = curve(traceLink(upper, lower, 'down'), PATH);
  if (!isCopy) return [line(cell(own, view), upper, PATH), bend, arrow(lower, end, PATH)];
  return [
    line(end, lower, PATH),
    bend,
    arrow(upper, own, PATH),
    card(boxAt(between(upper, lower), [canvas.pick(84, 66), 22]), 'copy-up', PATH),
  ];
}

export function drawOverlay(
  canvas: Canvas,
  state: OverlayState,
  action: OverlayAction | null,
): Drawing {
  const boxes = layOut(canvas);
  return [
    BUILDS[state.config.deletesIn].map((_, level) => drawLayer(boxes, state, level)),
    drawTotal(boxes.total, state),
    boxes.containers.map((_, container) => drawContainer(canvas, boxes, state, container)),
    action && 'file' in action && drawPath(canvas, boxes, state, action),
  ];
}
