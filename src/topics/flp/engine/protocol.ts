/** Registers and operations available to a process during one step. */
export interface StepContext<Data> {
  /** ID of this process, 0 to `processes - 1`. */
  readonly p: number;
  readonly processes: number;
  /** The input register, x_p. */
  readonly input: Bit;
  /** The output register, y_p; `null` is the paper's b. Write-once. */
  readonly output: Bit | null;
  /** Internal storage of the process. A step replaces it and never mutates it. */
  data: Data;
  send(to: number, message: string): void;
  /** Sends the message to every other process. */
  broadcast(message: string): void;
  /** Throws `ProtocolError` if another value was decided before. */
  decide(value: Bit): void;
  /** Tosses a coin. In the worst case the scheduler chooses the result. */
  coin(): Bit;
}

export type Bit = 0 | 1;

/** The paper's internal state of a process: input, output (`null` until it decides) and storage. */
export interface LocalState<Data = unknown> {
  readonly input: Bit;
  readonly output: Bit | null;
  readonly data: Data;
}

/** A message in the buffer, with its destination process. */
export interface Envelope {
  readonly to: number;
  readonly message: string;
}

/** An event (p, m), or (p, ∅) where `message` is `null`. */
export interface FlpEvent {
  readonly p: number;
  readonly message: string | null;
  /** Results of the step's coin tosses, as `0` and `1` in order; absent if there are none. */
  readonly coins?: string;
}

/**
 * A protocol of the 1985 model. `step` is the whole transition function: it has
 * to be deterministic but for the coin, and whatever it does not change stays.
 */
export interface Protocol<Data = unknown> {
  readonly id: string;
  readonly processes: number;
  /** Returns a process's initial data: plain JSON, with its keys always in the same order. */
  init(p: number, input: Bit): Data;
  /** One step: `message` is what was received, or `null` for the empty delivery ∅. */
  step(me: StepContext<Data>, message: string | null): void;
  /** Whether exploration is truncated: an end without a decision is then `open`, not `blocked`. */
  readonly isBounded?: boolean;
  /** Equivalence that makes the graph of a non-terminating protocol finite. */
  readonly quotient?: Quotient<Data>;
}

/**
 * Reduction of a non-terminating protocol to finitely many configurations: rounds are counted from
 * the one that all processes have reached, and messages that can have no more effect are dropped.
 */
export interface Quotient<Data> {
  /** Returns the number of phases that a process has finished; 0 before its first step. */
  getPhase(local: LocalState<Data>): number;
  /** Returns the earliest phase that the state refers to. Defaults to `getPhase`. */
  getOldestPhase?(local: LocalState<Data>): number;
  readonly phasesPerRound: number;
  /**
   * Maximum phases between the fastest and the slowest process. Exploration defers events that
   * exceed it.
   */
  readonly lead: number;
  /** Whether a process in that state can still make use of a message. */
  isRelevant(local: LocalState<Data>, message: string): boolean;
  /** Adds `rounds`, which may be negative, to the round numbers in a state. */
  shiftState(local: LocalState<Data>, rounds: number): LocalState<Data>;
  /** Adds `rounds` to the round numbers in a message. */
  shiftMessage(message: string, rounds: number): string;
}

/** Thrown when a protocol or an event breaks the rules of the model. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}
