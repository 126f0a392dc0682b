import { fileURLToPath } from 'node:url';

/**
 * Command lines that are compared between releases: each command at least once, its flags, and bad
 * input. A release is asked only those whose command and flags it has.
 */
export const INVOCATIONS: readonly string[] = [
  'lsm replay public/samples/leveldb',
  'lsm replay public/samples/leveldb --max-file-size 65536',
  'lsm explain public/samples/leveldb',
  'lsm explain public/samples/leveldb --count',
  'lsm run --scenario sequential',
  'lsm run --scenario uniform --seed 3',
  'lsm run --scenario uniform --operations 5000',
  'lsm run --csv compat/inputs/load.csv',
  'lsm run --strategy universal --operations 20000',
  'lsm explore --writes 2',
  'lsm explore --keys 2 --writes 2 --snapshots 0 --without-crashes',
  'lsm explore --break skip-log',
  'paxos explore',
  'paxos explore --acceptors 2 --values 2 --ballots 3 --symmetry',
  'paxos explore --quorum1 1 --quorum2 1 --plain',
  'paxos explore --break skip-phase-1 --max-states 100000 --max-mib 100',
  'paxos explore --model voting',
  'paxos play compat/inputs/refused.txt --site https://lockstep.example',
  'flp classify --protocol two-phase-commit-timeout --processes 3',
  'flp classify --protocol majority-rounds --processes 3 --tie zero --lead 2',
  'flp classify --protocol paxos --processes 2 --ballots 2',
  'flp classify --protocol wait-majority --processes 3 --run decision',
  'flp classify compat/inputs/mine.txt',
  ...['causal-tree', 'fugue', 'fugue-max', 'yata', 'rga'].flatMap((algorithm) => [
    `crdt merge --algorithm ${algorithm} compat/inputs/words.json`,
    `crdt replay --algorithm ${algorithm} compat/inputs/trace.json`,
  ]),
  'crdt replay --algorithm fugue --plain compat/inputs/trace.json',
  'nat connect --a full-cone --b port-restricted-cone',
  'nat connect --a symmetric --b restricted-cone --first b --lead 100',
  'nat connect --a symmetric --b symmetric --birthday --seed 4',
  'nat connect --a linux --b linux-random --cgn-a',
  'nat connect --a linux-random --b linux-random --portmap-a',
  'nat connect --a linux-random --b linux-random --cgn-a --portmap-a',
  'nat connect --a linux --b linux --cgn-shared --hairpin',
  'nat connect --a linux --b linux-random --a-cgn --b-portmap --relay none',
  'nat connect --a linux --a-mapping endpoint-independent --a-filtering address-dependent --a-ports random --a-early refused --a-timeout 60 --a-udp allowed --b none --b-port 4000 --b-strict',
  'nat connect --a linux --b linux --protocol tcp --low-ttl --neighbour --pause 100 --keepalive 20',
  'nat connect --a linux --b none --family ipv6 --a-container --b-forward',
  'nat fix --a symmetric --b port-restricted-cone',
  'nat matrix',
  'nat discover --kind linux',
  'nat discover --kind symmetric --test classic --ignores-change --seed 2',
  'nat presets',
  'nat stun decode 000100002112a442000000000000000000000001',
  'nat stun decode 0001 --password secret',
  'nat birthday --sockets 256 --probes 256 --trials 200 --seed 3',
  'isolation orders doctors --system postgresql-15 --level repeatable-read',
  'isolation orders compat/inputs/lost-update.json --system mariadb-10.11 --level repeatable-read --cures',
  'raft explore',
  'raft explore --servers 2 --terms 3 --log 2 --requests 2 --restarts --symmetry --tidy --without-news',
  'raft explore --terms 4 --requests 2 --tidy --symmetry --break commit-by-counting --until doomed',
  'raft replay src/topics/raft/compared/etcd/campaign.txt',
  // Bad input.
  'lsm replay no/such/folder',
  'lsm run',
  'lsm run --scenario nope',
  'lsm explore --break nope',
  'paxos explore --acceptors 0',
  'paxos explore --quorum1 9',
  'flp classify --protocol leader',
  'crdt merge compat/inputs/words.json',
  'crdt merge --algorithm fugue compat/inputs/trace.json',
  'nat connect --a cone --b none',
  'nat connect --a linux --b linux --lead -1',
  'nat stun read 00',
  'nat birthday --trials x',
  'isolation orders nope --system postgresql-15',
  'raft explore --servers 9',
  'nope',
  'lsm nope',
  'lsm replay',
  'lsm',
];

/** The arguments of a command line, with the names of files in this repository made absolute. */
export const splitArguments = (line: string): readonly string[] =>
  line
    .split(' ')
    .map((word) =>
      /^(public|compat|src)\//.test(word)
        ? fileURLToPath(new URL(`../${word}`, import.meta.url))
        : word,
    );
