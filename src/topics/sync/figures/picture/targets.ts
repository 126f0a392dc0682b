import { type Box, enclose } from '#drawing/sketch/boxes.ts';
import { type SyncAction, syncEngine } from '../../engine/engine.ts';
import { bookAny } from '../../engine/script.ts';
import { getHolder } from '../../engine/seats.ts';
import { getScreen } from '../../engine/state.ts';
import { CLIENT_IDS, type ClientId, type SyncState } from '../../engine/types.ts';
import { getQueueBox, getSeatBox, type Layout } from './layout.ts';
import type { Lane } from './view.ts';

/** A part of the picture that can be pressed. */
export interface Target {
  readonly key: string;
  readonly box: Box;
  readonly action: SyncAction;
  /** Whether it operates the network or the server, which a figure beside a text does by itself. */
  readonly isManual?: boolean;
  /** Button that is drawn for it. */
  readonly pill?: { readonly box: Box; readonly text: string } | undefined;
}

const TOUCH_PX = 44;
const PILL_HEIGHT_PX = 24;
const PILL_TEXTS: Readonly<Record<string, string>> = { commit: 'Commit', run: 'Run' };

function listUserTargets(sync: SyncState, layout: Layout, client: ClientId): readonly Target[] {
  const { frame, seats, bookButton } = layout.phones[client];
  const isWide = layout.name === 'wide';
  const seatRow = isWide ? seats : { ...frame, y: TOUCH_PX, height: TOUCH_PX };
  const switchWidth = frame.width * (isWide ? 0.5 : 0.28);
  const switchX = frame.x + frame.width - switchWidth;
  return [
    {
      key: 'connection',
      box: { x: switchX, y: isWide ? 12 : 0, width: switchWidth, height: TOUCH_PX },
      action: { type: sync.clients[client].isOnline ? 'offline' : 'online', client },
    },
    ...[...getScreen(sync, client)].map(
      (value, seat): Target => ({
        key: `seat-${seat}`,
        box: getSeatBox(seatRow, seat),
        action: { type: 'edit', client, op: getHolder(value) === client ? 'cancel' : 'book', seat },
      }),
    ),
    {
      key: 'any',
      box: { ...bookButton, y: isWide ? seats.y + seats.height : 0, height: TOUCH_PX },
      action: bookAny(client),
    },
  ];
}

/** A press on a queue advances it. Its pill follows the messages, or on a phone covers them. */
function createLaneTarget(layout: Layout, lane: Lane, action: SyncAction): Target {
  const text = PILL_TEXTS[action.type];
  const first = getQueueBox(layout, lane, 0);
  const target = { key: lane.direction, action, isManual: true };
  if (layout.name === 'narrow')
    return { ...target, box: toTouchBox(first), pill: text ? { box: first, text } : undefined };
  const next = getQueueBox(layout, lane, Math.min(lane.packets.length, layout.queueLength));
  const y = next.y + (lane.direction === 'up' ? next.height - PILL_HEIGHT_PX : 0);
  const pill = { x: next.x + 1, y, width: next.width - 2, height: PILL_HEIGHT_PX };
  return { ...target, box: enclose(first, pill), pill: { box: pill, text: text ?? 'Deliver' } };
}

const toTouchBox = (box: Box): Box => ({
  ...box,
  y: box.y + (box.height - TOUCH_PX) / 2,
  height: TOUCH_PX,
});

/** A press on a phone's list pushes. The narrow layout has its pill in the lane, if that is free. */
function createPushTarget(layout: Layout, client: ClientId, isLaneFree: boolean): Target {
  const { list, up } = layout.phones[client];
  const target = { key: 'push', action: { type: 'push', client }, isManual: true } as const;
  if (layout.name === 'narrow')
    return isLaneFree
      ? { ...target, box: toTouchBox(up), pill: { box: up, text: 'Push' } }
      : { ...target, box: toTouchBox(list) };
  const pill = {
    x: list.x + list.width * 0.7,
    y: list.y - 23,
    width: list.width * 0.3,
    height: 20,
  };
  return { ...target, box: enclose(list, pill), pill: { box: pill, text: 'Push' } };
}

/** Lists everything in a layout that can be pressed, by phone. */
export const listTargets = (
  sync: SyncState,
  lanes: readonly Lane[],
  layout: Layout,
): readonly Target[] =>
  CLIENT_IDS.flatMap((client) => {
    const own = lanes.filter((lane) => lane.client === client);
    const canPush = syncEngine.refusalReason(sync, { type: 'push', client }) === null;
    const isLaneFree = own.some(({ direction, action }) => direction === 'up' && !action);
    return [
      ...listUserTargets(sync, layout, client),
      ...(canPush ? [createPushTarget(layout, client, isLaneFree)] : []),
      ...own.flatMap((lane) => (lane.action ? createLaneTarget(layout, lane, lane.action) : [])),
    ].map((target) => ({ ...target, key: `${client} ${target.key}` }));
  });
