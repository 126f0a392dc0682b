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

/** Lists a frame's packets and signals, apart from those that an `earlier` frame has too. */
const listTraffic = (
  { state }: TraversalFrame,
  earlier?: TraversalFrame,
): readonly ScheduledTask[] =>
  state.net.queue.filter(
    (task) => task.kind !== 'wake' && !earlier?.state.net.queue.includes(task),
  );

/**
 * Returns the index of the frame at which some traffic has met its fate: it was dropped, or it has
 * arrived, as has every response and signal that it caused.
 */
function findFateFrame({ frames, frame }: Position, traffic: readonly ScheduledTask[]): number {
  let { index } = frame;
  let caused = traffic;
  for (; index < frames.length - 1 && caused.length > 0; index += 1) {
    const [before, after] = [frames[index]!, frames[index + 1]!];
    const left = caused.filter((task) => after.state.net.queue.includes(task));
    if (left.length < caused.length) caused = [...left, ...listTraffic(after, before)];
  }
  return index;
}

/** Returns the index of the first frame at which an action is legal, as the traffic in flight arrives. */
function findLegalFrame(position: Position, action: TraversalAction): number | undefined {
  const { frames, frame } = position;
  return frames
    .slice(frame.index, findFateFrame(position, listTraffic(frame)) + 1)
    .find(({ state }) => traversalEngine.refusalReason(state, action) === null)?.index;
}

/**
 * Takes an action. A packet waits for an address or an allocation that is on its way, and the figure
 * then plays to the packet's fate.
 */
export function press(
  controller: StageController<typeof traversalEngine>,
  position: Position,
  action: TraversalAction,
): void {
  const isSend = action.type === 'send' || action.type === 'probe';
  const legal = isSend ? findLegalFrame(position, action) : undefined;
  if (legal !== undefined && legal > position.frame.index) controller.goToFrame(legal);
  const before = position.frame;
  controller.act(action);
  const { frames, frame } = position;
  if (isSend && frame !== before)
    controller.playTo?.(findFateFrame(position, listTraffic(frame, frames[frame.index - 1])));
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
