terms:
  "Two sessions: a serial run": transaction, interleaving, schedule, anomaly
  "Snapshots and MVCC": read committed, repeatable read, snapshot isolation, non-repeatable read
  "Lost updates": row lock, serialization failure, SQLSTATE 40001
  "Write skew": SELECT FOR UPDATE
  "Isolation levels and SSI": serializable, rw-dependency, read-only anomaly
  "Phantoms": double booking, unique constraint, exclusion constraint, tsrange, tstzrange
  "Differences between databases": MariaDB, MySQL, InnoDB, SQLite, error 1020
  "In practice": retry, deadlock

decisions:
  - topic: Tables
    system: A database has many tables, with secondary indexes and foreign keys.
    ours: The presets run on one table of keys and numbers, displayed under the column names of each example. Your own SQL gets the tables that it names. An exclusion constraint is simulated as a unique key on the room if the two bookings overlap. Secondary indexes, joins, savepoints and timeouts are not simulated.
  - topic: Statements
    system: Statements take time, so two statements can execute at once.
    ours: Each statement completes in one step, unless it has to wait for a lock. BEGIN is sent together with a session’s first statement.
  - topic: Serializable in PostgreSQL
    system: The granularity of predicate locks depends on the query plan and on the size of the table.
    ours: The table is small, and its index has one page.

sources:
  - title: "PostgreSQL 15: Transaction Isolation"
    by: The PostgreSQL Global Development Group
    url: https://www.postgresql.org/docs/15/transaction-iso.html
    note: The guarantees and error messages of each level.
  - title: Serializable Snapshot Isolation in PostgreSQL
    by: Dan Ports, Kevin Grittner, VLDB 2012
    url: https://arxiv.org/abs/1208.4179
    note: How PostgreSQL detects consecutive rw-dependencies, with the example of the two doctors.
  - title: A Critique of ANSI SQL Isolation Levels
    by: Hal Berenson, Phil Bernstein, Jim Gray and others, SIGMOD 1995
    url: https://arxiv.org/abs/cs/0701157
    note: Defines snapshot isolation, lost update and write skew.
  - title: A Framework for Transactional Consistency Models with Atomic Visibility
    by: Andrea Cerone, Giovanni Bernardi, Alexey Gotsman, CONCUR 2015
    url: https://drops.dagstuhl.de/entities/document/10.4230/LIPIcs.CONCUR.2015.58
    note: Six consistency models, defined by axioms.
  - title: Hermitage
    by: Martin Kleppmann
    url: https://github.com/ept/hermitage
    note: A test for each anomaly, with its results on many databases.

formerIds:
  one-order-line-by-line: snapshots-and-mvcc
  what-each-level-does: isolation-levels-and-ssi
  the-report-that-ruins-it: isolation-levels-and-ssi
  the-same-name-another-thing: differences-between-databases
  the-lock-that-comes-too-late: phantoms
  bookings-that-overlap: phantoms
  what-to-do-on-monday: in-practice
  who-has-to-see-whom: differences-between-databases
  lines: snapshots
  report: ssi
  late: booking
  overlap: yours
  seventy: innodb
  models: differences-between-databases
