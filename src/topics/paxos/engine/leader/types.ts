import type { SpecState } from '../spec/types.ts';
import type { Position } from './position.ts';

export interface LeaderState {
  readonly position: Position;
  /** Full state. Until R3 proposes, an arbitrary one among those that fit the position. */
  readonly spec: SpecState;
  /** Number of vote histories that fit the position. */
  readonly historyCount: number;
  /** Values that R3 has proposed, in order, each on a history of its own. */
  readonly triedValues: readonly number[];
}

export interface LeaderEvent {
  readonly kind: 'set-up' | 'choose' | 'vote';
  readonly member: number;
}
