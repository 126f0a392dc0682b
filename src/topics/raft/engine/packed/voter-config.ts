import { countServers, isMajority } from '../derived.ts';
import type { StateCodec } from './codec.ts';

/**
 * Reusable equivalent of `getLatestConfig` for packed logs. `voters` and `outgoing` are bit sets;
 * `index` is that of the configuration entry.
 */
export class PackedVoterConfig {
  voters = 0;
  outgoing = 0;
  index = 0;
  readonly #codec: StateCodec;

  constructor(codec: StateCodec) {
    this.#codec = codec;
    this.voters = 2 ** codec.config.servers - 1;
  }

  read(log: number): this {
    const { config, extraShift } = this.#codec;
    if (config.members === null) return this;
    const all = 2 ** config.servers - 1;
    this.voters = all;
    this.outgoing = 0;
    this.index = 0;
    const length = this.#codec.getLogLength(log);
    for (let index = 1; index <= length; index += 1) {
      const memberBits = this.#codec.getEntry(log, index) >>> extraShift;
      if (memberBits === 0) continue;
      this.outgoing = memberBits > all ? this.voters : 0;
      this.voters = memberBits & all;
      this.index = index;
    }
    return this;
  }

  hasQuorum(set: number): boolean {
    return isMajority(set, this.voters) && isMajority(set, this.outgoing);
  }

  includes(server: number): boolean {
    return (((this.voters | this.outgoing) >>> server) & 1) === 1;
  }

  /**
   * Whether a leader with this commit index may append the bit set `members` as the next
   * configuration.
   */
  mayChangeTo(members: number, commit: number, ownCommitted: boolean): boolean {
    const { members: changeMode, broken } = this.#codec.config;
    const joint = this.outgoing > 0;
    if (joint !== (members === this.voters)) return false;
    const isValidStep = changeMode === 'joint' || countServers(members ^ this.voters) === 1;
    const mayOverlap = (joint && broken === 'leave-joint-early') || broken === 'change-before-last';
    return (
      (isValidStep || broken === 'any-change-at-once') &&
      (this.index <= commit || mayOverlap) &&
      (ownCommitted || broken === 'change-before-own-entry')
    );
  }
}
