import { getLeader, isCrashed } from '../../engine/game/messages.ts';
import { memberName } from '../../engine/game/names.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameState, MessageKey } from '../../engine/game/types.ts';

/** Shared-element IDs of a message, its origin and its target, for the animation. */
interface MessageMotion {
  readonly sharedId: string;
  readonly from: string;
  readonly to: string | undefined;
}

function getMessageMotion({ kind, ballot, member, value }: MessageKey): MessageMotion {
  const sharedId = `${kind} ${ballot} ${member} ${value}`;
  const hat = `hat ${ballot}`;
  const wall = `wall ${member}`;
  // A 2a message has no target: the vote is animated from the message instead.
  if (kind === '2a') return { sharedId, from: hat, to: undefined };
  if (kind === '1a') return { sharedId, from: hat, to: wall };
  return { sharedId, from: kind === '1b' ? wall : `vote ${ballot} ${member} ${value}`, to: hat };
}

/** Button for a message in flight, labelled with `text`, the icon of `value`, and `suffix`. */
export interface InFlightView extends MessageMotion {
  /** Action that delivers the message. */
  readonly action: GameAction;
  readonly text: string;
  readonly value: number | null;
  readonly suffix: string;
  readonly isHeld: boolean;
}

/**
 * Lists the messages in flight to or from an acceptor, and counts the requests that it would
 * reject.
 */
export function createInFlightViews(
  state: GameState,
  member: number,
): { readonly messages: readonly InFlightView[]; readonly staleCount: number } {
  const messages: InFlightView[] = [];
  let staleCount = 0;
  for (const message of state.network) {
    const { kind, ballot, member: at, value, inFlight, isHeld } = message;
    if (at !== member || inFlight === 0) continue;
    const leader = memberName(getLeader(state, ballot));
    if (kind === '1a' || kind === '2a') {
      const effect: GameAction =
        kind === '1a'
          ? { type: 'promise', ballot, member }
          : { type: 'vote', ballot, member, value };
      if (!isHeld && !rules.isLegal(state, effect) && !isCrashed(state, member)) {
        staleCount += 1;
        continue;
      }
      const text = kind === '1a' ? `promise ${ballot}` : 'vote';
      messages.push({
        ...getMessageMotion(message),
        action: effect,
        text,
        value: kind === '2a' ? value : null,
        suffix: kind === '2a' ? `in ${ballot}` : '',
        isHeld,
      });
    } else {
      messages.push({
        ...getMessageMotion(message),
        action: { type: 'deliver', kind, ballot, member, value },
        text: kind === '1b' ? `to ${leader}: promised ${ballot}` : `to ${leader}: voted`,
        value: kind === '2b' ? value : null,
        suffix: kind === '2b' ? `in ${ballot}` : '',
        isHeld,
      });
    }
  }
  return { messages, staleCount };
}
