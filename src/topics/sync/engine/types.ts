export const CLIENT_IDS = [0, 1] as const;
/** Ada is client 0, and Ben is client 1. */
export type ClientId = (typeof CLIENT_IDS)[number];

export const SYSTEMS = [
  'replicache',
  'convex',
  'electric',
  'livestore',
  'automerge',
  'simpleton',
] as const;
export type System = (typeof SYSTEMS)[number];

/** An intent is evaluated again on each table. A write is its first result, applied unconditionally. */
export const PAYLOADS = ['intent', 'write'] as const;
export type Payload = (typeof PAYLOADS)[number];

export const OPERATIONS = ['book', 'any', 'cancel'] as const;

/**
 * Closer looks at one system.
 *
 * - `workers`: Convex's mutations and queries wait in a sync worker until the action `run`. A query
 *   reads all seats, so every write makes it run again.
 * - `http`: each of Simpleton's messages has a form in Braid-HTTP, in which the table is a text.
 * - `row-replace`, `row-merge`: a push carries the whole Automerge document, and each log entry is a
 *   version of a PostgreSQL row, which an UPDATE replaces or merges.
 *
 * In `workers` and `http`, Ben's phone starts offline, so that the run shows how it subscribes.
 */
export const VARIANTS = ['workers', 'http', 'row-replace', 'row-merge'] as const;
export type Variant = (typeof VARIANTS)[number];

export interface SyncConfig {
  readonly system: System;
  readonly seats: number;
  readonly sends: Payload;
  /** Whether the server skips a change that it has already applied. */
  readonly dedupe: boolean;
  /** Whether a client drops a pending change as soon as its push is acknowledged. */
  readonly dropOnAck: boolean;
  /** Whether every mutation reads all seats. */
  readonly scan: boolean;
  readonly variant?: Variant;
  /** Whether messages wait for the reader after a press on a phone. */
  readonly isManual?: true;
}

/** Rules in which the systems differ, apart from the settings. */
export interface Protocol {
  /** Changes that one push carries. */
  readonly batch: 'all-pending' | 'oldest-unsent';
  /** Mechanism by which a client learns of new log entries. */
  readonly news: 'poke' | 'stream' | 'poll';
  /** Evidence on which a client drops a pending change. */
  readonly confirmation: 'last-id' | 'log-position';
  /** Whether a push runs as a transaction whose read set is validated. */
  readonly validatesReads?: boolean;
  /** Whether the server rejects a push from a client that lacks a log entry. */
  readonly rejectsStalePush?: boolean;
  /** Whether writes apply in the order of their logical clocks instead of the log's. */
  readonly ordersByClock?: boolean;
  /** Whether a client ignores an update that lacks one of its own changes. */
  readonly ignoresStaleUpdate?: boolean;
}

/** One character for each seat: `A`, `B`, or `.` if the seat is free. */
export type Table = string;

export interface Write {
  readonly seat: number;
  /** New character of the seat. */
  readonly value: string;
}

export interface Operation {
  readonly client: ClientId;
  readonly op: (typeof OPERATIONS)[number];
  /** Index of the seat; unused by `any`. */
  readonly seat?: number | undefined;
}

export interface Change extends Operation {
  /** Number of the change among those of its client, from 1. */
  readonly id: number;
  /** Result at the edit while pending, and at the server in the log; `null` if there is no effect. */
  readonly write: Write | null;
  readonly clock: number;
  /** Names of the latest changes that the client knew at the edit. */
  readonly parents: readonly string[];
  /** Document after the UPDATE that ended with this change; only in the log of a row. */
  readonly row?: readonly Change[];
}

export interface PendingChange {
  readonly change: Change;
  readonly isSent: boolean;
  /** Position in the log, from 1, once an acknowledgement has reported it. */
  readonly position: number | null;
}

export type Request =
  | {
      readonly kind: 'push';
      readonly changes: readonly Change[];
      readonly cursor: number;
      /** The phone's whole document; only if the server stores a row. */
      readonly document?: readonly Change[];
    }
  | { readonly kind: 'pull'; readonly cursor: number };

export type Reply =
  | { readonly kind: 'poke' }
  /** `position` is `null` if the push was rejected. */
  | { readonly kind: 'ack'; readonly id: number; readonly position: number | null }
  | {
      readonly kind: 'update';
      readonly version: number;
      readonly lastId: number;
      /** Cursor of the GET that the update answers; only in the variant `http`. */
      readonly since?: number;
    };

/** Indices of the first and the last seat of a range. */
export type SeatRange = readonly [first: number, last: number];

/** Mutation that has run on a snapshot and waits for validation. */
export interface Transaction {
  readonly change: Change;
  readonly snapshot: number;
  readonly readSet: SeatRange;
}

/** A phone, its two message queues, and the server's state of its connection. */
export interface Client {
  readonly isOnline: boolean;
  /** Number of log entries that the phone has. */
  readonly cursor: number;
  readonly editCount: number;
  readonly pending: readonly PendingChange[];
  readonly isPushing: boolean;
  readonly isPulling: boolean;
  readonly up: readonly Request[];
  readonly down: readonly Reply[];
  /** Whether the server sends new entries unasked, on a stream or a held long poll. */
  readonly isWatching: boolean;
  readonly running: Transaction | null;
  /** Mutation that waits in the sync worker; only in the variant `workers`. */
  readonly queued?: Change | undefined;
  /** Seats written since the client's query ran; present while that query waits to run. */
  readonly staleSeats?: readonly number[] | undefined;
  /** The phone's document without its pending changes; only if the server stores a row. */
  readonly document?: readonly Change[];
}

export interface SyncState {
  readonly config: SyncConfig;
  readonly protocol: Protocol;
  readonly log: readonly Change[];
  readonly clients: readonly [Client, Client];
}

export type SyncEvent = { readonly client: ClientId } & (
  | { readonly kind: 'edit' | 'offline' | 'online' | 'answer' | 'hold' | 'reject' | 'ignore' }
  | { readonly kind: 'begin' | 'commit' }
  | { readonly kind: 'duplicate'; readonly id: number }
  | { readonly kind: 'push' | 'append'; readonly count: number }
  | { readonly kind: 'retry'; readonly seat: number }
  | { readonly kind: 'queue'; readonly job: 'mutation' | 'query' }
  | { readonly kind: 'query'; readonly isFirst: boolean; readonly staleSeats: readonly number[] }
  | { readonly kind: 'poke'; readonly startsPull: boolean }
  | { readonly kind: 'ack'; readonly id: number; readonly isRejected: boolean }
  /** A rebase is an update that puts another client's entries beneath pending changes. */
  | {
      readonly kind: 'update' | 'rebase';
      readonly formerScreen: Table;
      readonly formerCursor: number;
      /** Earlier predictions of the changes that stay pending. */
      readonly formerWrites: readonly (Write | null)[];
      readonly confirmedCount: number;
    }
);
