import type { RaceState } from '#pieces/concurrency/dns-race/piece.ts';
import type { GossipState } from '#pieces/consensus/gossip/piece.ts';
import type { HerdState } from '#pieces/consensus/herd/piece.ts';
import type { LoadTestState } from '#pieces/load/load-test/piece.ts';
import type { ClockState } from '#pieces/replication/clocks/piece.ts';
import type { HistoryState } from '#pieces/replication/linearizable/engine.ts';
import type { EscrowState } from '#pieces/sync/escrow/piece.ts';
import type { CommitState } from '#pieces/transactions/two-phase-commit/engine.ts';
import { lockFacts } from './once.ts';

/** Projections of the released pieces, by ID. Fast Paxos is listed under `paxos`. */
export const PIECE_FACTS: Readonly<Record<string, (state: never) => unknown>> = {
  clocks: ({ events, inTransit, compared }: ClockState) => ({
    events: events.map(({ machine, lamport, vector }) => `${machine}: ${lamport} (${vector})`),
    inTransit,
    compared,
  }),
  'dns-race': ({ latest, active, deleted, workers }: RaceState) => ({
    latest,
    active,
    deleted,
    workers: workers.map((worker) => worker && [worker.plan, worker.hasApplied]),
  }),
  escrow: ({ sold, given, received }: EscrowState) => ({ sold, given, received }),
  'fencing-tokens': lockFacts,
  gossip: ({ history, calls, residue }: GossipState) => ({
    informed: history,
    calls: calls.length,
    residue,
  }),
  herd: ({ line, locks }: HerdState) => ({
    waiting: line.length,
    locks: locks.map(({ recipe, holders, notices, requests }) => ({
      recipe,
      holders,
      notices,
      requests,
    })),
  }),
  linearizable: ({ history, pins, picks, isRefuted, claim }: HistoryState) => ({
    calls: history.calls.map(
      ({ client, from, to, expected, written }) => `${client} ${from}-${to} ${expected} ${written}`,
    ),
    pins,
    picks,
    refuted: isRefuted,
    claim,
  }),
  'load-test': ({ stopMs, phase, callers, tool }: LoadTestState) => ({
    stopMs,
    phase,
    p99: [callers.p99, tool.p99],
    slow: [callers.slowCount, tool.slowCount],
  }),
  'two-phase-commit': ({ participants, arrived, decision, hasCrashed }: CommitState) => ({
    participants,
    arrived,
    decision,
    silent: hasCrashed,
  }),
};
