import type { Grammar } from './reading.ts';

/**
 * Kind of text that `/yours/` and `lab read` analyse. The `paste/kind.ts` of a topic or piece has a
 * list of them as its default export. `/yours/` loads all those files, so they import only types.
 */
export interface TextKind {
  /** Name in links and for `lab read --as`; unique across topics and pieces. */
  readonly id: string;
  /** Position among all kinds, ascending. Kinds without one come last, by ID. */
  readonly order?: number;
  /** Name of the figure that shows the case. */
  readonly figure: string;
  /** Anchor of the explaining section in the topic's article, or on the page of a piece. */
  readonly section: string;
  readonly title: string;
  /** Question that the analysis answers. */
  readonly question: string;
  readonly sample: string;
  /** Characteristic substring of the sample, shown in bold. */
  readonly highlight: string;
  /** Whether long lines of the sample wrap instead of being cut. */
  readonly wraps?: true;
  /** Whether the grammar's keywords are so common that a plain sentence is not taken for it. */
  readonly hasCommonKeywords?: true;
  loadGrammar(): Promise<Grammar>;
}
