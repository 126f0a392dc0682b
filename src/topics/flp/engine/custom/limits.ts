/** Resource limits of a reader's protocol and its interpreter. */
export const LIMITS = {
  /** Characters of source text. */
  sourceLength: 4_000,
  /** Characters per message. */
  messageLength: 40,
  /** Messages sent per step. */
  sends: 8,
  memoryBytes: 8 * 2 ** 20,
  stackBytes: 256 * 2 ** 10,
  /** Calls of the interrupt handler per step, about 10,000 operations apart. */
  interruptChecks: 40,
} as const;
