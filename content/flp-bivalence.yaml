terms:
  "The model: asynchronous, deterministic, one crash": impossibility of consensus, two-phase commit, timeout
  "Valency: which decisions are still reachable": bivalent, univalent, critical configuration
  "Outline of the proof": adversary, majority rounds
  "Lemma 1: steps of different processes commute": commutativity
  "Lemma 2: some initial configuration is bivalent": indistinguishability
  "Lemma 3: an event can be delayed to preserve bivalence": proof by contradiction
  "The endless run": fair schedule, admissible run
  "In practice: Paxos and Raft": duelling proposers, livelock, safety and liveness
  "Going further": partial synchrony, failure detector, randomized consensus, CAP theorem

decisions:
  - topic: The model
    system: Real networks have clocks, retransmissions and lost messages.
    ours: The model of the paper. Messages are never lost or altered, and processes have no clocks.
  - topic: A step
    system: A process can crash at any instruction.
    ours: A step is atomic. It receives at most one message, changes the state and sends any number of messages.
  - topic: First steps
    system: A process initializes itself before it receives messages.
    ours: The first step of a process runs its initialization, and then handles a message if one is delivered.
  - topic: Crashes
    system: In the paper, a faulty process is one that takes only finitely many steps.
    ours: A crash is an action, after which the process is never scheduled again. At most one process crashes.
  - topic: Paxos
    system: Ballot numbers are unbounded.
    ours: They are unbounded in the comparison of schedulers. The simulator has two ballots, so a run can be out of ballots.
  - topic: Rounds
    system: A run can have infinitely many rounds, and one process can be arbitrarily far ahead.
    ours: Configurations that differ only in round numbers count as one. Valencies cover the schedules in which no process is more than two or three phases ahead.
  - topic: Bounded delays
    system: Bounds are given in milliseconds, for each link and processor.
    ours: Bounds are counted in steps of the run, and a timeout is longer than every delay.
  - topic: The failure detector
    system: Heartbeats can wrongly suspect a live process.
    ours: The detector is never wrong, which is stronger than consensus requires.

sources:
  - title: Impossibility of Distributed Consensus with One Faulty Process
    by: Michael Fischer, Nancy Lynch, Michael Paterson, JACM 1985
    url: https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf
    note: The model, the three lemmas, the theorem, and a protocol for processes that are dead from the start.
  - title: Effectively Nonblocking Consensus Procedures Can Execute Forever
    by: Robert Constable, 2011
    url: https://arxiv.org/abs/1109.3370
    note: The proof as a procedure that computes the next step of the endless run, as our scheduler does.
  - title: "Another advantage of free choice: completely asynchronous agreement protocols"
    by: Michael Ben-Or, PODC 1983
    url: https://doi.org/10.1145/800221.806707
    note: The randomized protocol on which majority rounds is based.
  - title: Consensus in the Presence of Partial Synchrony
    by: Cynthia Dwork, Nancy Lynch, Larry Stockmeyer, JACM 1988
    url: https://groups.csail.mit.edu/tds/papers/Lynch/jacm88.pdf
    note: Consensus with bounds on delays that are unknown, or that hold only eventually.
  - title: The weakest failure detector for solving consensus
    by: Tushar Chandra, Vassos Hadzilacos, Sam Toueg, JACM 1996
    url: https://doi.org/10.1145/234533.234549
    note: How unreliable a failure detector may be if a majority of the processes never crashes.
  - title: In Search of an Understandable Consensus Algorithm
    by: Diego Ongaro, John Ousterhout, USENIX ATC 2014
    url: https://raft.github.io/raft.pdf
    note: Raft and its randomized election timeouts.
  - title: FLP and CAP aren’t the same thing
    by: Henry Robinson, The Paper Trail
    url: http://the-paper-trail.org/blog/flp-and-cap-arent-the-same-thing/
    note: How the two theorems differ in their models and their claims.
  - title: Quantifying and Generalizing the CAP Theorem
    by: Edward Lee and others, 2021
    url: https://arxiv.org/abs/2109.07771
    note: A generalization of CAP from partitions to latency.
  - title: "TLA+ examples: TCommit and TwoPhase"
    by: Leslie Lamport and others
    url: https://github.com/tlaplus/Examples/tree/master/specifications/transaction_commit
    note: A formal specification of two-phase commit.

formerIds:
  three-processes-and-a-bag: the-model-asynchronous-deterministic-one-crash
  wait-for-everyone: the-model-asynchronous-deterministic-one-crash
  keep-three-machines-from-deciding: the-model-asynchronous-deterministic-one-crash
  both-can-still-happen: valency-which-decisions-are-still-reachable
  what-can-still-be-decided: valency-which-decisions-are-still-reachable
  it-begins-open: lemma-2-some-initial-configuration-is-bivalent
  order-does-not-matter-mostly: lemma-1-steps-of-different-processes-commute
  the-process-that-cannot-be-spared: lemma-3-an-event-can-be-delayed-to-preserve-bivalence
  never-let-it-decide: the-endless-run
  a-protocol-that-waits-for-nobody: the-endless-run
  bring-your-protocol-and-we-will-beat-it: test-your-own-protocol
  own: test-your-own-protocol
  ways-out: ways-around-flp
  ways-out-of-flp: ways-around-flp
  two-leaders-of-paxos-on-four-networks: in-practice-paxos-and-raft
  what-paxos-and-raft-do-about-it: in-practice-paxos-and-raft
  game: opening
  first: marks
  graph: marks
  cube: marks
  diamond: marks
  hook: marks
  lens: marks
  hatches: loop
