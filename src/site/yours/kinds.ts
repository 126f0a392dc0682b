/** Kind of text that the page `/yours/` analyses. */
export interface TextKind {
  /** Key in `grammarLoaders`. */
  readonly id: string;
  /** ID of the topic, if it differs from `id`. */
  readonly topic?: string;
  /** Name of the figure that shows the case. */
  readonly figure: string;
  /** Anchor of the explaining section in the topic's article, or on the page of a piece. */
  readonly section: string;
  readonly title: string;
  /** Question that the analysis answers. */
  readonly question: string;
  readonly sample: string;
  /** Characteristic substring of the sample, shown in bold. */
  readonly highlight: string;
  /** Whether long lines of the sample wrap instead of being cut. */
  readonly wraps?: true;
  /** Whether the grammar's keywords are so common that a plain sentence is not taken for it. */
  readonly hasCommonKeywords?: true;
}

export const TEXT_KINDS: readonly TextKind[] = [
  {
    id: 'lsm',
    figure: 'Waits',
    section: 'why-do-writes-stall',
    title: 'A store’s log',
    question: 'Why do writes stall?',
    highlight: 'Stopping writes',
    wraps: true,
    sample: `2026/12/24-09:14:02.118432 7f1c [WARN] [default] Stopping writes because we have 36 level-0 files
2026/12/24-09:14:09.482210 7f1c [WARN] [default] Stalling writes because we have 24 level-0 files rate 16777216`,
  },
  {
    id: 'raft',
    figure: 'Cluster',
    section: 'what-to-do-on-monday',
    title: 'etcdctl',
    question: 'How many may still fail?',
    highlight: 'ENDPOINT',
    sample: `+-----------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+
|    ENDPOINT     |        ID        | VERSION | DB SIZE | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS |
+-----------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+
| 192.0.2.4:2379  | 1f0c5e79b1d2f486 |  3.5.29 |   38 MB |      true |      false |         7 |     480213 |             480213 |        |
| 192.0.2.5:2379  | 4f9b1d6072c8ae35 |  3.5.29 |   38 MB |     false |      false |         7 |     480213 |             480213 |        |
| 192.0.2.6:2379  | a1d7402b9c6f58a3 |  3.5.29 |   38 MB |     false |      false |         7 |     480211 |             480211 |        |
+-----------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+--------+`,
  },
  {
    id: 'nat',
    figure: 'Yours',
    section: 'it-does-not-connect-what-would-fix-it',
    title: 'netcheck, SDP',
    question: 'Why do they not connect?',
    highlight: 'MappingVariesByDestIP: true',
    sample: `Report:
	* UDP: true
	* IPv4: yes, 203.0.113.7:41641
	* IPv6: no, but OS has support
	* MappingVariesByDestIP: true
	* PortMapping: `,
  },
  {
    id: 'isolation',
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'SQL',
    question: 'Do two of these collide?',
    highlight: 'SELECT stock',
    hasCommonKeywords: true,
    sample: `BEGIN;
SELECT stock FROM items WHERE id = 7;
-- if stock > 0:
UPDATE items SET stock = stock - 1 WHERE id = 7;
COMMIT;`,
  },
  {
    id: 'paxos',
    figure: 'Board',
    section: 'it-happened',
    title: 'Moves of Paxos',
    question: 'Which move breaks a rule?',
    highlight: 'prepare(1)',
    sample: `members: A, B, C
A: prepare(1)
A, B: promise(1)
A: accept(1, x)
A, B: accepted(1, x)
C: prepare(2)
B, C: promise(2)
C: accept(2, y)
B, C: accepted(2, y)`,
  },
  {
    id: 'raft-game',
    topic: 'raft',
    figure: 'Board',
    section: 'when-is-an-entry-committed',
    title: 'Moves of Raft',
    question: 'Can this really happen?',
    highlight: 'times out',
    hasCommonKeywords: true,
    sample: `members: A, B, C
A times out
B votes for A
A leads
B restarts
C times out
B votes for C
C leads`,
  },
  {
    id: 'flp',
    figure: 'Own',
    section: 'bring-your-protocol-and-we-will-beat-it',
    title: 'A protocol',
    question: 'Which run breaks it?',
    highlight: 'function step',
    sample: `function step(me, message) {
  if (me.output !== null) return
  me.decide(+(message ?? me.input))
  me.broadcast(String(me.output))
}`,
  },
  {
    id: 'overload',
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'Retries, a load test',
    question: 'Why does it not come back?',
    highlight: 'perTryTimeout: 1s',
    sample: `retries:
  attempts: 3
  perTryTimeout: 1s
  retryOn: 5xx
28 calls a second, 4 workers, work 100 ms`,
  },
  {
    id: 'plug',
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'strace, code that saves',
    question: 'Why was my file empty after a crash?',
    highlight: 'O_TRUNC',
    wraps: true,
    sample: `openat(AT_FDCWD, "settings.json", O_WRONLY|O_CREAT|O_TRUNC, 0666) = 3
write(3, "{}", 2) = 2
close(3) = 0`,
  },
  {
    id: 'once',
    figure: 'Yours',
    section: 'what-to-do-on-monday',
    title: 'A handler',
    question: 'Why was it charged twice?',
    highlight: 'paymentIntents.create',
    sample: `app.post('/webhook', async (req, res) => {
  await stripe.paymentIntents.create(payment);
  await db.order.create({ data });
  res.sendStatus(200);
});`,
  },
  {
    id: 'linearizable',
    topic: 'pieces',
    figure: 'linearizable',
    section: 'piece',
    title: 'A history of calls',
    question: 'Is it linearizable?',
    highlight: ':invoke',
    sample: `0 :invoke :write 1
1 :invoke :read nil
1 :ok :read 1
2 :invoke :read nil
2 :ok :read nil
0 :ok :write 1`,
  },
];
