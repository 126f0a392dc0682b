terms:
  "Leader election": term, candidate, RequestVote, quorum, split brain
  "Log replication: the normal run": replicated state machine, commit index, AppendEntries
  "When the leader crashes": failover, split vote
  "A partitioned leader": network partition, truncation
  "Log repair": log matching, nextIndex
  "The election restriction": up-to-date log
  "The commit rule": no-op, figure 8
  "In practice: etcd": etcdctl, election timeout, heartbeat, learner
  "Going further": ReadIndex, lease, LeaseGuard, PreVote, disruptive server, joint consensus

decisions:
  - topic: Messages
    system: Messages can be lost, delayed, reordered and duplicated.
    ours: The simulator loses, delays and reorders them. In the figures on the election restriction, the commit rule and membership changes, a request and its reply are one step, and a request can arrive twice. Only those figures were compared with TLC. The simulator and the first four figures are tested by our own random runs.
  - topic: Logs
    system: Logs are long, and snapshots replace their old entries. Every new leader appends a no-op.
    ours: Logs start empty and have no snapshots. A leader with an empty log appends no no-op, because it has no earlier entry to commit.
  - topic: Membership changes
    system: In the paper, a change takes effect when it is appended. In etcd’s library, it takes effect when it is applied.
    ours: The figures follow the paper, except those that replay etcd’s library. The simulator has a fixed membership.
  - topic: Time
    system: Random timers decide which server starts an election.
    ours: In a run without timers, you or a script decide when a server times out. Runs with timers use election timeouts of 150 to 300 ms, heartbeats every 75 ms, and message delays of 10 to 15 ms.
  - topic: Disks
    system: A disk can lose writes, fill up or hang. In the paper, a restart resets the commit index.
    ours: A restarted server has its term, vote, log and commit index, unless you disable that rule.

sources:
  - title: In Search of an Understandable Consensus Algorithm
    by: Diego Ongaro and John Ousterhout, USENIX ATC 2014
    url: https://raft.github.io/raft.pdf
    note: Figure 2 has the rules, and figure 8 the overwritten entry.
  - title: "Consensus: Bridging Theory and Practice"
    by: Diego Ongaro, Stanford 2014
    url: https://github.com/ongardie/dissertation
    note: Section 6.4 covers reads and leases, and section 9.6 covers PreVote.
  - title: "LeaseGuard: Raft Leases Done Right"
    by: A. Jesse Jiryu Davis, Murat Demirbas, Lingzhi Deng, 2025
    url: https://arxiv.org/abs/2512.15659
    note: Uses the log as the lease, so that an election need not wait for the old lease to expire.
  - title: etcd’s changelogs
    by: The etcd authors
    url: https://github.com/etcd-io/etcd/tree/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/CHANGELOG
    note: The two stale reads fixed on 20 March 2026, and PreVote as the default since 3.5.
  - title: etcd’s tuning guide
    by: The etcd authors
    url: https://etcd.io/docs/latest/tuning/
    note: Recommends heartbeat intervals and election timeouts for a given round-trip time.

further:
  - title: NuRaftOnTheRocks
    by: roohitavaf
    url: https://github.com/roohitavaf/NuRaftOnTheRocks
    note: A small replicated store. Raft keeps its copies the same, and RocksDB keeps each copy on disk; many distributed databases are built like that.

formerIds:
  term-lease: term-leader-lease
  when-is-an-entry-committed: the-commit-rule
  why-not-renumber-the-old-entries: the-commit-rule
  who-may-lead: the-election-restriction
  appendentries-what-is-cut-and-what-is-kept: log-repair
  changing-the-members-one-at-a-time: membership-changes
  reads-which-leader-do-you-ask: partitions-and-stale-reads
  leases-reading-by-the-clock: reads
  term-heartbeats: term-heartbeat
  a-leader-that-cannot-write: in-practice-etcd
  leaseguard-the-log-is-the-lease: reads
  prevote-the-machine-that-comes-back: prevote
  what-to-do-on-monday: in-practice-etcd
  cut: repair
  seven: repair
  both: commit

lecture:
  broken:
    is-it-safe: no commit rule
    longer-log-wins: the longer log wins a vote
  sections:
    Introduction:
      slides:
        - title: A server acknowledges your write, and crashes
          points:
            - Is the write still there?
            - Servers may **crash** and restart. Messages may be lost, delayed or reordered.
            - In Raft, one elected **leader** accepts all writes, and the **followers** copy them.
            - Without one subtle rule, even a write on three of five servers can be lost.
    Leader election:
      slides:
        - at: raft-failover/start
          title: Five servers start as followers. Which of them becomes the leader?
          text: The arc around each server is its **election timer**, set to a random time between 150 and 300 ms.
        - at: raft-failover/candidate
          title: A’s timer expires first, so A starts term 1, votes for itself and sends RequestVote.
          text: A **term** is a numbered period that begins with an election. A is now a **candidate**.
        - at: raft-failover/elected
          title: With three of five votes, A becomes the leader of term 1.
          text: Each server votes once per term, and any two majorities, or **quorums**, share a server. So a term has at most one leader.
        - at: raft-failover/heartbeat
          title: The leader’s heartbeats restart the followers’ timers, which prevents further elections.
    "Log replication: the normal run":
      title: Log replication
      slides:
        - at: raft-failover/write
          title: The leader appends a client’s write to its log, and sends it to all in AppendEntries.
          text: Every server applies its **log** in order, so equal logs give equal states.
        - at: raft-failover/stored
          title: Three servers now store x=1, but the leader knows only of its own copy.
        - at: raft-failover/committed
          title: Once a quorum has confirmed the entry, A commits it and replies to the client.
        - at: raft-failover/applied
          show: timeline
          title: The followers learn of the commit from the next heartbeat.
          text: Each request carries the leader’s **commit index**, the highest index that it knows to be committed.
    When the leader crashes:
      slides:
        - at: raft-failover/dropped
          title: Two writes later, the network loses the requests that carry x=3 to B and C.
        - at: raft-failover/crashed
          title: A commits x=3 with D and E, and crashes before any follower learns of that commit.
        - at: raft-failover/behind
          title: B times out first, but does not have x=3. Does B become the leader?
          choices: ["Yes, it asked first", "No, too few vote for it"]
          notes: The answer is no. Ask what would happen to the acknowledged write if B won, and what D and E could check before they vote.
        - at: raft-failover/refused
          title: "No: D and E refuse, because B’s log is behind theirs."
        - at: raft-failover/refused
          show: algorithm
          title: A server votes only if the candidate’s log is at least as up to date as its own.
          notes: These are the lines that D has just run for B’s request. It first adopts the higher term, and then compares the last entries of the two logs.
        - at: raft-failover/replaced
          title: D, which has x=3, wins term 3 and appends a no-op, an entry without a command.
          text: A server that sees a higher term adopts it, and becomes a follower.
        - at: raft-failover/repaired
          title: D commits its whole log, so the acknowledged write has survived.
          notes: D sends B and C the entries that they lack. The cluster is committing again 240 ms after the crash.
        - at: raft-split-vote/counted
          title: "An election can also fail: here A and D time out together, and get two votes each."
          text: After such a **split vote**, the candidates wait for new random timeouts.
        - at: raft-split-vote/elected
          title: One timer usually expires well before the other, so D starts term 2 alone and wins.
    A partitioned leader:
      slides:
        - at: partitioned-leader/0
          title: What if the old leader has not crashed, but is only cut off?
          text: In this new cluster, E will be elected and commit two writes. Then a **partition** separates it from the others.
        - at: partitioned-leader/stranded
          from: 44
          title: E still appends x=3 and x=4, but cannot reach a quorum to commit them.
        - at: partitioned-leader/overtaken
          title: A now leads term 2, and has committed x=5. What happens to x=3 when E returns?
          choices: [It is appended after x=5, It is deleted, It replaces A’s entry]
          notes: The answer is that it is deleted. Two servers act as the leader, but in different terms, and only A can reach a quorum. The logs have diverged at indexes 3 and 4.
        - at: partitioned-leader/truncated
          title: E sees the higher term, and replaces x=3 and x=4 with A’s entries.
          text: Raft **truncates** only uncommitted entries, which were never acknowledged to a client.
    Log repair:
      slides:
        - title: How does a leader find where two logs differ?
          points:
            - AppendEntries names the index and term of the **previous entry**.
            - A follower without that entry rejects the request, and the leader tries one entry earlier.
            - "This gives **log matching**: logs that share an entry are identical up to it."
        - at: log-repair/rejected
          from: 41
          title: "A restarts with an old log, and rejects leader C’s request: it has no entry at index 3."
        - at: log-repair/conflict
          title: C tries one entry earlier, but their entries at index 2 have different terms.
        - at: log-repair/truncated
          title: Index 1 matches, so A truncates x=2 and appends C’s entries.
    The election restriction:
      slides:
        - at: newer-entry-wins/0
          title: A leader overwrites other logs, so it must have every committed entry. Who may lead?
          text: Letters stand for writes. A will lead term 1 without replicating, and C will lead term 2.
        - at: newer-entry-wins/asked
          title: A has the longer log, and C the newer last entry. For whom should B vote?
          choices: [For A, For C, For either]
          notes: The answer is C. A has three uncommitted entries from term 1. C has two from term 2, and r is committed. B’s vote decides the election.
        - at: newer-entry-wins/end
          title: B votes for C, so the committed write r survives.
          text: The higher last term is more **up to date**. Length only breaks a tie.
        - at: longer-log-wins/end
          from: asked
          title: If the longer log won, A would overwrite the committed write r.
        - title: "The algorithm: elections"
          points:
            - On a **timeout**, start the next term, vote for yourself and send RequestVote.
            - "**Vote** once per term, and only for a log that is at least as up to date as yours."
            - With a quorum of votes, **lead**.
            - On seeing a **higher term**, adopt it and follow.
          notes: A server writes its term and its vote to disk before it sends any message that depends on them. It rejects requests of a lower term. Ask the class which of today’s runs each rule decided.
    The commit rule:
      slides:
        - at: is-it-safe/0
          title: Is an entry committed as soon as any quorum stores it?
          text: Here a leader only counts copies. All the rules that we have seen so far are in force.
        - at: is-it-safe/rival-writes
          title: A appends b in term 1, and E appends g in term 2, at the same index.
        - at: is-it-safe/saved
          title: A leads term 3, copies b to a quorum and acknowledges it. Can E still win term 4?
          choices: [Yes, "No, a quorum has b"]
          notes: "The answer is yes. Let the class apply the election restriction: E’s last entry has term 2, whereas b still has term 1."
        - at: is-it-safe/voted
          title: "Yes: E’s last entry has a higher term than b, so B and C vote for E."
        - at: is-it-safe/gone
          title: E overwrites b everywhere, and an acknowledged write is lost.
          text: "**Commit rule**: a leader counts copies only for an entry of its own term. That also commits all earlier entries."
        - at: own-term-first/own-entry
          from: 17
          title: With the commit rule, A does not commit b yet, but appends a no-op of term 3.
        - at: own-term-first/saved
          title: Once a quorum stores the no-op, A commits it, and b with it.
        - at: own-term-first/refused
          title: B and C now have a newer last entry than E, so E cannot win.
        - title: "The algorithm: replication"
          points:
            - The leader **appends** each write, and sends it with the previous entry’s index and term.
            - A follower **rejects** it if that entry differs. Otherwise it truncates any conflict, and appends.
            - The leader **commits** an entry of its own term once a quorum stores it.
          notes: A server writes an entry to disk before it confirms it. After a rejection, the leader retries one entry earlier. In a model with three servers, four terms and logs of one entry, none of the 54,666 states loses a committed entry.
    "In practice: etcd":
      slides:
        - title: Running Raft in etcd
          points:
            - "Use an **odd number** of servers: four tolerate only one failure, as three do."
            - Keep the **election timeout** above ten round trips, and above your slowest fsync.
            - A server that has **lost its disk** must rejoin as a new member.
          notes: A server without its disk has forgotten its votes and the entries that it confirmed. Add a new server as a learner, which receives the log but does not vote, and promote it when it has caught up. The defaults of 100 ms for heartbeats and 1,000 ms for the election timeout suit one data centre.
  summary:
    - One vote per term gives at most **one leader per term**.
    - The **election restriction** and the **commit rule** give that leader every committed entry.
    - "**Log repair** copies the leader’s log to the followers."
    - So a write is safe once it is committed, and not merely once a quorum stores it.
  sources:
    - In Search of an Understandable Consensus Algorithm
    - "Consensus: Bridging Theory and Practice"
    - etcd’s tuning guide
