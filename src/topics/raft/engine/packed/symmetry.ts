import { isLessThan, listPermutations } from '../../../../lab/packed/symmetry.ts';
import { CANDIDACY, type Fields, SERVER } from './fields.ts';

const { COMMIT, LOG, ROLE, TERM, VOTE } = SERVER;
const { ACKS, ASKED, BOOK, TOLD, VOTES } = CANDIDACY;

/**
 * Turns a state into the least of those that differ from it in the names of servers alone: two
 * states become the same one if, and only if, a renaming turns one into the other.
 */
export function canonicaliser(fields: Fields): (state: Int32Array) => void {
  const { servers } = fields.config;
  const orders = listPermutations(servers).map((names) => new Renaming(fields, names));
  const looks = new Int32Array(servers);
  const tried = new Int32Array(fields.count);
  const best = new Int32Array(fields.count);
  return (state) => {
    // Servers that look different by themselves need not be tried in every order.
    for (let server = 0; server < servers; server += 1)
      looks[server] = lookOf(fields, state, server);
    let first = true;
    for (const order of orders) {
      if (!order.sorts(looks)) continue;
      order.rename(state, tried);
      if (first || isLessThan(tried, best)) best.set(tried);
      first = false;
    }
    state.set(best);
  };
}

/** What there is to see of a server without any names, mixed into one number. */
function lookOf(fields: Fields, state: Int32Array, server: number): number {
  const own = fields.server(server);
  let look = state[own + TERM]! * 4 + state[own + ROLE]!;
  look = mix(mix(look, state[own + COMMIT]!), fields.endOf(state[own + LOG]!));
  for (let term = 1; term <= fields.config.terms; term += 1) {
    const candidacy = fields.candidacy(term, server);
    const led = state[candidacy + BOOK] === 0 ? 0 : 1 + state[candidacy + TOLD]!;
    look = mix(mix(look, state[candidacy + ASKED]!), led);
  }
  return look;
}

/** Two looks may come out as one number, which costs time and changes nothing. */
const mix = (look: number, more: number): number =>
  (Math.imul(look ^ (look >>> 15), 0x2c1b3c6d) + more) | 0;

class Renaming {
  readonly #fields: Fields;
  readonly #names: readonly number[];
  /** By entry: the one with its writer renamed. */
  readonly #entries: readonly number[];
  /** Who gets each name in turn. */
  readonly #bearers: readonly number[];

  constructor(fields: Fields, names: readonly number[]) {
    this.#fields = fields;
    this.#names = names;
    this.#bearers = names.map((_, name) => names.indexOf(name));
    this.#entries = fields.termOf.map((term, entry) => {
      if (term === 0) return 0;
      const { members, ...written } = fields.entryOf(entry);
      const renamed = { ...written, writer: names[written.writer]! };
      if (!members) return fields.entry(renamed);
      const voters = this.#groups(members.voters, 1);
      return fields.entry({ ...renamed, members: { ...members, voters } });
    });
  }

  /** Whether it puts the servers in the order of their looks. */
  sorts(looks: Int32Array): boolean {
    const bearers = this.#bearers;
    for (let name = 1; name < bearers.length; name += 1) {
      if (looks[bearers[name - 1]!]! > looks[bearers[name]!]!) return false;
    }
    return true;
  }

  rename(from: Int32Array, to: Int32Array): void {
    const fields = this.#fields;
    const names = this.#names;
    for (let server = 0; server < names.length; server += 1) {
      const old = fields.server(server);
      const own = fields.server(names[server]!);
      to[own + TERM] = from[old + TERM]!;
      to[own + ROLE] = from[old + ROLE]!;
      to[own + VOTE] = from[old + VOTE] === 0 ? 0 : names[from[old + VOTE]! - 1]! + 1;
      to[own + LOG] = this.#log(from[old + LOG]!);
      to[own + COMMIT] = from[old + COMMIT]!;
      for (let term = 1; term <= fields.config.terms; term += 1) {
        this.#candidacy(
          from,
          fields.candidacy(term, server),
          to,
          fields.candidacy(term, names[server]!),
        );
      }
    }
  }

  #candidacy(from: Int32Array, old: number, to: Int32Array, own: number): void {
    const bits = this.#fields.placeBits;
    const book = from[old + BOOK]!;
    to[own + ASKED] = from[old + ASKED]!;
    to[own + VOTES] = this.#groups(from[old + VOTES]!, 1);
    to[own + BOOK] = book === 0 ? 0 : this.#log(book >>> 1) * 2 + 1;
    to[own + TOLD] = from[old + TOLD]!;
    to[own + ACKS] = this.#groups(from[old + ACKS]!, bits);
  }

  /** A number that has some bits for each server. */
  #groups(value: number, bits: number): number {
    let renamed = 0;
    for (let server = 0, rest = value; rest !== 0; server += 1, rest >>>= bits) {
      renamed |= (rest & (2 ** bits - 1)) << (this.#names[server]! * bits);
    }
    return renamed;
  }

  #log(log: number): number {
    const { entryBits, entryMask } = this.#fields;
    let renamed = 0;
    for (let shift = 0, rest = log; rest !== 0; shift += entryBits, rest >>>= entryBits) {
      renamed |= this.#entries[rest & entryMask]! << shift;
    }
    return renamed;
  }
}
