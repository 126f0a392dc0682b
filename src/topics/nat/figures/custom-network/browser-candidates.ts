/** Gathers the browser's ICE candidates, and infers the NAT's mapping from two STUN servers. */

/**
 * Milliseconds that servers have to answer, by themselves and together. A browser asks again after
 * a quarter of a second when a packet is lost, and Chromium waits 40 s before it gives up.
 */
const GATHER_TIMEOUT_MS = { alone: 3_000, together: 5_000 } as const;

/** Fields of `RTCIceCandidate` that distinguish sockets. */
export type Candidate = Pick<
  RTCIceCandidate,
  'address' | 'port' | 'type' | 'protocol' | 'foundation'
>;

/** The candidates that a connection finds until all servers have answered, or time is up. */
async function gather(urls: readonly string[], ms: number): Promise<readonly RTCIceCandidate[]> {
  const peer = new RTCPeerConnection({ iceServers: urls.map((url) => ({ urls: url })) });
  const candidates: RTCIceCandidate[] = [];
  const completion = new Promise<void>((resolve) => {
    peer.onicecandidate = ({ candidate }) => {
      if (candidate?.candidate) candidates.push(candidate);
    };
    peer.onicegatheringstatechange = () => {
      if (peer.iceGatheringState === 'complete') resolve();
    };
    setTimeout(resolve, ms);
  });
  try {
    // One data channel has one socket for each network interface.
    peer.createDataChannel('');
    await peer.setLocalDescription();
    await completion;
    return candidates;
  } finally {
    peer.close();
  }
}

const isReflexive = ({ type, protocol, address }: Candidate): boolean =>
  type === 'srflx' && protocol === 'udp' && !address?.includes(':');

const hostOf = (url: string): string => url.replace(/^stuns?:/, '').replace(/:\d+(?:\?.*)?$/, '');

/**
 * Infers the mapping behavior from the candidates of one connection to all servers, and of one per
 * server; `null` if inconclusive. Browsers hide the local port, and list a reflexive address once
 * however many servers report it.
 */
export function inferMapping(
  urls: readonly string[],
  all: readonly Candidate[],
  perServer: readonly (readonly Candidate[])[],
): 'endpoint independent' | 'address dependent' | null {
  const isAnswered = perServer.every((candidates) => candidates.some(isReflexive));
  if (new Set(urls.map(hostOf)).size < 2 || !isAnswered) return null;
  const seen = all.filter(isReflexive);
  const places = new Set(seen.map(({ address, port }) => `${address}:${port}`));
  if (places.size === 1) return 'endpoint independent';
  const sockets = all.filter(({ type, protocol }) => type === 'host' && protocol === 'udp');
  // Chromium’s foundation is of the socket’s address alone, other browsers’ of the server as well.
  const isOneSocket =
    sockets.length === 1 || new Set(seen.map((each) => each.foundation)).size === 1;
  return places.size > 1 && isOneSocket ? 'address dependent' : null;
}

/**
 * Returns the browser's candidates as lines, plus a line with the mapping if it can be inferred.
 */
export async function gatherBrowserCandidates(urls: readonly string[]): Promise<readonly string[]> {
  const [all, ...perServer] = await Promise.all([
    gather(urls, GATHER_TIMEOUT_MS.together),
    ...urls.map((url) => gather([url], GATHER_TIMEOUT_MS.alone)),
  ]);
  const mapping = inferMapping(urls, all!, perServer);
  const lines = all!.map(({ candidate }) => candidate);
  return mapping ? [...lines, `NAT mapping: ${mapping}`] : lines;
}
