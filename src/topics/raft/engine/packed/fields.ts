import { countBits } from '../../../../lab/packed/layout.ts';
import type { Entry, RaftConfig, RaftState, Role } from '../types.ts';

/**
 * The fields of a server, from where it begins. `VOTE` is whom it voted for plus one, or zero. A
 * module takes these apart once: in the tests, what is imported is looked up at each use.
 */
export const SERVER = { TERM: 0, ROLE: 1, VOTE: 2, LOG: 3, COMMIT: 4 } as const;
const SERVER_FIELDS = 5;
export const ROLES = { FOLLOWER: 0, CANDIDATE: 1, LEADER: 2 } as const;
const ROLE_NAMES: readonly Role[] = ['follower', 'candidate', 'leader'];

/**
 * The fields of what a server did in a term, from where that begins: the end of the log that asks
 * for votes plus one, or zero; who gave theirs; the log of that term's leader times two plus one, or
 * zero; how far it has committed; and as many bits for each server as hold a place.
 */
export const CANDIDACY = { ASKED: 0, VOTES: 1, BOOK: 2, TOLD: 3, ACKS: 4 } as const;
const CANDIDACY_FIELDS = 5;

/**
 * A state as whole numbers. A log is one number, the first entry lowest; an entry is its term and
 * its writer, from 1 on, in some bits. The end of a log is its last term times the places there
 * are, plus its length: the more up-to-date log has the larger number.
 */
export class Fields {
  readonly config: RaftConfig;
  readonly count: number;
  readonly widths: readonly number[];
  readonly entryBits: number;
  readonly entryMask: number;
  readonly placeBits: number;
  /**
   * Above the term and the writer of an entry: the members that it makes, and whether jointly; or
   * the term that a later leader has put on it.
   */
  readonly extraShift: number;
  /** What of a log says which requests it holds. */
  readonly #content: number;
  /** The term of an entry, by its number. */
  readonly termOf: readonly number[];

  constructor(config: RaftConfig) {
    const { servers, terms, places } = config;
    this.config = config;
    this.count = SERVER_FIELDS * servers + CANDIDACY_FIELDS * servers * terms;
    const stamps = config.broken === 'stamp-anew';
    this.extraShift = countBits(terms * servers + 1);
    const extraBits = stamps ? countBits(terms + 1) : config.members ? servers + 1 : 0;
    this.entryBits = this.extraShift + extraBits;
    this.entryMask = 2 ** this.entryBits - 1;
    this.placeBits = countBits(places + 1);
    this.termOf = Array.from(
      { length: 2 ** this.entryBits },
      (_, entry) => this.entryOf(entry).term,
    );
    const counted = stamps ? 2 ** this.extraShift - 1 : this.entryMask;
    this.#content = Array.from(
      { length: places },
      (_, i) => counted << (i * this.entryBits),
    ).reduce((all, one) => all | one);
    const log = places * this.entryBits;
    const server = [countBits(terms + 1), 2, countBits(servers + 1), log, this.placeBits];
    const asked = countBits((terms + 1) * (places + 1) + 1);
    const candidacy = [asked, servers, log + 1, this.placeBits, this.placeBits * servers];
    this.widths = [
      ...Array.from({ length: servers }, () => server).flat(),
      ...Array.from({ length: servers * terms }, () => candidacy).flat(),
    ];
  }

  server(server: number): number {
    return server * SERVER_FIELDS;
  }

  candidacy(term: number, server: number): number {
    const { servers } = this.config;
    return servers * SERVER_FIELDS + ((term - 1) * servers + server) * CANDIDACY_FIELDS;
  }

  entry({ term, writer, written, members }: Entry): number {
    const { servers } = this.config;
    const set = members ? members.voters | (Number(members.joint) << servers) : 0;
    const extra = written === undefined ? set : term;
    return (1 + ((written ?? term) - 1) * servers + writer) | (extra << this.extraShift);
  }

  /** The other way round; the empty place has term 0. */
  entryOf(entry: number): Entry {
    const { servers, broken } = this.config;
    const base = entry & (2 ** this.extraShift - 1);
    const extra = entry >>> this.extraShift;
    const [term, writer] = [Math.ceil(base / servers), (base + servers - 1) % servers];
    if (extra === 0) return { term, writer };
    if (broken === 'stamp-anew') return { term: extra, writer, written: term };
    const members = { voters: extra & (2 ** servers - 1), joint: extra >= 2 ** servers };
    return { term, writer, members };
  }

  writtenIn(entry: number): number {
    return Math.ceil((entry & (2 ** this.extraShift - 1)) / this.config.servers);
  }

  /** The same requests, with a later term on all of them. */
  stamped(log: number, term: number): number {
    let anew = log & this.#content;
    for (let place = this.lengthOf(log); place > 0; place -= 1) {
      anew |= term << ((place - 1) * this.entryBits + this.extraShift);
    }
    return anew;
  }

  lengthOf(log: number): number {
    return Math.ceil((32 - Math.clz32(log)) / this.entryBits);
  }

  /** The entry at a place, or zero. */
  at(log: number, place: number): number {
    return (log >>> ((place - 1) * this.entryBits)) & this.entryMask;
  }

  upTo(log: number, place: number): number {
    return log & (2 ** (place * this.entryBits) - 1);
  }

  /** Which requests a log holds up to a place. */
  content(log: number, place: number): number {
    return this.upTo(log, place) & this.#content;
  }

  endOf(log: number): number {
    const place = this.lengthOf(log);
    return this.termOf[this.at(log, place)]! * (this.config.places + 1) + place;
  }

  encode({ servers, candidacies }: RaftState, fields: Int32Array): void {
    const logOf = (log: readonly Entry[]) =>
      log.reduce((sum, entry, i) => sum | (this.entry(entry) << (i * this.entryBits)), 0);
    for (const [s, { term, role, vote, log, commit }] of servers.entries()) {
      fields.set([term, ROLE_NAMES.indexOf(role), vote + 1, logOf(log), commit], this.server(s));
    }
    for (const [t, row] of candidacies.entries()) {
      for (const [s, { asked, votes, book, told, acks }] of row.entries()) {
        const end = asked ? asked.term * (this.config.places + 1) + asked.place + 1 : 0;
        const confirmed = acks.reduce((sum, place, i) => sum | (place << (i * this.placeBits)), 0);
        const written = book ? logOf(book) * 2 + 1 : 0;
        fields.set([end, votes, written, told, confirmed], this.candidacy(t + 1, s));
      }
    }
  }
}
