import type { StageController } from '#player/stage.ts';
import type { PeerId } from '../../engine/pair.ts';
import type { TraversalAction, traversalEngine } from '../../engine/traversal/engine.ts';
import { hasTraffic, MESSAGE_KINDS, type MessageKind } from '../../engine/traversal/manual.ts';
import { indexInFlight } from '../../engine/traversal/packets.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { findFocus } from '../network/focus.ts';

/** The simulator's buttons, and what a press does. */

export interface Control {
  readonly label: string;
  readonly action: TraversalAction;
}

const MESSAGE_LABELS: Readonly<Record<MessageKind, string>> = {
  stun: 'STUN',
  probe: 'Probe',
  relay: 'Via relay',
};

export const listSendControls = (host: PeerId): readonly Control[] =>
  MESSAGE_KINDS.map((message) => ({
    label: MESSAGE_LABELS[message],
    action: { type: 'send', host, message },
  }));

export const WAIT_CONTROLS: readonly Control[] = [1, 10, 60].map((seconds) => ({
  label: `${seconds} s`,
  action: { type: 'wait', ms: 1000 * seconds },
}));

/** Returns the key of the packet that Drop, Delay and Duplicate act on; `null` if none is in flight. */
export function findSelectedPacket(frame: TraversalFrame): string | null {
  const inFlight = [...indexInFlight(frame.state.net)];
  const id = findFocus(frame)?.packet.id;
  return (inFlight.find(([, { packet }]) => packet.id === id) ?? inFlight[0])?.[0] ?? null;
}

/** Current position of a figure. Both fields change when the controller acts. */
export interface Position {
  readonly frames: readonly TraversalFrame[];
  readonly frame: TraversalFrame;
}

/** Returns the index of the next frame at which all traffic has been delivered or dropped. */
function findQuietFrame({ frames, frame }: Position): number {
  let { index } = frame;
  while (index < frames.length - 1 && hasTraffic(frames[index]!.state.net)) index += 1;
  return index;
}

/**
 * Takes an action. A packet that is sent plays until it and its response have arrived. A new packet
 * or a wait during that playback takes effect at its end, so that quick presses stay in order.
 */
export function press(
  controller: StageController<typeof traversalEngine>,
  position: Position,
  action: TraversalAction,
): void {
  const isQueued = action.type === 'send' || action.type === 'wait';
  if (isQueued && controller.isPlaying) controller.goToFrame(findQuietFrame(position));
  const before = position.frame;
  controller.act(action);
  if (action.type === 'send' && position.frame !== before)
    controller.playTo?.(findQuietFrame(position));
}
