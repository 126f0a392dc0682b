import { isLessThan, listPermutations } from '#core/search/packed/symmetry.ts';
import { SERVER, type StateCodec, TERM_RECORD } from './codec.ts';

const { COMMIT, LOG, ROLE, TERM, VOTE } = SERVER;
const { MATCH_INDEX, VOTE_REQUEST, LEADER_LOG, LEADER_COMMIT, VOTES } = TERM_RECORD;

/**
 * Turns a state into the least of those that differ from it in the names of servers alone: two
 * states become the same one if, and only if, a renaming turns one into the other.
 */
export function createCanonicaliser(codec: StateCodec): (state: Int32Array) => void {
  const { servers } = codec.config;
  const orders = listPermutations(servers).map((names) => new Renaming(codec, names));
  const signatures = new Int32Array(servers);
  const candidate = new Int32Array(codec.count);
  const best = new Int32Array(codec.count);
  return (state) => {
    // Only permutations that sort the servers by signature need to be tried.
    for (let server = 0; server < servers; server += 1)
      signatures[server] = getSignature(codec, state, server);
    let first = true;
    for (const order of orders) {
      if (!order.sorts(signatures)) continue;
      order.rename(state, candidate);
      if (first || isLessThan(candidate, best)) best.set(candidate);
      first = false;
    }
    state.set(best);
  };
}

/** Hashes the fields of a server that do not depend on server IDs. */
function getSignature(codec: StateCodec, state: Int32Array, server: number): number {
  const offset = codec.serverOffset(server);
  let signature = state[offset + TERM]! * 4 + state[offset + ROLE]!;
  signature = mix(
    mix(signature, state[offset + COMMIT]!),
    codec.encodeLogEnd(state[offset + LOG]!),
  );
  for (let term = 1; term <= codec.config.terms; term += 1) {
    const termRecord = codec.termRecordOffset(term, server);
    const led = state[termRecord + LEADER_LOG] === 0 ? 0 : 1 + state[termRecord + LEADER_COMMIT]!;
    signature = mix(mix(signature, state[termRecord + VOTE_REQUEST]!), led);
  }
  return signature;
}

/** Hash step. Collisions cost time but do not change the result. */
const mix = (signature: number, more: number): number =>
  (Math.imul(signature ^ (signature >>> 15), 0x2c1b3c6d) + more) | 0;

class Renaming {
  readonly #codec: StateCodec;
  readonly #names: readonly number[];
  /** Renamed entry by encoded entry. */
  readonly #entries: readonly number[];
  /** Old server ID by new ID. */
  readonly #inverse: readonly number[];

  constructor(codec: StateCodec, names: readonly number[]) {
    this.#codec = codec;
    this.#names = names;
    this.#inverse = names.map((_, name) => names.indexOf(name));
    this.#entries = codec.entryTerms.map((term, entry) => {
      if (term === 0) return 0;
      const { members, ...written } = codec.decodeEntry(entry);
      const renamed = { ...written, writer: names[written.writer]! };
      if (!members) return codec.encodeEntry(renamed);
      const voters = this.#permuteBits(members.voters, 1);
      return codec.encodeEntry({ ...renamed, members: { ...members, voters } });
    });
  }

  /** Whether this permutation sorts the servers by signature. */
  sorts(signatures: Int32Array): boolean {
    const inverse = this.#inverse;
    for (let name = 1; name < inverse.length; name += 1) {
      if (signatures[inverse[name - 1]!]! > signatures[inverse[name]!]!) return false;
    }
    return true;
  }

  rename(from: Int32Array, to: Int32Array): void {
    const codec = this.#codec;
    const names = this.#names;
    for (let server = 0; server < names.length; server += 1) {
      const old = codec.serverOffset(server);
      const offset = codec.serverOffset(names[server]!);
      to[offset + TERM] = from[old + TERM]!;
      to[offset + ROLE] = from[old + ROLE]!;
      to[offset + VOTE] = from[old + VOTE] === 0 ? 0 : names[from[old + VOTE]! - 1]! + 1;
      to[offset + LOG] = this.#log(from[old + LOG]!);
      to[offset + COMMIT] = from[old + COMMIT]!;
      for (let term = 1; term <= codec.config.terms; term += 1) {
        this.#renameTermRecord(
          from,
          codec.termRecordOffset(term, server),
          to,
          codec.termRecordOffset(term, names[server]!),
        );
      }
    }
  }

  #renameTermRecord(from: Int32Array, old: number, to: Int32Array, offset: number): void {
    const bits = this.#codec.indexBits;
    const leaderLog = from[old + LEADER_LOG]!;
    to[offset + VOTE_REQUEST] = from[old + VOTE_REQUEST]!;
    to[offset + VOTES] = this.#permuteBits(from[old + VOTES]!, 1);
    to[offset + LEADER_LOG] = leaderLog === 0 ? 0 : this.#log(leaderLog >>> 1) * 2 + 1;
    to[offset + LEADER_COMMIT] = from[old + LEADER_COMMIT]!;
    to[offset + MATCH_INDEX] = this.#permuteBits(from[old + MATCH_INDEX]!, bits);
  }

  /** Permutes a value that has `bits` bits per server. */
  #permuteBits(value: number, bits: number): number {
    let renamed = 0;
    for (let server = 0, rest = value; rest !== 0; server += 1, rest >>>= bits) {
      renamed |= (rest & (2 ** bits - 1)) << (this.#names[server]! * bits);
    }
    return renamed;
  }

  #log(log: number): number {
    const { entryBits, entryMask } = this.#codec;
    let renamed = 0;
    for (let shift = 0, rest = log; rest !== 0; shift += entryBits, rest >>>= entryBits) {
      renamed |= this.#entries[rest & entryMask]! << shift;
    }
    return renamed;
  }
}
