import type { Paint } from '#drawing/paints.ts';
import { anchor, type Box, between, boxAt, cell, inset } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits, type Text } from '#drawing/sketch/text.ts';
import { type ExchangeState, isDropped } from './engine.ts';
import KEYS from './keys.json' with { type: 'json' };
import { type ExchangeBoxes, layOutExchange } from './layout.ts';
import {
  countBytes,
  isChainExposed,
  isSecretExposed,
  MESSAGES,
  SECRETS,
  type Secret,
} from './protocol.ts';

const PEERS = [
  { name: 'Router', paint: 'a', creates: 'ephemeral', sends: 'initiation' },
  { name: 'Server', paint: 'b', creates: 'ee', sends: 'response' },
] as const;
/** The router's and the server's key in each secret, and how far along their line its name is. */
const PAIRS = {
  es: ['e', 's', 0.27],
  ss: ['s', 's', 0.5],
  ee: ['e', 'e', 0.5],
  se: ['s', 'e', 0.73],
} as const;
const ENCRYPTS: Style = { paint: 'data', isBold: true };

const isHidden = ({ config, isStolen }: ExchangeState, secret: Secret): boolean =>
  config.isEavesdropping && !(isStolen && isChainExposed(secret));

/** Returns the first digits of the chaining key after a secret, as far as the viewer knows them. */
export function getDigits(state: ExchangeState, secret: Secret): string {
  if (isHidden(state, secret)) return 'unknown';
  const keys = KEYS[0]!;
  if (!state.config.isKeyWrong) return keys[secret];
  return secret === 'es' ? keys.wrongEs : keys.wrongSs;
}

function drawKeys(
  canvas: Canvas,
  { peers }: ExchangeBoxes,
  { done, isStolen, config }: ExchangeState,
): Drawing {
  const isErased = done.includes('data');
  return PEERS.map(({ name, paint, creates }, side) => {
    const peer = peers[side]!;
    const role = side && config.isKeyWrong ? 'mismatched' : 'long-term';
    return [
      label(peer.name, bold(name)),
      !canvas.isNarrow && machine(anchor(peer.name, side ? 'right' : 'left', -19), ''),
      card(peer.s, [canvas.pick('s: static key pair', 's: static'), isStolen ? 'stolen' : role], {
        paint: isStolen ? 'bad' : paint,
        isBold: true,
      }),
      done.includes(creates) &&
        card(
          peer.e,
          [canvas.pick('e: ephemeral pair', 'e: ephemeral'), isErased ? 'erased' : 'used once'],
          { paint: isErased ? 'soft' : paint, isBold: true, isDashed: true, id: `e ${side}` },
        ),
    ];
  });
}

const drawLink = ({ links }: ExchangeBoxes, index: number, text: Text, paint: Paint): Drawing => [
  card(links[index]!, text, {
    paint,
    id: `link ${index}`,
    from: SECRETS[index] ?? `link ${index - 1}`,
  }),
  index > 0 && arrow(links[index - 1]!, links[index]!),
];

function drawSecret(
  canvas: Canvas,
  boxes: ExchangeBoxes,
  state: ExchangeState,
  secret: Secret,
): Drawing {
  const index = SECRETS.indexOf(secret);
  const [routerKey, serverKey, share] = PAIRS[secret];
  const from = anchor(boxes.peers[0][routerKey], 'right');
  const to = anchor(boxes.peers[1][serverKey], 'left');
  const usual = state.done.at(-1) === secret ? 'active' : 'plain';
  const paint = state.isStolen && isSecretExposed(secret) ? 'bad' : usual;
  return [
    line(from, to, { paint, isBold: true }),
    card(boxAt(between(from, to, share), [canvas.pick(44, 30), 20]), secret, {
      paint,
      isRound: true,
      isBold: true,
      id: secret,
    }),
    drawLink(
      boxes,
      index,
      [`${index + 1}. mix in ${secret}`, getDigits(state, secret)],
      state.isStolen && isChainExposed(secret) ? 'bad' : usual,
    ),
  ];
}

function drawFields(
  canvas: Canvas,
  boxes: ExchangeBoxes,
  state: ExchangeState,
  side: number,
): Drawing {
  const { paint, creates, sends } = PEERS[side]!;
  return MESSAGES[side]!.fields.map(({ lines, lock }, i) => {
    if (!state.done.includes(lock ?? (i === 0 ? creates : sends))) return null;
    const box = boxes.messages[side]!.fields[i]!;
    const id = `field ${side} ${i}`;
    if (i === 0) return card(box, lines, { paint, id, from: `e ${side}` });
    if (!lock) return card(box, lines);
    const link = SECRETS.indexOf(lock);
    const isExposed = state.isStolen && isChainExposed(lock);
    return [
      arrow(boxes.links[link]!, box, ENCRYPTS),
      !canvas.isNarrow &&
        label(anchor(anchor(cell(box, boxes.chain), 'bottom'), 'bottom-right', 10), 'encrypts', {
          anchor: 'start',
          paint: 'soft',
        }),
      card(box, isHidden(state, lock) ? 'unreadable' : lines, {
        paint: isExposed ? 'bad' : 'data',
        id,
        from: `link ${link}`,
      }),
      !isExposed && badge(anchor(inset(box, 10, 5), 'top-left'), 'lock', { paint: 'dark' }),
    ];
  });
}

/** Draws an arrow from one peer to the other, behind a row of fields. */
function drawFlight(canvas: Canvas, row: Box, sender: number, style: Style): Drawing {
  const way = cell(inset(canvas, 3), row);
  const ends = [anchor(way, 'left'), anchor(way, 'right')];
  return arrow(ends[sender]!, ends[1 - sender]!, style);
}

function drawMessage(
  canvas: Canvas,
  { messages }: ExchangeBoxes,
  state: ExchangeState,
  side: number,
): Drawing {
  const { title, fields } = messages[side]!;
  const message = MESSAGES[side]!;
  const result = isDropped(state) ? 'dropped' : `${countBytes(message)} bytes`;
  const text = `${message.name}, ${result}`;
  const style: Style = { isBold: true, paint: isDropped(state) ? 'bad' : 'plain' };
  if (canvas.isNarrow) return label(title, side ? `← ${text}` : `${text} →`, style);
  return [
    drawFlight(canvas, fields[0]!, side, style),
    label(title, text, { ...style, id: PEERS[side]!.sends, from: `field ${side} 0` }),
  ];
}

export function drawExchange(canvas: Canvas, state: ExchangeState): Drawing {
  const { done, config, isStolen } = state;
  const boxes = layOutExchange(canvas);
  const { toResponder, toInitiator } = KEYS[0]!;
  const title = canvas.pick(
    [
      bold('Each line is one Diffie–Hellman secret.', 'plain'),
      'Each end uses its private key and the other’s public key.',
    ],
    bold('One secret per line', 'plain'),
  );
  const note = firstThatFits(
    'The public keys were exchanged in advance.',
    'Both know the public keys.',
  );
  return [
    drawKeys(canvas, boxes, state),
    done.includes('es')
      ? label(boxes.title, title, { paint: 'soft' })
      : label(boxes.note, note, { paint: 'soft' }),
    rectangle(boxes.chain, { paint: 'well' }),
    label(boxes.chainTitle, bold('Chaining key')),
    SECRETS.map((secret) => done.includes(secret) && drawSecret(canvas, boxes, state, secret)),
    PEERS.map(({ sends }, side) => [
      done.includes(sends) && drawMessage(canvas, boxes, state, side),
      drawFields(canvas, boxes, state, side),
    ]),
    done.includes('response') &&
      drawLink(
        boxes,
        SECRETS.length,
        ['transport keys', config.isEavesdropping ? 'unknown' : `${toResponder}, ${toInitiator}`],
        'done',
      ),
    done.includes('data') && [
      canvas.isNarrow
        ? arrow(boxes.links.at(-1)!, boxes.data, ENCRYPTS)
        : drawFlight(canvas, boxes.data, 0, { isBold: true }),
      card(boxes.data, isStolen ? 'data: still unreadable' : 'encrypted data', {
        paint: 'done',
        id: 'data',
        from: `link ${SECRETS.length}`,
      }),
    ],
  ];
}
