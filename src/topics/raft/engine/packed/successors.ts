import { ROLES, SERVER, type StateCodec, TERM_RECORD } from './codec.ts';
import { PackedVoterConfig } from './voter-config.ts';

const { COMMIT, LOG, ROLE, TERM, VOTE } = SERVER;
const { MATCH_INDEX, VOTE_REQUEST, LEADER_LOG, LEADER_COMMIT, VOTES } = TERM_RECORD;
const { CANDIDATE, FOLLOWER, LEADER } = ROLES;

/** Receives a successor, which may be the state itself; it is overwritten afterwards. */
export type Visit = (next: Int32Array) => void;

/** Kinds of message that the search delivers. */
export interface DeliveryOptions {
  /** Whether followers receive the leader’s commit index. Default: true. */
  readonly commitMessages?: boolean;
  /** Whether messages for which `isStaleMessage` holds are delivered. Default: true. */
  readonly staleMessages?: boolean;
}

/** The actions of `../rules.ts`, reimplemented on packed states. */
export class SuccessorGenerator {
  readonly #codec: StateCodec;
  readonly #next: Int32Array;
  readonly #visit: Visit;
  readonly #voterConfig: PackedVoterConfig;
  readonly #commitMessages: boolean;
  readonly #staleMessages: boolean;
  #current!: Int32Array;

  constructor(
    codec: StateCodec,
    visit: Visit,
    { commitMessages = true, staleMessages = true }: DeliveryOptions = {},
  ) {
    this.#voterConfig = new PackedVoterConfig(codec);
    this.#commitMessages = commitMessages;
    this.#staleMessages = staleMessages;
    this.#codec = codec;
    this.#next = new Int32Array(codec.count);
    this.#visit = visit;
  }

  /** Visits the successor of a state for each action of each server. */
  expand(current: Int32Array): void {
    this.#current = current;
    const { servers, terms } = this.#codec.config;
    const requests = this.#countRequests();
    for (let server = 0; server < servers; server += 1) {
      const offset = this.#codec.serverOffset(server);
      if (current[offset + ROLE] === LEADER) this.#expandLeader(server, requests);
      else if (current[offset + TERM]! < terms) this.#timeout(server);
      if (current[offset + ROLE] === CANDIDATE) this.#becomeLeader(server);
      this.#restart(server);
      for (let term = 1; term <= terms; term += 1) {
        for (let from = 0; from < servers; from += 1) {
          if (from !== server) this.#deliverAll(server, term, from);
        }
      }
    }
  }

  /** Counts client requests so far; each is in the leader log of its writer. */
  #countRequests(): number {
    const { config } = this.#codec;
    let count = 0;
    for (let term = 1; term <= config.terms; term += 1) {
      for (let server = 0; server < config.servers; server += 1) {
        const log = this.#current[this.#codec.termRecordOffset(term, server) + LEADER_LOG]! >>> 1;
        for (let index = this.#codec.getLogLength(log); index > 0; index -= 1) {
          if (this.#codec.getOriginalTerm(this.#codec.getEntry(log, index)) === term) count += 1;
        }
      }
    }
    return count;
  }

  #copy(): Int32Array {
    this.#next.set(this.#current);
    return this.#next;
  }

  #timeout(server: number): void {
    const offset = this.#codec.serverOffset(server);
    if (!this.#voterConfig.read(this.#current[offset + LOG]!).includes(server)) return;
    const next = this.#copy();
    const term = next[offset + TERM]! + 1;
    next[offset + TERM] = term;
    next[offset + ROLE] = CANDIDATE;
    next[offset + VOTE] = server + 1;
    const termRecord = this.#codec.termRecordOffset(term, server);
    next[termRecord + VOTE_REQUEST] = this.#codec.encodeLogEnd(next[offset + LOG]!) + 1;
    next[termRecord + VOTES] = 1 << server;
    this.#visit(next);
  }

  #becomeLeader(server: number): void {
    const offset = this.#codec.serverOffset(server);
    const termRecord = this.#codec.termRecordOffset(this.#current[offset + TERM]!, server);
    const voterConfig = this.#voterConfig.read(this.#current[offset + LOG]!);
    if (!voterConfig.hasQuorum(this.#current[termRecord + VOTES]!)) return;
    const next = this.#copy();
    next[offset + ROLE] = LEADER;
    if (this.#codec.config.broken === 'stamp-anew') {
      next[offset + LOG] = this.#codec.restampLog(next[offset + LOG]!, next[offset + TERM]!);
    }
    next[termRecord + LEADER_LOG] = next[offset + LOG]! * 2 + 1;
    this.#visit(next);
  }

  /** Visits a leader’s local actions: appending and committing. */
  #expandLeader(server: number, requests: number): void {
    const codec = this.#codec;
    const { places, requests: maxRequests, broken } = codec.config;
    const offset = codec.serverOffset(server);
    const term = this.#current[offset + TERM]!;
    const log = this.#current[offset + LOG]!;
    const length = codec.getLogLength(log);
    const termRecord = codec.termRecordOffset(term, server);
    if (length < places && requests < maxRequests) {
      const entry = codec.encodeEntry({ term, writer: server });
      this.#write(server, entry);
      if (codec.config.members) this.#changeMembers(server, entry);
    }
    for (let index = this.#current[offset + COMMIT]! + 1; index <= length; index += 1) {
      if (codec.entryTerms[codec.getEntry(log, index)] !== term && broken !== 'commit-by-counting')
        continue;
      if (!this.#majorityHolds(server, term, index)) continue;
      const next = this.#copy();
      next[offset + COMMIT] = index;
      next[termRecord + LEADER_COMMIT] = index;
      this.#visit(next);
    }
  }

  #write(server: number, entry: number): void {
    const next = this.#copy();
    const offset = this.#codec.serverOffset(server);
    const log = next[offset + LOG]!;
    next[offset + LOG] = log | (entry << (this.#codec.getLogLength(log) * this.#codec.entryBits));
    next[this.#codec.termRecordOffset(next[offset + TERM]!, server) + LEADER_LOG] =
      next[offset + LOG]! * 2 + 1;
    this.#visit(next);
  }

  #changeMembers(server: number, entry: number): void {
    const codec = this.#codec;
    const offset = codec.serverOffset(server);
    const log = this.#current[offset + LOG]!;
    const commit = this.#current[offset + COMMIT]!;
    const committed = commit > 0 ? codec.entryTerms[codec.getEntry(log, commit)] : 0;
    const voterConfig = this.#voterConfig.read(log);
    const all = 2 ** codec.config.servers - 1;
    const jointly = codec.config.members === 'joint' && voterConfig.outgoing === 0;
    for (let members = 1; members <= all; members += 1) {
      if (!voterConfig.mayChangeTo(members, commit, committed === this.#current[offset + TERM]))
        continue;
      const memberBits = members | (jointly ? all + 1 : 0);
      this.#write(server, entry | (memberBits << codec.extraShift));
    }
  }

  #majorityHolds(leader: number, term: number, index: number): boolean {
    const { config, indexBits } = this.#codec;
    const first = config.broken === 'count-earlier-acks' ? 1 : term;
    let holders = 1 << leader;
    for (let t = first; t <= term; t += 1) {
      const acks = this.#current[this.#codec.termRecordOffset(t, leader) + MATCH_INDEX]!;
      for (let server = 0; server < config.servers; server += 1) {
        const confirmed = (acks >>> (server * indexBits)) & (2 ** indexBits - 1);
        if (confirmed >= index) holders |= 1 << server;
      }
    }
    return this.#voterConfig
      .read(this.#current[this.#codec.serverOffset(leader) + LOG]!)
      .hasQuorum(holders);
  }

  #restart(server: number): void {
    const { restarts, broken } = this.#codec.config;
    if (!restarts) return;
    const next = this.#copy();
    const offset = this.#codec.serverOffset(server);
    const log = next[offset + LOG]!;
    next[offset + ROLE] = FOLLOWER;
    if (broken === 'forget-vote') next[offset + VOTE] = 0;
    if (broken === 'answer-before-disk') {
      const left = Math.max(0, this.#codec.getLogLength(log) - 1);
      next[offset + LOG] = this.#codec.getPrefix(log, left);
      next[offset + COMMIT] = Math.min(next[offset + COMMIT]!, left);
    }
    this.#visit(next);
  }

  /** Delivers each message that `from` has sent in a term. */
  #deliverAll(server: number, term: number, from: number): void {
    const current = this.#current;
    const { broken } = this.#codec.config;
    const offset = this.#codec.serverOffset(server);
    const termRecord = this.#codec.termRecordOffset(term, from);
    if (term < current[offset + TERM]! && broken !== 'accept-older-terms') return;
    const sender = this.#codec.serverOffset(from);
    const role = current[sender + TERM] === term ? current[sender + ROLE] : -1;
    if (current[termRecord + VOTE_REQUEST] !== 0 && (this.#staleMessages || role === CANDIDATE)) {
      this.#handleVoteRequest(server, term, from);
    }
    if (current[termRecord + LEADER_LOG] === 0) return;
    if (current[offset + ROLE] === LEADER && term <= current[offset + TERM]!) return;
    if (!this.#staleMessages && role !== LEADER) return;
    const length = this.#codec.getLogLength(current[termRecord + LEADER_LOG]! >>> 1);
    for (let upTo = this.#staleMessages ? 0 : length; upTo <= length; upTo += 1) {
      const last = broken === 'skip-previous-entry' ? upTo : 0;
      for (let after = 0; after <= last; after += 1) {
        this.#append(server, term, from, after, upTo);
      }
    }
    const leaderCommit = this.#commitMessages ? current[termRecord + LEADER_COMMIT]! : 0;
    for (let index = current[offset + COMMIT]! + 1; index <= leaderCommit; index += 1) {
      this.#handleCommitIndex(server, term, from, index);
    }
  }

  /** Returns a copy of the state in which the server has adopted `term`, if that is newer. */
  #updateTerm(offset: number, term: number): Int32Array {
    const next = this.#copy();
    if (term > next[offset + TERM]!) {
      next[offset + TERM] = term;
      next[offset + ROLE] = FOLLOWER;
      next[offset + VOTE] = 0;
    }
    return next;
  }

  #follow(offset: number, term: number): Int32Array {
    const next = this.#updateTerm(offset, term);
    if (next[offset + ROLE] === CANDIDATE && next[offset + TERM] === term)
      next[offset + ROLE] = FOLLOWER;
    return next;
  }

  #handleVoteRequest(server: number, term: number, from: number): void {
    const offset = this.#codec.serverOffset(server);
    if (term <= this.#current[offset + TERM]! && this.#current[offset + VOTE] !== 0) return;
    const termRecord = this.#codec.termRecordOffset(term, from);
    const next = this.#updateTerm(offset, term);
    const end = this.#codec.encodeLogEnd(next[offset + LOG]!);
    if (next[offset + VOTE] === 0 && this.#upToDate(next[termRecord + VOTE_REQUEST]! - 1, end)) {
      next[offset + VOTE] = from + 1;
      next[termRecord + VOTES]! |= 1 << server;
    }
    this.#visit(next);
  }

  #upToDate(candidateEnd: number, voterEnd: number): boolean {
    const { broken, places } = this.#codec.config;
    if (broken === 'vote-for-any-log') return true;
    if (broken === 'longest-log-wins')
      return candidateEnd % (places + 1) >= voterEnd % (places + 1);
    return candidateEnd >= voterEnd;
  }

  #append(server: number, term: number, from: number, after: number, upTo: number): void {
    const codec = this.#codec;
    const current = this.#current;
    const offset = codec.serverOffset(server);
    const termRecord = codec.termRecordOffset(term, from);
    const fits = after <= codec.getLogLength(current[offset + LOG]!);
    const leaderLog = current[termRecord + LEADER_LOG]! >>> 1;
    const log = fits
      ? this.#mergeEntries(current[offset + LOG]!, leaderLog, after, upTo)
      : current[offset + LOG]!;
    const acks = fits
      ? this.#withMatchIndex(current[termRecord + MATCH_INDEX]!, server, upTo)
      : current[termRecord + MATCH_INDEX]!;
    const becomesFollower =
      term > current[offset + TERM]! ||
      (term === current[offset + TERM] && current[offset + ROLE] === CANDIDATE);
    // Hot path: most messages change nothing, so skip the copy.
    if (
      !becomesFollower &&
      log === current[offset + LOG] &&
      acks === current[termRecord + MATCH_INDEX]
    )
      return;
    const next = this.#follow(offset, term);
    next[offset + LOG] = log;
    next[termRecord + MATCH_INDEX] = acks;
    this.#visit(next);
  }

  #withMatchIndex(acks: number, server: number, upTo: number): number {
    const shift = server * this.#codec.indexBits;
    const mask = 2 ** this.#codec.indexBits - 1;
    return ((acks >>> shift) & mask) < upTo ? (acks & ~(mask << shift)) | (upTo << shift) : acks;
  }

  #mergeEntries(log: number, leaderLog: number, after: number, upTo: number): number {
    const codec = this.#codec;
    for (let index = after + 1; index <= upTo; index += 1) {
      const [held, sent] = [codec.getEntry(log, index), codec.getEntry(leaderLog, index)];
      if (held !== 0 && codec.entryTerms[held] === codec.entryTerms[sent]) continue;
      const kept = codec.getPrefix(log, index - 1);
      return kept | (codec.getPrefix(leaderLog, upTo) & ~codec.getPrefix(-1, index - 1));
    }
    return codec.config.broken === 'cut-every-time' ? codec.getPrefix(log, upTo) : log;
  }

  #handleCommitIndex(server: number, term: number, from: number, index: number): void {
    const codec = this.#codec;
    const offset = codec.serverOffset(server);
    const held = codec.getEntry(this.#current[offset + LOG]!, index);
    const sent = codec.getEntry(
      this.#current[codec.termRecordOffset(term, from) + LEADER_LOG]! >>> 1,
      index,
    );
    const skipsMatchCheck = codec.config.broken === 'believe-commit-index';
    if (held === 0 || (codec.entryTerms[held] !== codec.entryTerms[sent] && !skipsMatchCheck))
      return;
    const next = this.#follow(offset, term);
    next[offset + COMMIT] = index;
    this.#visit(next);
  }
}
