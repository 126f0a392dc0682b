terms:
  "Rebase: rerunning pending changes": optimistic update, intent, mutator
  "Push, poke and pull in Replicache": lastMutationID, duplicate, confirmation
  "Read-path sync and flicker in Electric": shape, long poll, transaction ID
  "In practice: how not to lose a booking": awaitTxId
  "Going further": last writer wins, Automerge, LiveStore, event sourcing, Convex, read set, write conflict, Simpleton

decisions:
  - topic: Servers
    system: Each product has its own server, or works with a server that you write.
    ours: One small server follows each product’s documented rules. We compared the simulation with real clients, but not with the vendors’ servers.
  - topic: Clients
    system: Each product’s client changes from release to release.
    ours: We recorded Replicache 15.3.0, Convex 1.48.0, Electric’s client 1.5.28, LiveStore 0.4.0 and Automerge 3.5.0. The Simpleton client is from commit 3f72817 of the library braid-text.
  - topic: Updates
    system: Replicache and Convex send a client changed data or query results. Automerge needs no central server.
    ours: Every client receives the entries of one server log, in order. A client has one push in flight at a time.
  - topic: Convex
    system: A read set consists of index ranges, and a mutation fails after several conflicts.
    ours: A read set is a range of seats, and a mutation is retried without limit.
  - topic: Electric
    system: The application provides the write API and keeps the pending changes.
    ours: The API runs an unconditional UPDATE, and ignores a repeated request.
  - topic: Simpleton
    system: The server merges edits of a text with a CRDT.
    ours: The server keeps the last write to each seat.
  - topic: Convex’s stages
    system: Sync workers and the function runner work concurrently, and a query can read a part of a table.
    ours: They take one step at a time, and each query reads all four seats. We replayed these runs on the real client, with a stand-in server.
  - topic: Braid-HTTP
    system: Simpleton names a version after its author and a count of characters, and its messages have more headers.
    ours: Versions are named A1, B1 and so on. The status codes and the headers shown match braid-http 1.3.80, which carried the messages of our own client and server. Reconnections were not compared.
  - topic: Automerge in PostgreSQL
    system: pg_crdt merges inside the database. PostgreSQL can compress a large value, and removes dead rows later.
    ours: We merged with Automerge 3.5.0, and counted dead rows and logged documents in PostgreSQL 15, with wal_level set to logical. We did not run pg_crdt.

sources:
  - title: Adding Mutators
    by: Replicache’s documentation
    url: https://doc.replicache.dev/tutorial/adding-mutators
    note: A mutator runs on the client at once, and again on the server.
  - title: Materializers
    by: LiveStore’s documentation
    url: https://docs.livestore.dev/reference/state/materializers
    note: Materializers run in the order of the event log, and can query the current state.
  - title: Writes
    by: Electric’s documentation
    url: https://electric-sql.com/docs/guides/writes
    note: Electric syncs only reads. This guide describes four ways to handle writes.
  - title: Errors and Warnings
    by: Convex’s documentation
    url: https://docs.convex.dev/error#1
    note: Explains write conflicts and retries, including a mutation that reads a whole table.
  - title: Conflicts
    by: Automerge’s documentation
    url: https://automerge.org/docs/reference/documents/conflicts/
    note: Describes how one of two concurrent values wins, and how to read the other.
  - title: Collaborative text over Braid-HTTP
    by: The Braid project
    url: https://github.com/braid-org/braid-text
    note: Contains the Simpleton client that we recorded, and its server.
  - title: The sync worker
    by: Convex’s backend
    url: https://github.com/get-convex/convex-backend/blob/a90c7ff6d17414bc15dc42299f8198cd2a3be32f/crates/sync/src/worker.rs
    note: Handles a client’s subscriptions and mutations, and reruns the queries that a write has invalidated.
  - title: pg_crdt
    by: Supabase
    url: https://github.com/supabase/pg_crdt/blob/22109c27c481a62476295d7c5c14ccb8cf654b8a/README.md
    note: An experimental extension with an Automerge type. Names the WAL and dead rows as the main limitation of its first version.

further:
  - title: Debugging awaitTxId
    by: TanStack DB, pull request 651
    url: https://github.com/TanStack/db/pull/651
    note: Explains why a client can wait in vain for its transaction ID.

lecture:
  sections:
    "Rebase: rerunning pending changes":
      slides:
        rebase/rebased: The phone undoes Ada’s pending change, applies Ben’s entry and reruns her booking, which now gets seat 2.
