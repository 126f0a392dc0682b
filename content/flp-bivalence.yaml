terms:
  "The model: asynchronous, deterministic, one crash": impossibility of consensus, two-phase commit, timeout
  "Valency: which decisions are still reachable": bivalent, univalent, critical configuration
  "Outline of the proof": crash tolerance
  "Lemma 1: steps of different processes commute": commutativity
  "A protocol that survives one crash": majority rounds
  "Lemma 2: some initial configuration is bivalent": indistinguishability
  "Lemma 3: an event can be delayed to preserve bivalence": proof by contradiction
  "The endless run": adversary, fair schedule, admissible run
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
  rounds: loop
  rounds-still: the-endless-run-round-by-round
lecture:
  sections:
    Introduction:
      opening:
        - A bank, a shop and a hall must all record a ticket purchase, or all cancel it. The hall stops responding.
        - If the others wait and the hall has crashed, they wait forever.
        - If they go on and the hall was only slow, it may have decided differently.
        - Can a cleverer protocol avoid both risks?
      slides:
        slow-hall/waiting: The bank collects the votes. The hall is only slow, but the bank cannot see the vote that is on its way.
        crashed-hall/waiting: Here the hall has crashed, and the bank sees exactly the same. A slow party looks like a crashed one.
        slow-hall/gives-up: The bank can stop waiting and cancel. That only moves the problem, because the others now wait for the bank.
    "The model: asynchronous, deterministic, one crash":
      opening:
        - Messages arrive eventually, but after any delay and in any order.
        - Processes have no clocks, and toss no coins.
        - One process may crash.
      slides:
        timely-hall/start: Each party runs a process, which starts with an input, 0 or 1, and has to make one final decision.
        timely-hall/voted: Messages that have been sent wait in the message buffer, for any length of time.
        timely-hall/received: In an event, one process receives at most one message, updates its state and sends messages.
        timely-hall/committed: In two-phase commit, p0 decides 1 once it has three yes votes, and tells the others.
        timely-hall/one-told: "A configuration is this whole picture: the state of every process, and the buffer."
        slow-hall/gives-up: A timeout is a step without a message. If it precedes the last vote, the same inputs lead to 0.
        slow-hall/waiting: A scheduler picks the sequence of events, or schedule. Here its choice between vote and timeout determines the decision.
        crashed-hall/waiting: A crashed process takes no more steps, and the live processes are not notified.
      conclusion:
        title: Consensus, and the FLP theorem
        points:
          - "Agreement: no two processes decide different values."
          - "Validity: some run decides 0, and some other run decides 1."
          - "Termination: some process eventually decides."
          - Fischer, Lynch and Paterson proved that no deterministic protocol guarantees all three, if messages can be delayed and one process can crash.
    "Valency: which decisions are still reachable":
      opening:
        - A configuration is bivalent if both decisions can still be reached from it.
        - "It is univalent if only one can: 0-valent or 1-valent."
        - After any decision, agreement forbids the other value. So in a bivalent configuration, no process has decided.
      slides:
        all-wait/start: Each node is a configuration of two-phase commit. The first is bivalent, because p0 may get every vote or time out.
        slow-or-dead/committed: After p0 has committed, only 1 is reachable, so the configuration is 1-valent.
        all-wait/critical: In this critical configuration, the next step of p0 alone settles the outcome.
        all-wait/stopped: The others cannot know whether p0 has decided. Two-phase commit keeps agreement, but blocks.
    Outline of the proof:
      opening:
        - Suppose that a protocol tolerates one crash, and always terminates.
        - "Lemma 2: it can start in a bivalent configuration."
        - "Lemma 3: the scheduler can deliver any message and stay bivalent, if it may apply other events first."
        - "Repeating that delivers every message, but never decides: a contradiction."
      slides:
        all-wait/start: false
        all-wait/critical: Two-phase commit must leave the bivalent region to deliver its last vote. A crash-tolerant protocol has no such point.
    "Lemma 1: steps of different processes commute":
      opening:
        - Take two schedules from the same configuration, such that no process takes a step in both.
        - They can be applied in either order, with the same result. We say that they commute.
      slides:
        commuting-steps/first-order: In one order, p0 receives p1’s vote, and then p2 votes.
        commuting-steps/conclusion: The other order ends in the same configuration, because neither step changes what the other one reads.
        steps-of-one-process/conclusion: Two steps of the same process need not commute, because the first changes the state that the second reads.
    A protocol that survives one crash:
      opening:
        - To watch Lemmas 2 and 3, we need a protocol that tolerates a crash.
        - In majority rounds, a process waits for only one of the other two.
        - Each round has a phase of reports, and a phase of proposals.
      slides:
        ordinary-round/start: Each process reports its estimate of the decision, which is at first its input.
        ordinary-round/reported: If the first report that a process receives matches its estimate, it proposes that value.
        ordinary-round/mismatch: If the report differs from its estimate, the process proposes ⊥, which means no value.
        ordinary-round/late: Only the first message of each phase counts, so a late one is ignored.
        ordinary-round/decided: A process decides when its own proposal and the first one that it receives name the same value.
        split-round/adopted: In another run, only one of p2’s two proposals names a value. That value becomes its next estimate.
        split-round/no-value: If both proposals are ⊥, the next estimate is 1 by default.
        ordinary-round/decided/2: Every process sees at least one proposal of 0, so all enter round 2 with the estimate 0.
        two-survivors/decided: Both propose ⊥ and take the default estimate 1, which they decide in round 2.
      conclusion:
        title: "The example protocol: majority rounds"
        points:
          - Each process reports its estimate, which is at first its input. A message counts only in its own round and phase.
          - If the first report that it receives matches, it proposes that value. Otherwise it proposes ⊥, no value.
          - It decides if its own proposal and the first that it receives both name a value.
          - If only one does, that value is its next estimate. If neither does, its next estimate is 1.
    "Lemma 2: some initial configuration is bivalent":
      opening:
        - If the inputs alone determined the decision, the scheduler would have no influence.
        - But a protocol that tolerates a crash must decide without one of its inputs.
        - We write the inputs of p0, p1 and p2 as three digits, and compare neighbours that differ in one.
      slides:
        indistinguishable-runs/first-crash: The inputs 000 and 001 differ only at p2. Let p2 crash before its first step.
        indistinguishable-runs/first-decision: The other processes cannot tell the two runs apart, so they decide 0 in both. So 001 can reach 0.
        indistinguishable-runs/second-crash: The inputs 001 and 011 differ only at p1. This time, let p1 crash at the start.
        indistinguishable-runs/conclusion: Without p1, both runs decide 1. The inputs 001 can reach both decisions, so they are bivalent.
        indistinguishable-runs/general: In any protocol without a bivalent start, some neighbours would have opposite valencies. But one crash makes them decide alike.
    "Lemma 3: an event can be delayed to preserve bivalence":
      opening:
        - The scheduler must deliver each message eventually. What if that event, e, would settle the outcome?
        - "Lemma 3: from a bivalent configuration C, some schedule that ends with e leads to a bivalent configuration."
        - A white circle is a configuration that is reached without e. The symbol beside it is the result of applying e there.
      slides:
        lemma-3-proof/start: "An example from majority rounds: C is bivalent, and the event e delivers p1’s report of 0 to p0."
        lemma-3-proof/at-once: If the event e is applied at once, p0 decides 0, so the result is 0-valent.
        lemma-3-proof/held-back: The scheduler can hold e back, and apply other events first.
        lemma-3-proof/claim: If p2’s report overtakes it, e no longer matters, and its result is bivalent.
        lemma-3-proof/assumption: To prove this for every protocol, let e be a step of process p, and suppose that every result of e is univalent.
        lemma-3-proof/both-values: C can reach both decisions, so some results of e are 0-valent, and others are 1-valent.
        lemma-3-proof/flip: Somewhere between them, a single event e′ flips the result of e from 0-valent to 1-valent.
        lemma-3-proof/case-1: "Case 1: the events e and e′ are steps of different processes."
        lemma-3-proof/case-1-refuted: By Lemma 1 the events commute, so a 0-valent configuration leads to a 1-valent one. Case 1 is impossible.
        lemma-3-proof/case-2: "Case 2: both events are steps of p. Since p might have crashed, the others can decide without it, by a schedule σ."
        lemma-3-proof/copied: The schedule σ needs nothing from p, so it also applies after p’s steps. One result stays 0-valent, and the other 1-valent.
        lemma-3-proof/case-2-refuted: If p was only slow, its steps still reach both results after a decision. That violates agreement, which proves Lemma 3.
        lemma-3-proof/exception: "Two-phase commit escapes Lemma 3 only because it tolerates no crash: without p0, the others never decide."
    The endless run:
      opening:
        - "A schedule must be fair: every live process keeps taking steps, and every message arrives."
        - Start bivalent, by Lemma 2, and let the processes take turns.
        - On each turn, deliver that process’s oldest message, if any, and stay bivalent by Lemma 3.
        - The run is fair and always bivalent, so no process ever decides. This proves the theorem.
      slides:
        fair-cycle/threat: In majority rounds, we deliver the oldest message of all. This one would make the configuration 0-valent.
        fair-cycle/detour: So the scheduler delivers p2’s report of 1 first. It does not match p0’s estimate, so p0 proposes ⊥.
        fair-cycle/harmless: The delayed report can now arrive, because p0 ignores it. This is the harmless moment of Lemma 3.
        fair-cycle/second-threat: The proposal of p1 would give every process the estimate 0, so the scheduler lets p2 receive a ⊥ first.
        fair-cycle/closed: All twelve messages of round 1 have arrived, and the estimates are 0, 0 and 1 again.
        fair-cycle/twice: The protocol is deterministic, so the same deliveries repeat forever, although no process has crashed.
    "In practice: Paxos and Raft":
      opening:
        - Paxos and Raft guarantee agreement under every schedule.
        - They terminate only while the network is timely enough for one leader to finish.
        - Their endless run is a series of elections, which random timeouts make unlikely.
        - In your own designs, a wrong timeout should only delay progress, and never allow two decisions.
  summary:
    - A slow process looks the same as a crashed one.
    - A protocol that tolerates a crash can start bivalent, and a fair scheduler can keep it bivalent forever.
    - So no deterministic protocol guarantees consensus in an asynchronous system.
    - Real systems always keep agreement, and rely on timing for termination.
