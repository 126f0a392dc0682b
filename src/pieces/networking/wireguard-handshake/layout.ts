import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  type Place,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';

const KEY_HEIGHT = 42;
const FIELD_HEIGHT = 38;
const LINK: Size = [98, FIELD_HEIGHT];
const DATA: Size = [204, 26];
const LINK_TRACKS = { es: '1fr', ss: '1fr', ee: '1fr', se: '1fr', transport: '1fr' } as const;

interface Chain {
  readonly chain: Box;
  readonly chainTitle: Box;
  readonly links: readonly Box[];
  /** An encrypted field is next to its link of the chain. */
  readonly messages: readonly { readonly title: Place; readonly fields: readonly Box[] }[];
  readonly data: Box;
}

function layOutAcross(area: Box): Chain {
  const row = rows(area, {
    chain: 60,
    arrows: 29,
    initiation: FIELD_HEIGHT,
    gap: 16,
    response: FIELD_HEIGHT,
    data: 54,
  });
  const { title, body } = columns(inset(row.chain, 12, 0), { title: 112, body: '1fr' });
  const link = columns(body, LINK_TRACKS);
  const halve = (box: Box): Box => columns(box, 2)[0]!;
  return {
    chain: row.chain,
    chainTitle: title,
    links: Object.values(link).map((box) => boxAt(box, LINK)),
    messages: [
      {
        title: anchor(
          cell(enclose(columns(link.se, 2)[1]!, link.transport), row.initiation),
          'top',
          -6,
        ),
        fields: [title, link.es, link.ss, halve(link.ee)].map((column) =>
          cell(column, row.initiation),
        ),
      },
      {
        title: anchor(cell(enclose(title, halve(link.es)), row.response), 'top', -6),
        fields: [link.ee, link.se, halve(link.transport)].map((column) =>
          cell(column, row.response),
        ),
      },
    ],
    data: boxAt(row.data, DATA),
  };
}

function layOutDown(area: Box): Chain {
  const { chain, fields } = columns(area, { chain: 108, arrows: 34, fields: '1fr', margin: 4 });
  const [near, far] = columns(fields, ['1fr', '1fr'], 4);
  const { title, body } = rows(chain, { title: 25, body: '1fr', margin: 5 });
  const link = rows(body, LINK_TRACKS, 11);
  const last = cell(far, link.se);
  return {
    chain,
    chainTitle: title,
    links: Object.values(link).map((box) => boxAt(box, LINK)),
    messages: [
      {
        title: cell(fields, title),
        fields: [cell(far, link.es), cell(near, link.es), cell(near, link.ss), cell(far, link.ss)],
      },
      {
        title: anchor(cell(fields, link.ee), 'top'),
        fields: [beside(last, 'top', [far.width, FIELD_HEIGHT], 2), cell(near, link.se), last],
      },
    ],
    data: boxAt(cell(fields, link.transport), DATA),
  };
}

export function layOutExchange(canvas: Canvas) {
  const row = rows(canvas, {
    names: canvas.pick(41, 23),
    e: KEY_HEIGHT,
    gap: canvas.pick(28, 16),
    s: KEY_HEIGHT,
    margin: canvas.pick(17, 9),
    rest: '1fr',
  });
  const width = canvas.pick(160, 92);
  const [router, middle, server] = columns(inset(canvas, 1), [width, '1fr', width]);
  const placePeer = (column: Box) => ({
    name: cell(column, row.names),
    e: cell(column, row.e),
    s: cell(column, row.s),
  });
  return {
    peers: [placePeer(router), placePeer(server)] as const,
    title: cell(middle, row.names),
    note: cell(middle, row.s),
    ...canvas.pick(layOutAcross, layOutDown)(row.rest),
  };
}
export type ExchangeBoxes = ReturnType<typeof layOutExchange>;
