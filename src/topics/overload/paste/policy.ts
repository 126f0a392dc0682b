import type { ProductId } from '../engine/products.ts';
import type { Numbers } from './numbers.ts';

/** Retry policy of a proxy or library, as far as a text determines it. */
export interface PastedPolicy {
  readonly product: ProductId;
  /** Tries of a request whose failures are retried; `null` if the text does not determine them. */
  readonly tries: number | null;
  /** Values for the simulation, in which `tries` counts only tries that follow a timeout. */
  readonly numbers: Numbers;
  /** Consequences of the policy alone, as a sentence. */
  readonly summary: string;
  /** Mechanisms that may limit the retries, and are not simulated. */
  readonly unplayedLimits: readonly string[];
  /** Absent settings that could refine the answer. */
  readonly missing: readonly string[];
}

export interface PolicyAnalysis {
  /** `null` if there are `problems`. */
  readonly policy: PastedPolicy | null;
  /** Questions that prevent any answer. */
  readonly problems: readonly string[];
  /** Meaning by line number; empty for a line that is known and irrelevant. */
  readonly meanings: ReadonlyMap<number, string>;
}
