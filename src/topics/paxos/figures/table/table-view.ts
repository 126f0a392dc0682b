/** View types of `MessageTable.svelte`, independent of the engine. */

/** Message in its recipient's inbox. */
export interface MessageView<Message = unknown> {
  readonly message: Message;
  /**
   * Shared-element ID for the animation. `from` and `to` are the IDs of its origin and target, if
   * drawn.
   */
  readonly name: string;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly text: string;
  /** Value in the message; `null` in phase 1. */
  readonly value: number | null;
  readonly copies: number;
  readonly ariaLabel: string;
}

export interface TableCell {
  readonly ballot: number;
  /** Whether the ballot is below the machine's promise. */
  readonly isClosed: boolean;
  readonly vote: number | null;
  /** Leader marker with the proposed value, if any; `null` unless the machine leads the ballot. */
  readonly hat: { readonly value: number | null } | null;
  /** Whether the vote belongs to a quorum that chose a value. */
  readonly isInChosenQuorum: boolean;
}

export interface TableRow<Message = unknown> {
  readonly member: number;
  readonly name: string;
  /** Whether the machine is drawn as crashed or paused. */
  readonly isSilent: boolean;
  readonly isLeader: boolean;
  /** `maxBal`, drawn as a wall before that column; `null` unless above 0. */
  readonly promisedBallot: number | null;
  readonly ariaLabel: string;
  readonly cells: readonly TableCell[];
  readonly inbox: readonly MessageView<Message>[];
}
