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
      slides:
        - at: slow-hall/0
          title: A bank, a shop and a hall must all record a ticket purchase, or all cancel it.
          text: All three want to say yes. The bank collects the votes.
        - at: slow-hall/waiting
          title: The hall’s vote is slow, and the bank cannot see that it is on its way.
        - at: crashed-hall/waiting
          title: Here the hall has crashed, and the bank sees exactly the same.
          text: Waiting may take forever. Giving up only moves the problem, because the others then wait for the bank.
    "The model: asynchronous, deterministic, one crash":
      title: The model
      slides:
        - at: timely-hall/voted
          title: Each party is a process with an input, 0 or 1, and its messages wait in a buffer.
          text: "The system is **asynchronous**: every message arrives, but after any delay. There are no clocks."
        - at: timely-hall/received
          title: In one event, a process receives at most one message, changes its state and sends messages.
          text: Steps are **deterministic**. A step without a message, written ∅, lets a process start or time out.
        - at: timely-hall/one-told
          title: "A configuration is this whole picture: the state of every process, and the buffer."
          text: A **schedule** is a sequence of events. In this one, **two-phase commit** got all votes and decided 1.
        - title: Fischer, Lynch and Paterson’s theorem
          points:
            - "**Agreement**: no two processes decide differently."
            - "**Validity**: some run decides 0, and some run decides 1."
            - "**Termination**: some process eventually decides."
            - In an asynchronous system where **one process may crash**, no deterministic protocol guarantees all three.
          notes: "The result is from 1985. A crashed process takes no more steps, and the others are not notified. The requirements are weak on purpose: if this is impossible, so is anything harder, such as atomic commit, or consensus with lost messages."
    "Valency: which decisions are still reachable":
      title: Valency
      slides:
        - title: Which decisions are still reachable?
          points:
            - A configuration is **bivalent** if one schedule leads from it to 0, and another to 1.
            - It is **0-valent** or **1-valent** if only that decision is reachable. Both are called **univalent**.
            - By agreement, no process has decided in a bivalent configuration.
        - at: all-wait/start
          title: From the initial configuration, any of the three processes can take the first step.
          text: Each node is a configuration of two-phase commit, and each line an event. Time runs to the right.
        - at: all-wait/2
          title: A timeout of p0 would lead to 0, whereas p2’s vote keeps both decisions open.
          notes: "The coordinator p0 has two of the three votes. It can still receive the last one or time out. Point out that no line leads back into the bivalent region: everything after a univalent configuration has the same valency."
        - at: all-wait/critical
          title: The last vote is in the buffer. If p0 crashes now, what can the others decide?
          choices: [Only 0, Only 1, 0 or 1, Nothing]
          notes: "The answer is nothing. This configuration is called critical: p0 either receives the vote or times out, and only p0 knows which. Ask what the other two can see."
        - at: all-wait/stopped
          title: "Nothing: the others cannot know whether p0 has committed or timed out, so they block."
    Outline of the proof:
      slides:
        - title: "The plan: never leave the bivalent region"
          points:
            - Suppose that a protocol always terminates, even after one crash.
            - "**Lemma 2**: it has a bivalent initial configuration."
            - "**Lemma 3**: any message can be delivered so that it stays bivalent."
            - "So every message arrives, and no process decides: a contradiction."
    "Lemma 1: steps of different processes commute":
      title: Lemma 1
      slides:
        - at: commuting-steps/first-order
          title: From configuration C, p0 takes a step and then p2. Does the order matter?
          notes: "Ask what each step reads: the state of its own process, and at most one message that was already in the buffer."
        - at: commuting-steps/conclusion
          title: "Lemma 1: schedules of different processes commute, so both orders end in the same configuration."
          text: Neither step changes the state or the message that the other reads. Two steps of one process need not commute.
    A protocol that survives one crash:
      title: An example protocol
      slides:
        - title: "Majority rounds: two of three are enough"
          points:
            - "**Report** your estimate, which is at first your input."
            - If the first report to arrive matches, **propose** that value. Otherwise propose ⊥, no value.
            - If your proposal and the first to arrive both have a value, **decide** it.
            - Repeat, with the estimate that either proposal names, or else with 1.
          notes: To watch Lemmas 2 and 3, we need a protocol that tolerates a crash. This one is based on Ben-Or’s. The sign ⊥ means no value. A process never waits for both of the others. Every message names its round and phase, so a late one is ignored and an early one is stored. A process that has decided keeps taking part.
        - at: ordinary-round/start
          title: With the inputs 0, 0 and 1, each process reports its estimate to the other two.
          text: Each process has a lane. Only the first message of each phase counts, and the scheduler picks it.
        - at: ordinary-round/mismatch
          title: The report 0 matches at p1, which proposes 0, but not at p2, which proposes ⊥.
        - at: ordinary-round/proposed
          title: The proposals are 0, 0 and ⊥. Which decisions are still reachable?
          choices: [Only 0, Only 1, 0 or 1]
          notes: The answer is only 0, although no process has decided. Every process will see two of the three proposals, and so at least one 0.
        - at: ordinary-round/decided
          title: "Only 0: p0 decides 0, and every other process will see a 0 and adopt it."
    "Lemma 2: some initial configuration is bivalent":
      title: Lemma 2
      slides:
        - at: indistinguishable-runs/chain
          title: Could the inputs alone always determine the decision?
          text: The three digits are the inputs of p0, p1 and p2. Neighbours in this chain differ in one input.
        - at: indistinguishable-runs/first-decision
          title: If p2 crashes at once, the others cannot tell 001 from 000, so they decide 0.
        - at: indistinguishable-runs/second-crash
          title: Now start from 001 again, but let p1 crash at once. What do p0 and p2 decide?
          choices: ["0, the majority’s input", 1, Nothing]
          notes: The answer is 1. The inputs 001 and 011 differ only at p1, so p0 and p2 cannot tell them apart. Their reports differ, so both propose ⊥, and both take the default estimate 1.
        - at: indistinguishable-runs/conclusion
          title: They decide 1, as from 011, so 001 can reach both decisions and is bivalent.
        - at: indistinguishable-runs/general
          title: "Lemma 2: every protocol that tolerates a crash has a bivalent initial configuration."
          text: Otherwise a 0-valent start has a 1-valent neighbour. But if the one differing process p crashes, both decide the same.
    "Lemma 3: an event can be delayed to preserve bivalence":
      title: Lemma 3
      slides:
        - at: lemma-3-proof/start
          title: Every message must arrive. What if its delivery, the event e, would end bivalence?
          text: In this example from majority rounds, C is bivalent, and e delivers p1’s report of 0 to p0.
        - at: lemma-3-proof/at-once
          title: If e is applied at once, p0 decides 0, so the result is 0-valent.
        - at: lemma-3-proof/claim
          title: If the scheduler applies other events first, one result of e is bivalent.
          text: A white circle is a configuration that is reached without e. The symbol below it is the **result** of applying e there.
        - at: lemma-3-proof/assumption
          title: To prove this for every protocol, suppose that every result of e is univalent.
          text: "**Lemma 3**: if C is bivalent and e is enabled, some schedule that ends with e leads to a bivalent configuration."
        - at: lemma-3-proof/both-values
          title: C can reach both decisions, so some results of e are 0-valent, and others 1-valent.
        - at: lemma-3-proof/flip
          title: Somewhere between them, a single event e′ flips the result of e.
        - at: lemma-3-proof/case-1
          title: "Case 1: e and e′ are steps of different processes. What must e′ lead to from D₀?"
          choices: [D₁, Back to C₀, We cannot tell]
          notes: The answer is D₁, by Lemma 1. Both orders of e and e′ end in the same configuration. Let the class find the contradiction before you go on.
        - at: lemma-3-proof/case-1-refuted
          title: By Lemma 1, the 1-valent D₁ follows the 0-valent D₀, so case 1 is impossible.
        - at: lemma-3-proof/case-2
          title: "Case 2: both are steps of p, which might have crashed, so the others can decide alone."
          text: Their schedule σ leads to a configuration A, in which some process has decided.
        - at: lemma-3-proof/copied
          title: The schedule σ needs nothing from p, so it also applies to D₀ and D₁.
        - at: lemma-3-proof/case-2-refuted
          title: If p was only slow, A still reaches both E₀ and E₁, although a process has decided.
          text: That violates agreement. Both cases are impossible, which proves Lemma 3.
        - at: lemma-3-proof/exception
          title: Two-phase commit has such a flip, and escapes only because it blocks without p0.
    The endless run:
      slides:
        - title: The adversary’s algorithm
          points:
            - Start in a bivalent configuration (Lemma 2), and let the processes take turns.
            - On each turn, let e deliver that process’s oldest message, or ∅.
            - Reach a bivalent configuration by a schedule that ends with e (Lemma 3).
            - Every message arrives, so the run is **fair**, but it never decides.
          notes: It would be easy to prevent a decision by never delivering some message, but the model forbids that. In a fair run, every live process keeps taking steps and receives every message. Here every process gets infinitely many turns, and every message arrives because only finitely many older ones are ahead of it. This completes the proof.
        - at: fair-cycle/start
          title: Let’s run an adversary against majority rounds, from the bivalent inputs 001.
          text: The oldest message is **due**. The symbol on each message shows the valency after its delivery.
          notes: In majority rounds every process keeps receiving messages, so it is fair to deliver the oldest message of the whole buffer. The adversary departs from that order only when it has to.
        - at: fair-cycle/threat
          title: The third due message would let p0 propose 0, and make the configuration 0-valent.
        - at: fair-cycle/harmless
          title: So p2’s report of 1 goes first, and p0 then ignores the due report.
          text: This is the harmless moment that Lemma 3 promises.
        - at: fair-cycle/closed
          title: After one more detour, round 1 is over, and the estimates are 0, 0 and 1 again.
        - at: fair-cycle/twice
          title: The same deliveries repeat in every round, although no process has crashed.
          text: The possibility of a crash forces the protocol to go on without a slow process, and the scheduler exploits that.
    "In practice: Paxos and Raft":
      title: In practice
      slides:
        - title: To terminate, change an assumption
          table:
            - [Assumption, What terminates, Source]
            - [
                Delays are eventually bounded,
                "Paxos and Raft, with timeouts",
                "Dwork, Lynch and Stockmeyer, 1988",
              ]
            - [
                All eventually trust one live leader,
                Paxos with a failure detector,
                "Chandra, Hadzilacos and Toueg, 1996",
              ]
            - [Processes toss coins, "Majority rounds, with probability 1", "Ben-Or, 1983"]
          points:
            - A wrong timeout should only delay progress, and never allow two decisions.
          notes: "Paxos and Raft do not contradict the theorem. They guarantee agreement under every schedule, and terminate only while the network is timely enough for a leader to finish. Their endless run is a duel of proposers, or a series of elections. The theorem says only that such a run exists: most schedules decide quickly."
  summary:
    - A slow process looks the same as a crashed one.
    - A protocol that tolerates a crash can start **bivalent**, and a fair scheduler can keep it bivalent forever.
    - So no deterministic protocol guarantees consensus in an asynchronous system.
    - Real systems always keep agreement, and rely on timing for termination.
  sources:
    - Impossibility of Distributed Consensus with One Faulty Process
    - "Another advantage of free choice: completely asynchronous agreement protocols"
    - Consensus in the Presence of Partial Synchrony
    - The weakest failure detector for solving consensus
