import type { StageController } from '#player/stage.ts';
import type { ScheduledTask } from '../../engine/net/types.ts';
import type { PairConfig, PeerId } from '../../engine/pair.ts';
import { type TraversalAction, traversalEngine } from '../../engine/traversal/engine.ts';
import { listMessages } from '../../engine/traversal/manual.ts';
import { indexInFlight } from '../../engine/traversal/packets.ts';
import type { MessageKind, TraversalConfig } from '../../engine/traversal/types.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import type { Cast } from '../network/cast.ts';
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
  allocate: 'Allocate',
  permit: 'Permit B',
};

export const listSendControls = (config: PairConfig, side: PeerId): readonly Control[] =>
  listMessages(config)
    .filter(({ host }) => host === side)
    .map((sent) => ({
      label: config.turn && sent.message === 'relay' ? 'Data' : MESSAGE_LABELS[sent.message],
      action: { type: 'send', ...sent },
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

/** Lists the tasks of a frame that another frame does not have, apart from timers. */
const listTasksOnlyIn = (one: TraversalFrame, other: TraversalFrame): readonly ScheduledTask[] =>
  one.state.net.queue.filter(
    (task) => task.kind !== 'wake' && !other.state.net.queue.includes(task),
  );

/**
 * Returns the index of the frame at which the packet that was just sent has met its fate: it was
 * dropped, or it has arrived, as has every response and signal that it caused.
 */
function findFateFrame({ frames, frame }: Position): number {
  let { index } = frame;
  let caused = listTasksOnlyIn(frame, frames[index - 1]!);
  for (; index < frames.length - 1 && caused.length > 0; index += 1) {
    const [before, after] = [frames[index]!, frames[index + 1]!];
    const left = caused.filter((task) => after.state.net.queue.includes(task));
    if (left.length < caused.length) caused = [...left, ...listTasksOnlyIn(after, before)];
  }
  return index;
}

/** Returns the index of the frame at which a signal that is on its way makes a refused action legal. */
function findSignalledFrame({ frames, frame }: Position, action: TraversalAction): number | null {
  const isLegal = ({ state }: TraversalFrame): boolean =>
    traversalEngine.refusalReason(state, action) === null;
  const signals = frame.state.net.queue.filter(({ kind }) => kind === 'signal');
  if (signals.length === 0 || isLegal(frame)) return null;
  const signalled = frames
    .slice(frame.index)
    .find(({ state }) => !signals.some((signal) => state.net.queue.includes(signal)));
  return signalled && isLegal(signalled) ? signalled.index : null;
}

/**
 * Takes an action. A packet waits for an address that is being signalled, and the figure then plays
 * to the packet's fate.
 */
export function press(
  controller: StageController<typeof traversalEngine>,
  position: Position,
  action: TraversalAction,
): void {
  const isSend = action.type === 'send' || action.type === 'probe';
  const signalled = isSend ? findSignalledFrame(position, action) : null;
  if (signalled !== null) controller.goToFrame(signalled);
  const before = position.frame;
  controller.act(action);
  if (isSend && position.frame !== before) controller.playTo?.(findFateFrame(position));
}

/** Returns a table's number of rows: one each for the other host and for each server. */
export const countSimulatorRows = ({ servers }: Cast): number => 1 + servers.length;

/** Switches TURN on or off between the same NATs. With TURN, the reader sends all packets. */
export function toggleTurn(
  { turn, manual, ...network }: TraversalConfig,
  preset: TraversalConfig,
): TraversalConfig {
  if (turn) return preset.manual ? { ...network, manual: true } : network;
  return { ...network, manual: true, turn: { createsPermission: true } };
}
