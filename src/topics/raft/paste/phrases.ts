import { isAddress } from './columns.ts';
import { createIdleLine, type Fact, type ParsedLine } from './evidence.ts';

/* Sentences of etcdctl, each of which stands on one line. */

type Phrase = readonly [pattern: RegExp, parse: (...groups: readonly string[]) => ParsedLine];

const createFactLine = (meaning: string, fact: Fact): ParsedLine => ({ meaning, facts: [fact] });

const health = (endpoint: string, healthy: boolean, error = ''): ParsedLine =>
  createFactLine(`${endpoint} is called “${healthy ? 'healthy' : 'unhealthy'}”`, {
    kind: 'health',
    check: { endpoint, healthy, error },
  });

function parseV2Member(id: string, unstarted: string, fields: string): ParsedLine {
  const value = (name: string) => new RegExp(`\\b${name}=(\\S*)`).exec(fields)?.[1] ?? '';
  const urls = (name: string) => value(name).split(',').filter(isAddress);
  const leads = value('isLeader');
  const member = {
    ...{ id, name: value('name'), started: unstarted === '', learner: false },
    ...{ peers: urls('peerURLs'), clients: urls('clientURLs') },
    leads: leads === '' ? null : leads === 'true',
  };
  return createFactLine(`member ${member.name || id}`, { kind: 'listed', member });
}

function initialCluster(text: string): ParsedLine {
  const peers = text.split(',').map((part) => part.split('='));
  return createFactLine('the voters and learners that the new member is told of', {
    kind: 'initial-cluster',
    peers: Object.fromEntries(peers.map(([name, ...url]) => [name!, url.join('=')])),
  });
}

const PHRASES: readonly Phrase[] = [
  [
    /Failed to get the status of endpoint (\S+)(?: \((.*)\))?/,
    (endpoint = '', reason = '') =>
      createFactLine(`${endpoint} did not respond`, { kind: 'silent', endpoint, reason }),
  ],
  [/^(\S+) is healthy: successfully committed proposal/, (endpoint = '') => health(endpoint, true)],
  [
    /^(\S+) is unhealthy: (?:failed to (?:commit proposal|connect): )?(.*)/,
    (endpoint = '', error = '') => health(endpoint, false, error),
  ],
  [
    /^member ([\da-f]+) is healthy: got healthy result from (\S+)/,
    (_, endpoint = '') => health(endpoint, true),
  ],
  [
    /^member ([\da-f]+) is (?:unhealthy|unreachable): (.*)/,
    (id = '', error = '') => health(/https?:\/\/[^\],\s]+/.exec(error)?.[0] ?? id, false, error),
  ],
  [
    /^failed to check the health of member [\da-f]+ on (\S+): (.*)/,
    (endpoint = '', error = '') => health(endpoint, false, error),
  ],
  [
    /^([\da-f]{6,16})(\[unstarted\])?: ((?:name|peerURLs)=.*)/,
    (id = '', unstarted = '', fields = '') => parseV2Member(id, unstarted, fields),
  ],
  [
    /^cluster is (?:healthy|unhealthy|degraded|unavailable)/,
    () => createIdleLine('etcdctl’s summary'),
  ],
  [
    /^memberID:(\d{1,20}) alarm:(\w+)/,
    (id = '0', alarm = '') =>
      createFactLine(`the alarm ${alarm}`, { kind: 'alarm', id: BigInt(id).toString(16), alarm }),
  ],
  [
    /^Member +([\da-f]+) added to cluster/,
    (id = '') => createFactLine('a member was added', { kind: 'added', id }),
  ],
  [/^ETCD_INITIAL_CLUSTER="?([^"]*)"?/, (text = '') => initialCluster(text)],
  [
    /^ETCD_NAME="?([^"]*)"?/,
    (name = '') => createFactLine(`the new member’s name, ${name}`, { kind: 'initial-name', name }),
  ],
  [/^ETCD_INITIAL_\w+=/, () => createIdleLine('a setting for the new member')],
  [
    /^Finished defragmenting etcd/,
    () => createFactLine('a database was defragmented', { kind: 'defragmented' }),
  ],
  [/^compacted revision \d+/, () => createIdleLine('the history was compacted')],
];

/** Characters of a line that are parsed; address lists can be long. */
const MAX_PHRASE_LENGTH = 2_000;

/** Parses a one-line message of a known tool; `null` if none matches. */
export function parsePhrase(text: string): ParsedLine | null {
  const start = text.slice(0, MAX_PHRASE_LENGTH).trimStart();
  for (const [pattern, parse] of PHRASES) {
    const match = pattern.exec(start);
    if (match) return parse(...match.slice(1).map((group) => group ?? ''));
  }
  return null;
}
