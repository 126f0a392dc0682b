/*
 * Wording of the tools' ordinary output, which the all-clear rule would otherwise take for a
 * reader's remarks. Anything after these words still counts.
 */

const OVERLAYS = [
  /\b(?:linux|windows|macOS|iOS|android|tvOS|(?:free|open|net)bsd) (?:active|idle|offline)/,
  /(?:tailscale|netbird) (?:ping \S+|status|netcheck)|pong from|offers exit node|last seen|tx \d+ rx|To see the full list.*/,
  /Last Wire[Gg]uard handshake|Last connection update|ICE candidate endpoints|Relay server address/,
  /\d+ (?:second|minute)s? ago/,
  /but OS has support|no addr found|this JSON format is not yet considered a stable interface/,
  /(?<=[a-z\d]: +(?:[\d.]+[mµμ]?s)? *)\([\p{L} ,.]+\)/u,
];

const TURN = [
  /error (?:401|438)\b:? ?\(?(?:Stale Nonce)?/,
  /incoming packet \w+ processed|Local relay addr|Received relay addr|allocate response received/,
  /tcp or tls connected to|Global turn allocation count \w+|New UDP endpoint|connection closed by/,
  /socket closed remotely|SSL shutdown received|socket to be closed/,
];

const STUN = [
  /typ \w+(?: tcptype \w+| raddr| generation)?/,
  /(?:Endpoint|Address(?: and Port)?|Port) (?:In)?dependent(?: (?:Mapping|Filter(?:ing)?))?/,
  /Behavior Discovery|Connecting to STUN server|Nat (?:mapping|filtering) behaviou?r/,
  /STUN client version|Return value is|bytes of data|^(?:s=|a=group:|a=msid-semantic:).*/,
];

const ROUTERS = [
  /miniupnpc library test client|for more information|List of UPNP devices found on the network/,
  /Found valid IGD|Local LAN ip address|is redirected to internal|Go to http|i protocol exPort.*/,
  /Public IP address|Mapped public port|to local port|(?:WAN|Obtain) IP Address|NAT Type(?: is)?/,
];

export const OWN_PHRASES = new RegExp(
  [...OVERLAYS, ...TURN, ...STUN, ...ROUTERS].map(({ source }) => source).join('|'),
  'giu',
);
