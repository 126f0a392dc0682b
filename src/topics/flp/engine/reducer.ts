import type { Configuration } from './graph.ts';
import type { Quotient } from './protocol.ts';
import type { TransitionSystem } from './transition-system.ts';

/** A reduced configuration, and the offset subtracted from its round numbers. */
export interface Reduction {
  readonly configuration: Configuration;
  readonly rounds: number;
}

/**
 * Memoized `reduceConfiguration` on state and message IDs. Exploration spends most of its time
 * here.
 */
export class QuotientReducer {
  readonly #system: TransitionSystem;
  readonly #quotient: Quotient<unknown> | undefined;
  readonly #active: readonly boolean[];
  readonly #phases: number[] = [];
  /** Cache indexed by state ID, then message ID. */
  readonly #relevance: boolean[][] = [];
  /** Caches indexed by round offset, then ID. */
  readonly #shiftedStates: number[][] = [];
  readonly #shiftedMessages: number[][] = [];

  constructor(system: TransitionSystem, active: readonly boolean[]) {
    this.#system = system;
    this.#quotient = system.protocol.quotient;
    this.#active = active;
  }

  /** Whether the active processes are at most the quotient's `lead` phases apart. */
  isWithinLead({ stateIds }: Configuration): boolean {
    const quotient = this.#quotient;
    if (!quotient) return true;
    let [slowest, fastest] = [Number.POSITIVE_INFINITY, 0];
    for (let p = 0; p < stateIds.length; p += 1) {
      if (!this.#active[p]) continue;
      const phase = this.#getPhase(stateIds[p]!, quotient);
      slowest = Math.min(
        slowest,
        quotient.getOldestPhase?.(this.#system.getState(stateIds[p]!)) ?? phase,
      );
      fastest = Math.max(fastest, phase);
    }
    return fastest - slowest <= quotient.lead;
  }

  reduce(configuration: Configuration): Reduction {
    const quotient = this.#quotient;
    if (!quotient) return { configuration, rounds: 0 };
    const { stateIds, buffer } = configuration;
    let slowest = Number.POSITIVE_INFINITY;
    for (let p = 0; p < stateIds.length; p += 1) {
      if (this.#active[p]) slowest = Math.min(slowest, this.#getPhase(stateIds[p]!, quotient));
    }
    const rounds = Math.floor(slowest / quotient.phasesPerRound);
    const relevant: number[] = [];
    for (const messageId of buffer) {
      const to = this.#system.getProcess(messageId);
      if (!this.#active[to] || !this.#isRelevant(stateIds[to]!, messageId, quotient)) continue;
      relevant.push(rounds === 0 ? messageId : this.#shiftMessageBack(messageId, rounds, quotient));
    }
    if (rounds > 0) relevant.sort((a, b) => a - b);
    const shifted = stateIds.map((stateId, p) =>
      this.#active[p] ? this.#shiftStateBack(p, stateId, rounds, quotient) : stateId,
    );
    return { configuration: { stateIds: shifted, buffer: relevant }, rounds };
  }

  #getPhase(stateId: number, quotient: Quotient<unknown>): number {
    this.#phases[stateId] ??= quotient.getPhase(this.#system.getState(stateId));
    return this.#phases[stateId];
  }

  #isRelevant(stateId: number, messageId: number, quotient: Quotient<unknown>): boolean {
    this.#relevance[stateId] ??= [];
    const row = this.#relevance[stateId];
    row[messageId] ??= quotient.isRelevant(
      this.#system.getState(stateId),
      this.#system.getEnvelope(messageId).message,
    );
    return row[messageId];
  }

  #shiftStateBack(p: number, stateId: number, rounds: number, quotient: Quotient<unknown>): number {
    this.#shiftedStates[rounds] ??= [];
    const row = this.#shiftedStates[rounds];
    row[stateId] ??= this.#system.internState(
      p,
      quotient.shiftState(this.#system.getState(stateId), -rounds),
    );
    return row[stateId];
  }

  #shiftMessageBack(messageId: number, rounds: number, quotient: Quotient<unknown>): number {
    this.#shiftedMessages[rounds] ??= [];
    const row = this.#shiftedMessages[rounds];
    const { to, message } = this.#system.getEnvelope(messageId);
    row[messageId] ??= this.#system.internEvent({
      p: to,
      message: quotient.shiftMessage(message, -rounds),
    });
    return row[messageId];
  }
}
