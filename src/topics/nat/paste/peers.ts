import { capitalize } from '#core/format.ts';
import type { Located, PeerPath } from './observation.ts';
import { type AnswerPart, EMPTY_PART, formatList } from './part.ts';

/** Analysis of peer paths from `tailscale status`, `tailscale ping` and `netbird status`. */

const NETCHECK_HINT =
  'Which of the two routers is the cause: “tailscale netcheck” on both machines tells (it needs no account).';

/** RFC 8445 §4, for readers. */
const CANDIDATES: Readonly<Record<string, string>> = {
  host: 'its own address',
  srflx: 'its router’s address',
  prflx: 'an address that only the other one saw',
  relay: 'one on a relay',
};

const listLineNumbers = (
  paths: readonly Located<PeerPath>[],
  path: PeerPath['path'],
): readonly number[] => paths.filter((each) => each.path === path).map(({ line }) => line);

const listPeerNames = (paths: readonly PeerPath[], path: PeerPath['path']): readonly string[] => [
  ...new Set(paths.filter((each) => each.path === path).map(({ name }) => name)),
];

/** The first answers to a ping come over the relay while a direct path is looked for. */
function analyzePing(paths: readonly Located<PeerPath>[]): AnswerPart {
  const last = paths.at(-1)!;
  if (last.path === 'offline') {
    return {
      ...{ ...EMPTY_PART, verdict: 'The other machine is silent.', causes: [last.line] },
      summary: `${last.name} did not answer.`,
      facts: { direct: false },
      missing: [`Whether ${last.name} is on: “tailscale status” lists it as offline if not.`],
    };
  }
  const isFirst = paths.some(({ path }) => path === 'relayed');
  return last.path === 'direct'
    ? {
        ...{ ...EMPTY_PART, verdict: 'The two are connected directly.' },
        summary: isFirst
          ? `Healthy: the first answers came over a relay while a direct way was looked for, and now ${last.name} answers directly.`
          : `Healthy: ${last.name} answers directly.`,
        facts: { direct: true, endpoint: last.endpoint },
      }
    : {
        ...{ ...EMPTY_PART, verdict: 'No direct way was found yet.', causes: [last.line] },
        summary: `${last.name} answered over a relay only; no direct way was found while it was asked${paths.length < 3 ? ', which can take some more tries' : ''}.`,
        facts: { direct: false },
        missing: [NETCHECK_HINT],
      };
}

const are = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');

function analyzeStatus(paths: readonly Located<PeerPath>[]): AnswerPart {
  const direct = listPeerNames(paths, 'direct');
  const relayed = listPeerNames(paths, 'relayed');
  const offline = listPeerNames(paths, 'offline');
  const facts = { direct, relayed, offline };
  if (relayed.length > 0) {
    const others = formatList(relayed);
    const summary =
      direct.length > 0
        ? `${formatList(direct)} ${are(direct)} reached directly, and ${others} over a relay: the trouble is probably in the network of ${others}, not in this machine’s own.`
        : `${others} ${are(relayed)} reached over a relay, and nobody directly; the cause can be on either side.`;
    const verdict =
      direct.length > 0 ? 'Some machines need a relay.' : 'There is no direct connection.';
    const causes = listLineNumbers(paths, 'relayed');
    return { ...EMPTY_PART, verdict, summary, causes, facts, missing: [NETCHECK_HINT] };
  }
  if (direct.length > 0) {
    return {
      ...{ ...EMPTY_PART, verdict: 'Direct connections work.' },
      summary: `Healthy: ${formatList(direct)} ${are(direct)} reached directly.`,
      facts,
    };
  }
  const isOffline = offline.length > 0;
  const statement = {
    verdict: isOffline
      ? `${offline.length === 1 ? 'A machine is' : 'Some machines are'} switched off or away.`
      : null,
    summary: isOffline ? `${formatList(offline)} ${are(offline)} offline.` : null,
    causes: listLineNumbers(paths, 'offline'),
  };
  const idle = listPeerNames(paths, 'idle');
  const missing =
    idle.length > 0
      ? [
          `How ${formatList(idle.slice(0, 3))} would be reached: a way is looked for only when there is traffic. “tailscale ping NAME” does so.`,
        ]
      : [];
  return { ...EMPTY_PART, ...statement, facts, missing };
}

function describeNetbirdPeer({ name, path, local, remote }: PeerPath): string {
  const subject = name === 'the other machine' ? 'the two' : `this machine and ${name}`;
  if (path === 'offline') return `${name} is not connected.`;
  if (path === 'idle') return `There is no connection to ${name} now.`;
  if (path === 'direct') {
    const both =
      local === 'srflx' && remote === 'srflx' ? ': both routers were opened from inside' : '';
    return `Healthy: ${subject} talk directly${both}.`;
  }
  const own = local
    ? `: the chosen address of this side is ${CANDIDATES[local] ?? local}, that of the other ${CANDIDATES[remote ?? ''] ?? remote}`
    : '';
  return `${capitalize(subject)} talk over a relay${own}.`;
}

function analyzeNetbird(paths: readonly Located<PeerPath>[]): AnswerPart {
  const relayed = paths.some(({ path }) => path === 'relayed');
  const missing = relayed
    ? [
        'Why the direct ways failed, which can be the router of either side: “tailscale netcheck” or “stunclient --mode behavior SERVER” on both machines tells its kind.',
      ]
    : [];
  const [first] = paths;
  if (paths.length > 1) return { ...analyzeStatus(paths), missing };
  const { path, local, remote, line } = first!;
  const verdict = {
    direct: 'The two are connected directly.',
    relayed: 'The direct ways failed.',
    offline: 'The other machine is away.',
    idle: 'The two are not connected.',
  }[path];
  return {
    ...{ ...EMPTY_PART, verdict, causes: path === 'direct' ? [] : [line] },
    summary: describeNetbirdPeer(first!),
    facts: { direct: path === 'direct', ...(local && { local }), ...(remote && { remote }) },
    missing,
  };
}

const ANALYZERS = { ping: analyzePing, status: analyzeStatus, netbird: analyzeNetbird } as const;

export function analyzePeerPaths(peers: readonly Located<PeerPath>[]): readonly AnswerPart[] {
  return (['status', 'ping', 'netbird'] as const).flatMap((from) => {
    const own = peers.filter((peer) => peer.from === from);
    if (own.length === 0) return [];
    if (from !== 'ping') return [ANALYZERS[from](own)];
    const names = [...new Set(own.map(({ name }) => name))];
    return names.map((name) => analyzePing(own.filter((peer) => peer.name === name)));
  });
}
