/** Records Linux's choice of next hops, without sending a packet. Run it under `unshare --net`. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { release } from 'node:os';
import { writeRecording } from '#core/testing/recorder.ts';

const FLOWS = 10_000;
const HOPS = [1, 2, 3, 4, 5];
const ip = (commands: readonly string[]) =>
  execFileSync('ip', ['-batch', '-'], {
    input: commands.join('\n'),
    encoding: 'utf8',
    maxBuffer: 1e8,
  });

function listHops(): readonly string[] {
  const queries = Array.from(
    { length: FLOWS },
    (_, i) => `route get 203.0.113.1 ipproto tcp sport ${10_000 + i} dport 443`,
  );
  return [...ip(queries).matchAll(/via 192\.0\.2\.(\d)/g)].map(([, hop]) => hop!);
}

if (ip(['route show']) !== '') throw new Error('Run this in an empty network namespace.');
writeFileSync('/proc/sys/net/ipv4/fib_multipath_hash_policy', '1');
ip([
  'link add near type veth peer name far',
  'link set near up',
  'link set far up',
  'address add 192.0.2.100/24 dev near',
]);

const runs = [];
for (const [algorithm, type] of [
  ['threshold', ''],
  ['resilient', 'type resilient buckets 20'],
])
  for (const removed of HOPS) {
    ip([
      ...HOPS.map((hop) => `nexthop add id ${hop} via 192.0.2.${hop} dev near`),
      `nexthop add id 10 group ${HOPS.join('/')} ${type}`,
      'route add 203.0.113.1 nhid 10',
    ]);
    const before = listHops();
    ip([`nexthop delete id ${removed}`]);
    const moved = listHops().filter((hop, i) => hop !== before[i]).length;
    runs.push({ algorithm, removed, flows: before.length, moved });
    ip(['nexthop flush']);
  }
const version = `Linux ${release().split('-')[0]}`;
writeRecording(new URL('../recordings/linux.json', import.meta.url), version, runs);
