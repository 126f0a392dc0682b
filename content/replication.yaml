terms:
  "Asynchronous replication and failover": primary, standby, promotion, data loss
  "Replication lag and read-your-writes": read your writes, monotonic reads, read replica
  "Synchronous replication: what a commit waits for": synchronous_commit, remote_write, remote_apply
  "Quorum commit: which standby to promote": synchronous_standby_names, ANY, FIRST
  "Split brain, timelines and fencing": split brain, timeline, pg_rewind
  "Majority reads and rollback": MongoDB, read concern, write concern
  "Cancelled commits": cancelled commit
  "The CAP theorem and PACELC": CAP theorem, partition, consistency, availability
  "In practice: PostgreSQL, Patroni, MySQL and Redis": pg_stat_replication, semisynchronous, WAIT

decisions:
  - topic: Failover
    system: A failover manager detects the failure by a timeout, and may promote standbys many times.
    ours: You are the failover manager, so there are no elections. A run has at most one promotion.
  - topic: Writes
    system: Transactions update and delete many rows, and the log is addressed in bytes.
    ours: Each write inserts one row and is one log entry. A run has at most eight writes.
  - topic: Replies
    system: A standby’s reply takes time to reach the primary, and can be lost.
    ours: A reply arrives at once, except in the figure about latency.
  - topic: Crashes
    system: A process can crash while its operating system keeps running, and a disk can be destroyed.
    ours: Every crash is a power failure. The node loses its memory and keeps its disk.
  - topic: Diverged standbys
    system: On PostgreSQL 15.18, a diverged standby can release a waiting commit that it does not have.
    ours: A diverged standby never releases a commit.

sources:
  - title: Log-Shipping Standby Servers
    by: PostgreSQL 15 documentation
    url: https://www.postgresql.org/docs/15/warm-standby.html
    note: Describes streaming replication, synchronous replication and their monitoring.
  - title: Replication modes
    by: Patroni’s documentation
    url: https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst
    note: Bounds the loss in an asynchronous failover, and describes the synchronous modes.
  - title: October 21 post-incident analysis
    by: GitHub, 2018
    url: https://github.blog/2018-10-30-oct21-post-incident-analysis/
    note: A 43-second partition caused a failover, which left writes behind on the old primaries.
  - title: Read Concern “majority”
    by: MongoDB’s documentation
    url: https://www.mongodb.com/docs/manual/reference/read-concern-majority/
    note: Defines the majority commit point, and what a majority read guarantees.
  - title: Semisynchronous Replication Administrative Interface
    by: MySQL’s documentation
    url: https://dev.mysql.com/doc/mysql-replication-excerpt/5.6/en/replication-semisync-interface.html
    note: Gives the timeout after which replication becomes asynchronous.

further:
  - title: A Critique of the CAP Theorem
    by: Martin Kleppmann, 2015
    url: https://arxiv.org/abs/1509.05393
    note: Examines the theorem’s definitions, and proposes to reason about network delay instead.
