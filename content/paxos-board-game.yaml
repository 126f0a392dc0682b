terms:
  "Level 1: The normal run": proposer, acceptor, quorum, learner
  "Level 2: No proposer": split vote
  "Level 3: No phase 1": prepare, safe value
  "Level 4: The late message": promise
  "Level 5: Two reports": highest ballot
  "Level 6: The restart": crash
  "Level 7: All rules": model checker, TLC
  "Level 8: The duel": livelock, backoff
  "In practice: Multi-Paxos": Raft, log, lease
  "Going further": Flexible Paxos, ScyllaDB, MySQL, Cassandra, TLA+

decisions:
  - topic: Which Paxos
    system: “Paxos” names a family of protocols, and each system adds its own leader election, batching and reconfiguration.
    ours: The simulation follows Lamport’s Paxos.tla, action by action. Levels 2 to 6 show designs with a rule missing.
  - topic: Proposers
    system: The specification does not assign proposers. Any node with promises from a quorum may propose.
    ours: The acceptors take turns as proposers, so each ballot has exactly one. This only removes possible runs.
  - topic: Messages
    system: Messages can be dropped, delayed, duplicated and reordered.
    ours: The simulator allows all four. In levels 3 to 8, a reply arrives in the move that sends it.
  - topic: Time
    system: A timeout decides when a proposer starts a new ballot.
    ours: The rules have no clock. Only the runs with duelling proposers were generated with timeouts.
  - topic: Crashes
    system: An acceptor writes its state to a disk, which can lose writes.
    ours: An acceptor restarts with all of its state or, if that rule is off, with none of it.
  - topic: Byzantine faults
    system: A faulty node may send arbitrary messages.
    ours: These are left out. A node may crash, but it never sends a false message.
  - topic: Membership
    system: Nodes are added and removed.
    ours: A faulty membership change is modelled as four acceptors, old and new, with quorums of two.

sources:
  - title: Consensus Board Game
    by: Alex Kladov, 2026
    url: https://matklad.github.io/2026/03/19/consensus-board-game.html
    note: The board as a series of pictures, which this article makes playable.
  - title: Notes on Paxos
    by: Alex Kladov, 2020
    url: https://matklad.github.io/2020/11/01/notes-on-paxos.html
    note: Derives Paxos through a series of specifications, and asks what breaks without each condition.
  - title: "Paxos.tla and Voting.tla, in the TLA+ examples"
    by: Leslie Lamport and others
    url: https://github.com/tlaplus/Examples/tree/master/specifications/Paxos
    note: The specification that the simulation follows. Our state counts are compared with TLC’s.
  - title: The Part-Time Parliament
    by: Leslie Lamport, ACM TOCS, 1998
    url: https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf
    note: The original paper, which also describes Multi-Paxos.
  - title: Paxos Made Simple
    by: Leslie Lamport, 2001
    url: https://lamport.azurewebsites.net/pubs/paxos-simple.pdf
    note: The two phases, and what proposers and acceptors must keep on disk.
  - title: "Flexible Paxos: Quorum Intersection Revisited"
    by: Heidi Howard, Dahlia Malkhi, Alexander Spiegelman, 2016
    url: https://arxiv.org/abs/1608.06696
    note: Quorums have to intersect across the two phases, but not within one.
  - title: Fast Paxos
    by: Leslie Lamport, 2006
    url: https://www.microsoft.com/en-us/research/publication/fast-paxos/
    note: The quorum sizes needed if clients send values directly to the acceptors.
  - title: In Search of an Understandable Consensus Algorithm
    by: Diego Ongaro, John Ousterhout, USENIX ATC 2014
    url: https://raft.github.io/raft.pdf
    note: Raft, which agrees on the entries of a shared log.
  - title: Paxos Made Live
    by: Tushar Chandra, Robert Griesemer, Joshua Redstone, PODC 2007
    url: https://research.google/pubs/pub33002
    note: The engineering of Multi-Paxos in Chubby.
  - title: "Zab: High-performance broadcast for primary-backup systems"
    by: Flavio Junqueira, Benjamin Reed, Marco Serafini, DSN 2011
    url: https://cwiki.apache.org/confluence/display/ZOOKEEPER/Zab+in+words
    note: ZooKeeper’s atomic broadcast.
  - title: "LeaseGuard: Raft Leases Done Right"
    by: A. Jesse Jiryu Davis, Murat Demirbas and others, SIGMOD 2026
    url: https://arxiv.org/abs/2512.15659
    note: Leader leases, and the systems that use Raft.

formerIds:
  one-column: level-2-no-proposer
  one-ballot-is-one-column: level-2-no-proposer
  many: level-3-no-phase-1
  many-columns: level-3-no-phase-1
  many-ballots: level-3-no-phase-1
  closing-a-column: level-4-the-late-message
  promises-close-a-ballot: level-4-the-late-message
  the-rightmost-rule: level-5-two-reports
  proposals-the-rightmost-rule: level-5-two-reports
  proposals-which-colour: level-5-two-reports
  lead: level-5-two-reports
  lead-again: level-5-two-reports
  lead-a-slot: level-5-two-reports
  in-the-fog: lost-and-late-messages
  messages-in-the-fog: lost-and-late-messages
  what-breaks-if: model-checking-what-breaks-without-each-rule
  model-checking-what-breaks-if: model-checking-what-breaks-without-each-rule
  who-has-to-meet-whom: quorums-have-to-intersect
  quorums-who-has-to-meet-whom: quorums-have-to-intersect
  it-happened: bugs-in-real-systems
  happened: bugs-in-real-systems
  safe-always-live-with-luck: level-8-the-duel
  livelock-safe-always-live-with-luck: level-8-the-duel
  a-log: in-practice-multi-paxos
  multi-paxos-a-log: in-practice-multi-paxos
  letters: fog
  third: board
  quorums: checker
  fast: in-practice-multi-paxos
  the-normal-run-two-phases: level-1-the-normal-run
  why-a-majority-vote-is-not-enough: level-2-no-proposer
  competing-ballots: level-3-no-phase-1
  phase-1-promises-close-lower-ballots: level-4-the-late-message
  phase-2-which-value-to-propose: level-5-two-reports
  liveness-duelling-proposers: level-8-the-duel
