import * as v from 'valibot';
import { nonNegativeInteger } from '#core/action.ts';
import { type AuthorLog, appendEntry, entrySchema, type LogEntry } from './author-log.ts';
import type { SessionState } from './types.ts';

const messageSchema = v.variant('type', [
  /** Request for all logs. */
  v.strictObject({ type: v.literal('ask') }),
  /** All logs at once, since entries of one can refer to another. */
  v.strictObject({
    type: v.literal('all'),
    feeds: v.array(v.strictObject({ keys: nonNegativeInteger, entries: v.array(entrySchema) })),
  }),
  /** One change of a log, to revision `keys`: the entry at index `at` is new or extended. */
  v.strictObject({
    type: v.literal('key'),
    author: nonNegativeInteger,
    keys: nonNegativeInteger,
    at: nonNegativeInteger,
    entry: entrySchema,
  }),
]);

interface PeerHost {
  /** Index of the local author. */
  readonly author: number;
  /** Returns the session state with all logs applied. */
  getState(): SessionState;
  /** Rebuilds the session from the logs. Throws, without any change, if an action is illegal. */
  applyLogs(logs: readonly AuthorLog[]): void;
  send(message: unknown): void;
}

/**
 * Replicates author logs between this tab or device and another. Messages may be lost but not
 * reordered: a peer that detects a gap requests all logs.
 */
export class Peer {
  readonly #host: PeerHost;
  #logs: readonly AuthorLog[];
  #online = true;

  constructor(host: PeerHost) {
    this.#host = host;
    this.#logs = host.getState().config.authors.map(() => ({ keys: 0, entries: [] }));
  }

  #setLogs(logs: readonly AuthorLog[]): void {
    this.#host.applyLogs(logs);
    this.#logs = logs;
  }

  /** Message with all logs. */
  get snapshot() {
    return { type: 'all', feeds: this.#logs } as const;
  }

  /** Logs and sends a local action. With `coalesce` it may extend the previous entry. */
  write(action: LogEntry['action'], coalesce = false): void {
    const { author } = action;
    const log = appendEntry(this.#host.getState(), this.#logs, action, coalesce);
    this.#setLogs(this.#logs.with(author, log));
    const { keys, entries } = log;
    const at = entries.length - 1;
    if (this.#online) this.#host.send({ type: 'key', author, keys, at, entry: entries[at] });
  }

  /** Sends and requests all logs, at the start and after a reconnection. */
  resync(): void {
    if (!this.#online) return;
    this.#host.send(this.snapshot);
    this.#host.send({ type: 'ask' });
  }

  /** Sets the online switch. A return is logged only once the other peer's data has arrived. */
  setOnline(online: boolean): void {
    const { author } = this.#host;
    if (!online && this.#host.getState().online[author])
      this.write({ type: 'online', author, online });
    this.#online = online;
    this.resync();
  }

  /** Handles a message. Throws if it is malformed or contains an illegal action. */
  receive(data: unknown): void {
    if (!this.#online) return;
    const message = v.parse(messageSchema, data);
    if (message.type === 'ask') this.#host.send(this.snapshot);
    if (message.type === 'all') this.#adoptNewerLogs(message.feeds);
    if (message.type === 'key') {
      const { author, keys, at, entry } = message;
      const localLog = this.#logs[author];
      if (!localLog) throw new RangeError(`There is no author ${author} here.`);
      const log: AuthorLog = { keys, entries: [...localLog.entries.slice(0, at), entry] };
      if (keys === localLog.keys + 1) this.#setLogs(this.#logs.with(author, log));
      else if (keys > localLog.keys) this.#host.send({ type: 'ask' });
    }
    const { author } = this.#host;
    if (message.type !== 'ask' && !this.#host.getState().online[author])
      this.write({ type: 'online', author, online: true });
  }

  #adoptNewerLogs(logs: readonly AuthorLog[]): void {
    const newer = this.#logs.map((localLog, author) => {
      const log = logs[author];
      return log && log.keys > localLog.keys ? log : localLog;
    });
    if (newer.some((log, author) => log !== this.#logs[author])) this.#setLogs(newer);
  }
}
