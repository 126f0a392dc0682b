/** View types of `BallotGrid.svelte`, independent of the engine. */

/** Wordings of one text, longest first. The picture shows the longest that fits. */
export type Wordings = readonly string[];

export interface GridCell {
  readonly member: number;
  readonly ballot: number;
  /** Accepted values; more than one only if a rule is disabled. */
  readonly votes: readonly number[];
  /** Whether the ballot is below the acceptor's promise. */
  readonly isClosed: boolean;
  /** Whether the cell's value is chosen in this ballot. */
  readonly isChosen: boolean;
  /** Whether the acceptor promised or accepted here in this frame. */
  readonly isChanged?: boolean;
  /** Whether the cell is hidden in one node's view. */
  readonly isUnknown?: boolean;
  /** Text of a cell without a value. */
  readonly note?: Wordings | undefined;
}

export interface GridRow {
  readonly member: number;
  readonly name: string;
  /** Status below the name, such as “promised 3”. */
  readonly note: string;
  readonly isCrashed: boolean;
  /** `maxBal`, drawn as a wall at the left edge of that column; `null` without a promise. */
  readonly promisedBallot: number | null;
  readonly cells: readonly GridCell[];
}

export interface GridColumn {
  readonly ballot: number;
  readonly title: Wordings;
  readonly subtitle: Wordings;
  /** Text below the column. */
  readonly outcome?: Wordings;
  readonly isChosen?: boolean;
}

export interface GridView {
  readonly rows: readonly GridRow[];
  readonly columns: readonly GridColumn[];
  /** Ballot with the yellow frame; `null` for none. */
  readonly focusedBallot: number | null;
  /** Whether two different values are chosen. */
  readonly hasDisagreement: boolean;
}
