terms:
  "Two sessions: a serial run": transaction, interleaving, schedule, anomaly
  "Snapshots and MVCC": read committed, repeatable read, snapshot isolation, non-repeatable read
  "Lost updates": row lock, serialization failure, SQLSTATE 40001
  "Write skew": SELECT FOR UPDATE
  "Isolation levels and SSI": serializable, rw-dependency, read-only anomaly
  "Phantoms": double booking, unique constraint
  "Differences between databases": MySQL, InnoDB, consistent read, locking read
  "In practice": retry, deadlock
  "Going further": exclusion constraint, tsrange, tstzrange, MariaDB, SQLite, error 1020, two-phase locking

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
  the-lock-that-comes-too-late: locking-at-repeatable-read
  bookings-that-overlap: exclusion-constraints
  what-to-do-on-monday: in-practice
  who-has-to-see-whom: mariadb-innodb-and-sqlite
  lines: snapshots
  report: ssi
  late: booking
  overlap: yours
  seventy: innodb
  models: mariadb-innodb-and-sqlite

lecture:
  sections:
    Introduction:
      slides:
        - at: write-skew/0
          title: One doctor must stay on call, and both Ann and Bob ask to leave.
          text: "Each request is a transaction: count the doctors on call, and go off call only if there are two."
        - at: write-skew/read
          title: Both transactions count two doctors, so both checks pass.
          text: If both now leave, no doctor is on call. The **isolation level** decides whether the database allows that.
    "Two sessions: a serial run":
      title: A serial run
      slides:
        - at: serial-run/committed
          title: Ann’s transaction T1 counts two doctors, takes Ann off call and commits.
        - at: serial-run/skipped
          title: Bob’s transaction T2 then counts only one doctor, so Bob stays on call.
          text: In a **serial** run, one transaction ends before the other starts, and our code is correct.
        - title: But a database interleaves transactions
          points:
            - An **interleaving**, or schedule, is one order of their statements.
            - It is **serializable** if its reads and its final data match those of some serial run.
            - Any other result is an **anomaly**.
            - An **isolation level** says which anomalies the database prevents.
          notes: The rule that a doctor is on call is our invariant. If each transaction keeps it when it runs alone, then every serializable interleaving keeps it too. The default levels of PostgreSQL and MySQL are weaker than that.
    Snapshots and MVCC:
      slides:
        - at: uncommitted-read/dirty
          title: Without isolation, T2 reads a value that T1 has not committed, and may still roll back.
          text: This is a **dirty read**. Only the weakest level, **read uncommitted**, allows it.
          notes: T1 goes on to roll back, so T2 has read a value that never existed. PostgreSQL treats read uncommitted as read committed. The other levels have to keep the old value available while a writer is at work.
        - at: non-repeatable-read/read
          title: T1 has read x = 1. What will it see while T2 changes x?
          text: "At **read committed**, each statement reads a new **snapshot**: the data that is committed when it starts."
          notes: Read committed is PostgreSQL’s default. The column “Visible to” marks the version that each open transaction would read. A transaction also sees its own writes.
        - at: non-repeatable-read/write
          title: T2’s update creates a second row version, which T1 cannot see before T2 commits.
          text: Keeping several versions is **multiversion concurrency control** (MVCC). A plain read never waits for a writer.
        - at: non-repeatable-read/committed
          title: As soon as T2 commits, the new version becomes visible to T1’s next statement.
        - at: non-repeatable-read/reread
          title: "T1’s second read returns 2: one transaction has seen two values of the same row."
          text: This anomaly is a **non-repeatable read**.
        - at: snapshot-read/reread
          title: At repeatable read, T1 keeps its first snapshot, so its second read still returns 1.
    Lost updates:
      slides:
        - at: lost-update/0
          title: Two transactions each read a counter, add 10 and write the sum back.
          text: The parameter :n is the value that the session’s SELECT returned.
        - at: lost-update/waits
          title: Both have read 50, and T2 waits for T1’s row lock. Where will x end?
          choices: [At 60, At 70, T2 gets an error]
          notes: The answer is 60. T1 holds its row lock until it commits, so it looks as if the database is protecting us. But T2 has already computed its new value from the old one.
        - at: lost-update/end
          title: "At 60: T2 resumes and writes the sum that it computed before it waited."
          text: T1’s increment has disappeared. This is a **lost update**.
        - at: lost-update-prevented/aborted
          from: 4
          title: At repeatable read, PostgreSQL aborts T2, because the row has changed since T2’s snapshot.
          text: One snapshot per transaction, with this rule for writes, is **snapshot isolation**.
        - at: lost-update-prevented/end
          title: The application retries the whole transaction, which reads 60 and writes 70.
          text: "A counter has a simpler fix: with SET n = n + 10, the database adds while it holds the row lock."
    Write skew:
      slides:
        - at: write-skew/read
          title: Does snapshot isolation also protect our doctors?
          text: They run at repeatable read, and both count before either one writes.
        - at: write-skew/first-write
          title: Both have counted two, and T1 has taken Ann off call. What happens to T2?
          choices: [It waits for T1, It is aborted, It commits]
          notes: The answer is that it commits. Ask which row T1 has locked, and which row T2 is about to write.
        - at: write-skew/second-write
          title: T2 does not wait, because it writes another row, and its snapshot still has Ann on call.
        - at: write-skew/end
          title: Both transactions commit, and no doctor is on call.
          text: In **write skew**, the transactions write different rows, and each changes a row that the other has read.
    Isolation levels and SSI:
      slides:
        - title: The SQL standard’s four levels
          table:
            - [Level, What it adds]
            - [Read uncommitted, "Nothing: it allows dirty reads"]
            - [Read committed, A transaction reads only committed data]
            - [Repeatable read, A row does not change between two reads]
            - [Serializable, The effect is that of some serial run]
          notes: A level has to be checked against all interleavings. The doctors’ transactions have three statements each, which gives 20. Ask which level the class expects to be enough.
        - at: write-skew-levels/read-committed
          title: At read committed, 18 of the 20 interleavings leave no doctor on call.
          text: Each tile is one interleaving, with T1’s statements above T2’s.
        - at: write-skew-levels/repeatable-read
          title: Repeatable read has the same 18 anomalies, because each transaction reads only once.
        - at: write-skew-levels/serializable
          title: Serializable has none, because PostgreSQL aborts one transaction in each of those 18.
        - title: "The algorithm: serializable snapshot isolation"
          points:
            - Run snapshot isolation, and **record what each transaction reads**.
            - "If T1 reads what a concurrent T2 changes, T1 must come first: an **rw-dependency**."
            - If a transaction has one such dependency in and one out, **abort** one of those involved.
          notes: SSI records reads in predicate locks, which never make a transaction wait. Searching for complete cycles would be expensive, so it looks for two consecutive rw-dependencies. Such a pair is not always part of a cycle, so SSI sometimes aborts a transaction that would have been correct.
        - at: write-skew-prevented/first
          title: T1 updates Ann’s row, which T2 has read, so a serial run would start with T2.
        - at: write-skew-prevented/second
          title: T2’s update adds the opposite arrow, which closes a cycle that no serial run satisfies.
        - at: write-skew-prevented/aborted
          title: T1 commits first, so T2’s COMMIT fails with a serialization failure.
        - at: write-skew-prevented/retried
          title: The retry counts one doctor, so Bob stays on call, as in the serial run.
          text: This holds only if every transaction involved is serializable, and the application retries.
    Phantoms:
      slides:
        - at: phantom-booking/0
          title: What if a check depends on a row that does not exist?
          text: Each transaction books slot 7 if it finds no booking for it. Both run at repeatable read.
        - at: phantom-booking/read
          title: Both have found slot 7 free. Will anything stop the second INSERT?
          choices: ["Yes, it waits", "Yes, it is aborted", No]
          notes: "The answer is no. Then ask whether SELECT … FOR UPDATE would help. In PostgreSQL it does not: it locks the rows that a query returns, and these queries returned none."
        - at: phantom-booking/end
          title: "No: each inserts a phantom, a row that the other’s query would have matched."
          text: A row lock cannot stop a **phantom**, whose row does not exist yet. A unique constraint can.
        - at: locked-booking/waits
          title: "If no constraint fits, lock a row that does exist: T2 waits for the room’s row."
        - at: locked-booking/found
          title: At read committed, T2’s next query takes a new snapshot, and finds T1’s booking.
    Differences between databases:
      slides:
        - title: Which anomalies does each level allow?
          table:
            - [Level, Non-repeatable read, Lost update, Write skew]
            - [Read committed, yes, yes, yes]
            - ["Repeatable read, MySQL", no, yes, yes]
            - ["Repeatable read, PostgreSQL", no, no, yes]
            - [Serializable, no, no, no]
          points:
            - The same name gives **different guarantees** in different databases.
          notes: Yes means that at least one interleaving of a standard example has the anomaly. A level that allows write skew also allows a double booking. Read committed is PostgreSQL’s default, and repeatable read is MySQL’s.
        - at: innodb-repeatable-read/committed
          title: In MySQL, T1 read 50 before T2 committed 60. What will T1 read after adding 10 in SQL?
          choices: [50, 60, 70, It is aborted]
          notes: The answer is 70. T1 runs at repeatable read, and its snapshot still shows 50. PostgreSQL would abort T1 at its UPDATE.
        - at: innodb-repeatable-read/reread
          title: T1 reads 70, because MySQL’s UPDATE ignores the snapshot and uses the newest version.
          text: Had the application computed 50 + 10 itself, it would have overwritten T2’s increment without an error.
          notes: >-
            A transaction sees its own writes, so T1’s second read returns 70. InnoDB never checked whether the row had changed since T1’s snapshot; PostgreSQL makes that check, and would have aborted T1. So MySQL’s repeatable read is not snapshot isolation.
            MariaDB makes the check with the setting innodb_snapshot_isolation, which is on by default since 11.6.2, and aborts the transaction with error 1020.
            At serializable, InnoDB uses two-phase locking instead of SSI: each doctor’s UPDATE waits for the other’s shared lock, and InnoDB breaks this deadlock by aborting one transaction.
    In practice:
      slides:
        - title: Fix each read that decides a write
          table:
            - ["Fix, in this order", When it works]
            - [A unique or exclusion constraint, "At every level, if it can express the rule"]
            - [One UPDATE with a condition, If the condition is on the updated row itself]
            - [SELECT … FOR UPDATE, If every writer locks the same existing row]
            - [Serializable, If every transaction uses it]
          points:
            - Always **retry the whole transaction** after a deadlock or a serialization failure.
          notes: An anomaly leaves no error in your logs, so you have to find it in the code. Take the lock at read committed, and run the check in a later statement. Keep side effects such as sending email outside the retry loop.
  summary:
    - "**Read committed** hides uncommitted data, but allows lost updates, write skew and phantoms."
    - "**Snapshot isolation** prevents lost updates, but allows write skew."
    - Only **serializable** prevents write skew without locks or constraints of your own.
    - Higher levels abort transactions, so the application needs a retry loop.
  sources:
    - A Critique of ANSI SQL Isolation Levels
    - Serializable Snapshot Isolation in PostgreSQL
    - "PostgreSQL 15: Transaction Isolation"
    - Hermitage
