import type { ErrorSignature } from '#paste/reading.ts';

const TURN_ERRORS = 'RFC 8656, section 19';
const UPNPC = 'MiniUPnP, miniupnpc/src/upnpc.c';
const UPNP_ERRORS = 'MiniUPnP, miniupnpc/src/upnperrors.c';

/** Private, loopback, link-local and carrier-grade NAT addresses. */
const PRIVATE_IP = String.raw`(?:(?:10|127)\.\d+|192\.168|169\.254|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])|172\.(?:1[6-9]|2\d|3[01]))\.\d+\.\d+`;
/** A relay candidate with such an address, in SDP or in the table of the “Trickle ICE” page. */
const PRIVATE_RELAY = new RegExp(
  String.raw`\b${PRIVATE_IP} \d+ typ relay|\brelay\s+\S+\s+(?:udp|tcp)\s+${PRIVATE_IP}`,
  'i',
);
/** A browser reports errors per interface and URL, so they may coexist with a working relay. */
const RELAY_CANDIDATE = /\btyp relay\b|\brelay\s+\S+\s+(?:udp|tcp)\s/i;

const WEBRTC_GUIDE = 'See <https://webrtc.org/getting-started/turn-server>.';
const COTURN_GUIDE = 'See <https://github.com/coturn/coturn/blob/master/README.turnserver>.';
const MINIUPNP_GUIDE =
  'See <https://github.com/miniupnp/miniupnp/blob/master/miniupnpd/miniupnpd.conf>.';
const UPNP_GUIDE = 'See <https://upnp.org/specs/gw/UPnP-gw-WANIPConnection-v2-Service.pdf>.';

/** Errors of browsers’ ICE agents, coturn, Tailscale and UPnP. `turn.ts` reads TURN’s codes. */
export const SIGNATURES: readonly ErrorSignature[] = [
  {
    id: 'private-relay',
    pattern: PRIVATE_RELAY,
    verdict: 'The TURN relay address is private.',
    cause:
      'The TURN server advertises an address that peers on the internet cannot reach. This is typical of a cloud VM or container behind NAT.',
    remedy: `If peers outside that network must connect, coturn needs external-ip=PUBLIC/PRIVATE and open relay ports (min-port to max-port). Clients can then reach every UDP and TCP service on that private address, even if you deny it; no-tcp-relay prevents only TCP. A restart ends every allocation. ${COTURN_GUIDE}`,
    source: 'coturn, examples/etc/turnserver.conf',
    section: 'relays-turn',
  },
  {
    id: 'tls-port',
    pattern: /\b(?:stun|turn):[\w.-]+:5349(?:\?transport=udp)? returned an error with code=701/,
    verdict: 'Plain UDP went to the TLS port.',
    cause:
      '5349 is the conventional port for STUN and TURN over TLS, and the server did not respond to UDP there.',
    remedy: `Use port 3478 with stun: and turn:, or turns:HOST:5349?transport=tcp. ${WEBRTC_GUIDE}`,
    source: 'RFC 8656, section 5',
    isMinor: RELAY_CANDIDATE,
  },
  {
    id: 'host-lookup',
    pattern: /(?:STUN|TURN) host lookup received error/,
    verdict: 'The ICE server’s name was not resolved.',
    cause:
      'The browser reports this per network interface, so it is harmless if only IPv6 failed and the expected candidates appear.',
    remedy: `If the srflx or relay candidate is missing, check the host name in “iceServers” and its DNS records. ${WEBRTC_GUIDE}`,
    source: 'libwebrtc, p2p/base/stun_port.cc and turn_port.cc',
    isMinor: true,
  },
  {
    id: 'turn-credentials',
    pattern: /\bturns?:\S+ returned an error with code=401/,
    verdict: 'TURN authentication failed.',
    cause: 'The TURN server rejected the username or the credential.',
    remedy: `Check both in “iceServers”. With coturn’s use-auth-secret, also check the shared secret and the expiry time in the username. ${COTURN_GUIDE}`,
    source: 'RFC 8489, section 9.2',
    section: 'relays-turn',
  },
  {
    id: 'turn-unknown-user',
    pattern: /Cannot find credentials of user/,
    verdict: 'The TURN server rejected the user.',
    cause: 'coturn has no such user in this realm, or a time-limited username has expired.',
    remedy: `Check whether the server uses lt-cred-mech or use-auth-secret, and generate the credentials to match. Check the realm and the server’s clock. ${COTURN_GUIDE}`,
    source: 'coturn, src/server/ns_turn_server.c',
    section: 'relays-turn',
  },
  {
    id: 'turn-quota',
    pattern: /Allocation Quota Reached|returned an error with code=486/,
    verdict: 'The TURN allocation quota is reached.',
    cause: 'The server limits the number of allocations, per user or in total.',
    remedy: `Close peer connections that your program no longer uses. In coturn, user-quota and total-quota set the limits, and a restart to change them ends every allocation. ${COTURN_GUIDE}`,
    source: TURN_ERRORS,
    section: 'relays-turn',
  },
  {
    id: 'turn-ports',
    pattern: /create_relay_ioa_sockets: no available ports|returned an error with code=508/,
    verdict: 'The TURN server has no relay port.',
    cause: 'All ports in its relay range are in use, or it cannot bind to its relay address.',
    remedy: `Compare the number of allocations with coturn’s min-port to max-port, and check that relay-ip is an address of a local interface. A wider range must be open in the firewall too, and a restart ends every allocation. ${COTURN_GUIDE}`,
    source: TURN_ERRORS,
    section: 'relays-turn',
  },
  {
    id: 'turn-family',
    pattern: /Peer Address Family Mismatch|Address Family not Supported(?! by protocol)/,
    verdict: 'TURN address families do not match.',
    cause: 'The client asked for an IPv4 or IPv6 path that this relay does not have.',
    remedy: `If no other candidate pair works, give the TURN server a relay address in both families. ${COTURN_GUIDE}`,
    source: TURN_ERRORS,
    isMinor: true,
  },
  {
    id: 'turn-unreachable',
    pattern: /TURN allocate request timed out|\bturns?:\S+ returned an error with code=701/,
    verdict: 'The TURN allocation failed.',
    cause:
      'The browser could not reach the TURN server from at least one network interface. Without a relay candidate, peers that have no direct path cannot connect.',
    remedy: `Check that the TURN server runs, and that its port (3478 by default) is open for UDP and TCP. Add a turns: URL on port 443 for networks that block UDP. ${WEBRTC_GUIDE}`,
    source: 'libwebrtc, p2p/base/turn_port.cc',
    section: 'relays-turn',
    isMinor: RELAY_CANDIDATE,
  },
  {
    id: 'turn-rejected',
    pattern: /\bturns?:\S+ returned an error with code=\d{3}/,
    verdict: 'The TURN server rejected the allocation.',
    cause: 'The server is reachable, but responded with an error.',
    remedy: `Look up the session in the TURN server’s log, which gives the reason. ${WEBRTC_GUIDE}`,
    source: TURN_ERRORS,
    section: 'relays-turn',
    isMinor: RELAY_CANDIDATE,
  },
  {
    id: 'turn-no-relay',
    pattern: /ICE failed, your TURN server appears to be broken/,
    isMinor: RELAY_CANDIDATE,
    verdict: 'ICE failed without a relay candidate.',
    cause:
      'No direct path worked, and the configured TURN server supplied no relay. It is unreachable or rejected the request, or the browser could not gather candidates.',
    remedy: `Check the TURN server’s URL, port and credentials, and look for its response in about:webrtc. ${WEBRTC_GUIDE}`,
    source: 'Firefox, dom/media/PeerConnection.sys.mjs',
    section: 'relays-turn',
  },
  {
    id: 'turn-listener',
    pattern:
      /Cannot configure any meaningful IP listener|Cannot bind (?:DTLS\/UDP|TLS\/TCP) listener socket/,
    verdict: 'coturn cannot open its listening port.',
    cause: 'A different process uses the port, or listening-ip is not an address of this host.',
    remedy: `Check the port with ss -lntup. Behind NAT, listening-ip takes the private address. ${COTURN_GUIDE}`,
    source: 'coturn, src/apps/relay',
  },
  {
    id: 'turn-tls',
    pattern: /cannot start TLS and DTLS listeners/,
    verdict: 'coturn runs without TLS.',
    cause:
      'Its certificate or private key is missing or unreadable, so turns: URLs fail. Plain turn: URLs are not affected.',
    remedy: `If you need turns:, set cert and pkey to files that coturn’s user can read. ${COTURN_GUIDE}`,
    source: 'coturn, src/apps/relay/mainrelay.c',
    isMinor: true,
  },
  {
    id: 'derp-home',
    pattern:
      /not connected to home DERP region(?: \d+)?|Tailscale could not connect to (?:the|any) (?:.{1,80}? )?relay server/,
    verdict: 'Tailscale has no home relay connection.',
    cause:
      'Peers first reach this host through its home relay (DERP server), so new connections can fail, including direct ones. The warning also appears briefly after a start or a change of relay.',
    remedy:
      'If it persists, run “sudo tailscale debug derp CODE” with the relay’s short code from “tailscale netcheck”, and check outbound HTTPS from this host. For your own relay, check its name, port and certificate. Tailscale advises against running it behind an HTTP proxy. See <https://tailscale.com/docs/reference/derp-servers>.',
    source: 'Tailscale, package health',
    section: 'relays-turn',
  },
  {
    id: 'igd-not-connected',
    pattern: /Found a \(not connected\?\) IGD|Found an IGD with a reserved IP address/,
    verdict: 'The UPnP gateway is not connected.',
    cause:
      'A gateway responded, but upnpc does not regard it as connected to the internet. Its WAN link is down, or its WAN address is private or inside a carrier-grade NAT.',
    remedy: `Check the WAN address on the router’s status page. With a private one, the router may refuse mappings even with upnpc -i, and a mapping is reachable only if the upstream NAT forwards the port too. ${MINIUPNP_GUIDE}`,
    source: UPNPC,
    section: 'carrier-grade-nat-and-port-mapping',
    isMinor: /^ExternalIPAddress = \d/,
  },
  {
    id: 'not-an-igd',
    pattern: /UPnP device found\. Is it an IGD \?|No valid UPNP Internet Gateway Device found/,
    verdict: 'No usable UPnP gateway was found.',
    cause: 'A UPnP device responded, but not as a connected internet gateway.',
    remedy: `Check that UPnP is enabled on the router, and that this host is in the router’s own subnet. ${MINIUPNP_GUIDE}`,
    source: UPNPC,
    section: 'carrier-grade-nat-and-port-mapping',
    isMinor: true,
  },
  {
    id: 'upnp-not-authorized',
    pattern: /(?:code|UPnPError) 606\b/,
    verdict: 'The router forbids this port mapping.',
    cause:
      'Its UPnP rules exclude this host or port. Many routers reject ports below 1024, and mappings for a different host.',
    remedy: `Request the mapping from the host that will use it, with both ports above 1023, or check the rules in the router’s UPnP settings. ${MINIUPNP_GUIDE}`,
    source: UPNP_ERRORS,
    section: 'carrier-grade-nat-and-port-mapping',
    isGeneric: true,
  },
  {
    id: 'upnp-same-port',
    pattern: /SamePortValuesRequired/,
    verdict: 'The router requires equal ports.',
    cause: 'It cannot map an external port to a different internal port (error 724).',
    remedy: `Request the same number for both ports. ${UPNP_GUIDE}`,
    source: UPNP_ERRORS,
    section: 'carrier-grade-nat-and-port-mapping',
  },
  {
    id: 'upnp-permanent',
    pattern: /OnlyPermanentLeasesSupported/,
    verdict: 'The router supports only permanent mappings.',
    cause: 'It rejects a mapping with an expiry time (error 725).',
    remedy: `Request a lease duration of 0. The port then stays open until your program deletes the mapping, even after a crash. ${UPNP_GUIDE}`,
    source: UPNP_ERRORS,
    section: 'carrier-grade-nat-and-port-mapping',
  },
  {
    id: 'upnp-full',
    pattern: /NoPortMapsAvailable/,
    verdict: 'The router has no free port mappings.',
    cause: 'Its table of mappings is full (error 728).',
    remedy: `List the mappings with upnpc -l to see which hosts hold them, and make those programs request fewer or shorter leases. ${UPNP_GUIDE}`,
    source: UPNP_ERRORS,
    section: 'carrier-grade-nat-and-port-mapping',
  },
  {
    id: 'upnp-conflict',
    pattern: /ConflictWithOtherMechanisms/,
    verdict: 'A different rule uses this port.',
    cause:
      'The mapping conflicts with one that was not made through UPnP, such as a manual port forward (error 729).',
    remedy: `Choose a different external port, or use the existing rule. ${UPNP_GUIDE}`,
    source: UPNP_ERRORS,
    section: 'carrier-grade-nat-and-port-mapping',
  },
];
