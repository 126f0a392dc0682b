import { countBits } from '#core/search/packed/layout.ts';
import type { Entry, RaftConfig, RaftState, Role } from '../types.ts';

/**
 * Field offsets within a server. `VOTE` is the candidate plus one, or 0. Modules destructure these
 * once, because in tests every use of an import is a lookup.
 */
export const SERVER = { TERM: 0, ROLE: 1, VOTE: 2, LOG: 3, COMMIT: 4 } as const;
const SERVER_FIELDS = 5;
export const ROLES = { FOLLOWER: 0, CANDIDATE: 1, LEADER: 2 } as const;
const ROLE_NAMES: readonly Role[] = ['follower', 'candidate', 'leader'];

/**
 * Field offsets within a term record. `VOTE_REQUEST`: encoded log end plus one, or 0. `VOTES`: bit
 * set. `LEADER_LOG`: log times two plus one, or 0. `LEADER_COMMIT`: an index. `MATCH_INDEX`:
 * `indexBits` bits per server.
 */
export const TERM_RECORD = {
  VOTE_REQUEST: 0,
  VOTES: 1,
  LEADER_LOG: 2,
  LEADER_COMMIT: 3,
  MATCH_INDEX: 4,
} as const;
const TERM_RECORD_FIELDS = 5;

/**
 * Encodes a state as `count` integer fields of `widths` bits. A log is one integer, first entry in
 * the lowest bits; an entry encodes term and writer, from 1. A log end is last term × (`places` +
 * 1) + length, so the more up-to-date log has the larger number.
 */
export class StateCodec {
  readonly config: RaftConfig;
  readonly count: number;
  readonly widths: readonly number[];
  readonly entryBits: number;
  readonly entryMask: number;
  readonly indexBits: number;
  /** Bit offset of an entry’s extra data: its voters and joint flag, or its restamped term. */
  readonly extraShift: number;
  /** Mask of the log bits that identify requests, without restamped terms. */
  readonly #requestMask: number;
  /** Term by encoded entry. */
  readonly entryTerms: readonly number[];

  constructor(config: RaftConfig) {
    const { servers, terms, places } = config;
    this.config = config;
    this.count = SERVER_FIELDS * servers + TERM_RECORD_FIELDS * servers * terms;
    const stamps = config.broken === 'stamp-anew';
    this.extraShift = countBits(terms * servers + 1);
    const extraBits = stamps ? countBits(terms + 1) : config.members ? servers + 1 : 0;
    this.entryBits = this.extraShift + extraBits;
    this.entryMask = 2 ** this.entryBits - 1;
    this.indexBits = countBits(places + 1);
    this.entryTerms = Array.from(
      { length: 2 ** this.entryBits },
      (_, entry) => this.decodeEntry(entry).term,
    );
    const requestBits = stamps ? 2 ** this.extraShift - 1 : this.entryMask;
    this.#requestMask = Array.from(
      { length: places },
      (_, i) => requestBits << (i * this.entryBits),
    ).reduce((all, one) => all | one);
    const log = places * this.entryBits;
    const server = [countBits(terms + 1), 2, countBits(servers + 1), log, this.indexBits];
    const voteRequest = countBits((terms + 1) * (places + 1) + 1);
    const termRecord = [voteRequest, servers, log + 1, this.indexBits, this.indexBits * servers];
    this.widths = [
      ...Array.from({ length: servers }, () => server).flat(),
      ...Array.from({ length: servers * terms }, () => termRecord).flat(),
    ];
  }

  serverOffset(server: number): number {
    return server * SERVER_FIELDS;
  }

  termRecordOffset(term: number, server: number): number {
    const { servers } = this.config;
    return servers * SERVER_FIELDS + ((term - 1) * servers + server) * TERM_RECORD_FIELDS;
  }

  encodeEntry({ term, writer, written, members }: Entry): number {
    const { servers } = this.config;
    const set = members ? members.voters | (Number(members.joint) << servers) : 0;
    const extra = written === undefined ? set : term;
    return (1 + ((written ?? term) - 1) * servers + writer) | (extra << this.extraShift);
  }

  /** Inverse of `encodeEntry`; an empty slot has term 0. */
  decodeEntry(entry: number): Entry {
    const { servers, broken } = this.config;
    const base = entry & (2 ** this.extraShift - 1);
    const extra = entry >>> this.extraShift;
    const [term, writer] = [Math.ceil(base / servers), (base + servers - 1) % servers];
    if (extra === 0) return { term, writer };
    if (broken === 'stamp-anew') return { term: extra, writer, written: term };
    const members = { voters: extra & (2 ** servers - 1), joint: extra >= 2 ** servers };
    return { term, writer, members };
  }

  getOriginalTerm(entry: number): number {
    return Math.ceil((entry & (2 ** this.extraShift - 1)) / this.config.servers);
  }

  /** Returns the log with `term` on every entry (`stamp-anew`). */
  restampLog(log: number, term: number): number {
    let restamped = log & this.#requestMask;
    for (let index = this.getLogLength(log); index > 0; index -= 1) {
      restamped |= term << ((index - 1) * this.entryBits + this.extraShift);
    }
    return restamped;
  }

  getLogLength(log: number): number {
    return Math.ceil((32 - Math.clz32(log)) / this.entryBits);
  }

  /** Returns the encoded entry at an index from 1, or 0. */
  getEntry(log: number, index: number): number {
    return (log >>> ((index - 1) * this.entryBits)) & this.entryMask;
  }

  getPrefix(log: number, index: number): number {
    return log & (2 ** (index * this.entryBits) - 1);
  }

  /** Returns the log up to an index, without restamped terms. */
  getRequests(log: number, index: number): number {
    return this.getPrefix(log, index) & this.#requestMask;
  }

  encodeLogEnd(log: number): number {
    const index = this.getLogLength(log);
    return this.entryTerms[this.getEntry(log, index)]! * (this.config.places + 1) + index;
  }

  encode({ servers, termRecords }: RaftState, fields: Int32Array): void {
    const encodeLog = (log: readonly Entry[]) =>
      log.reduce((sum, entry, i) => sum | (this.encodeEntry(entry) << (i * this.entryBits)), 0);
    for (const [s, { term, role, vote, log, commit }] of servers.entries()) {
      fields.set(
        [term, ROLE_NAMES.indexOf(role), vote + 1, encodeLog(log), commit],
        this.serverOffset(s),
      );
    }
    for (const [t, row] of termRecords.entries()) {
      for (const [
        s,
        { voteRequest, votes, leaderLog, leaderCommit, matchIndex },
      ] of row.entries()) {
        const end = voteRequest
          ? voteRequest.term * (this.config.places + 1) + voteRequest.index + 1
          : 0;
        const confirmed = matchIndex.reduce(
          (sum, index, i) => sum | (index << (i * this.indexBits)),
          0,
        );
        const written = leaderLog ? encodeLog(leaderLog) * 2 + 1 : 0;
        fields.set([end, votes, written, leaderCommit, confirmed], this.termRecordOffset(t + 1, s));
      }
    }
  }
}
