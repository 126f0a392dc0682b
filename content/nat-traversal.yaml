terms:
  "Address translation and STUN": mapping, public address
  "Filtering: which inbound packets are accepted": stateful firewall, keepalive
  "Hole punching through two NATs": signalling, probes
  "Symmetric NATs": endpoint-independent mapping
  "Relays: TURN": allocation, relayed address, permission
  "ICE: testing every candidate pair": candidates, checks, WebRTC
  "In practice: fixing a failed connection": coturn, ICE restart
  "Going further": port forwarding, NAT types, static port, port guessing, CGNAT, UPnP, IPv6, DERP

decisions:
  - topic: NAT types
    system: RFC 3489 defined four types. RFC 4787 replaced them with separate behaviours, of which mapping and filtering matter most here.
    ours: Each behaviour is a separate setting, and the older types and Linux are presets. Results come from simulating packets and tables, never from the type’s name.
  - topic: Timers
    system: RFC 4787 requires a timeout of at least two minutes. Linux keeps an idle UDP flow for 30 seconds, or 120 once traffic has flowed both ways for a while.
    ours: 30 seconds, or 120 after the first reply; always 30 in the figure of two firewalls. Inbound packets refresh an entry only on Linux.
  - topic: Linux
    system: Preserves the source port if the resulting tuple is unused, reuses a port that the same socket already has, and otherwise picks a random port.
    ours: The same rules. We tested 49 pairs against the kernel, with real sockets in network namespaces and with each side sending first.
  - topic: Signalling
    system: Any channel that both hosts can reach, such as an application server or a relay.
    ours: A message that takes 80 ms and is never lost.
  - topic: TCP
    system: TCP has sequence numbers and windows, and a host answers an unexpected segment with a reset.
    ours: TCP packets differ from UDP packets only in how they are filtered. No host sends a reset.
  - topic: TURN
    system: A server requires credentials, so it answers the first Allocate request with error 401. Clients refresh their allocations and permissions, and usually send data over channels, which have a shorter header.
    ours: No credentials and no channels. In the TURN figure nothing is refreshed, so a permission ends after 5 minutes and an allocation after 10.
  - topic: Peer relays
    system: Hosts discover the relay and allocate a session through DERP, and each host authenticates in a handshake.
    ours: Both hosts already know the relay’s address, and one packet from each sets up the session.
  - topic: Latency
    system: Latency varies with the path and the load.
    ours: A fixed 2 ms in a local network and 40 ms across the internet, so that the two are easy to distinguish.

sources:
  - title: "RFC 4787: Network Address Translation (NAT) Behavioral Requirements for Unicast UDP"
    by: F. Audet, C. Jennings, 2007
    url: https://www.rfc-editor.org/rfc/rfc4787
    note: Defines mapping, filtering, timeouts and hairpinning, and the required behaviour for each.
  - title: "RFC 8489: Session Traversal Utilities for NAT (STUN)"
    by: M. Petit-Huguenin and others, 2020
    url: https://www.rfc-editor.org/rfc/rfc8489
    note: The message format and the retransmission rules. Our example messages come from RFC 5769.
  - title: "RFC 3489: the older STUN"
    by: J. Rosenberg and others, 2003
    url: https://www.rfc-editor.org/rfc/rfc3489
    note: The older test, and the names “cone” and “symmetric”.
  - title: Static port
    by: pfSense documentation
    url: https://github.com/pfsense/docs/blob/master/source/nat/static-port.rst
    note: Explains that pfSense rewrites the source port of outbound packets, and how to disable that.
  - title: STUN and NAT
    by: Coder documentation
    url: https://github.com/coder/coder/blob/main/docs/admin/networking/stun.md
    note: Lists networks that have hard NATs, including Amazon’s NAT gateway.
  - title: "RFC 5780: NAT Behavior Discovery Using STUN"
    by: D. MacDonald, B. Lowekamp, 2010
    url: https://www.rfc-editor.org/rfc/rfc5780
    note: The five NAT behaviour tests, and why their results can change over time.
  - title: "RFC 8445: Interactive Connectivity Establishment (ICE)"
    by: A. Keranen, C. Holmberg, J. Rosenberg, 2018
    url: https://www.rfc-editor.org/rfc/rfc8445
    note: Candidates, priorities, checks, roles.
  - title: "RFC 8656: Traversal Using Relays around NAT (TURN)"
    by: T. Reddy and others, 2020
    url: https://www.rfc-editor.org/rfc/rfc8656
    note: Relay allocations, and the permissions that decide which peers may send to them.
  - title: turnserver.conf
    by: the coturn project
    url: https://github.com/coturn/coturn/blob/master/examples/etc/turnserver.conf
    note: The settings of the TURN server that we compared the simulation with.
  - title: "RFC 6887: Port Control Protocol (PCP)"
    by: D. Wing and others, 2013
    url: https://www.rfc-editor.org/rfc/rfc6887
    note: How a host requests a port mapping. RFC 6886 describes its predecessor, NAT-PMP.
  - title: "RFC 6888: Common Requirements for Carrier-Grade NATs"
    by: S. Perreault and others, 2013
    url: https://www.rfc-editor.org/rfc/rfc6888
    note: Requirements for a provider’s NAT that many customers share.
  - title: "RFC 6146 and RFC 6877: NAT64 and 464XLAT"
    by: M. Bagnulo and others, 2011; M. Mawatari and others, 2013
    url: https://www.rfc-editor.org/rfc/rfc6877
    note: How IPv4 programs work on a phone that has only IPv6.
  - title: nf_nat_core.c
    by: the Linux kernel
    url: https://github.com/torvalds/linux/blob/master/net/netfilter/nf_nat_core.c
    note: How Linux chooses a port.
  - title: How NAT traversal works
    by: David Anderson, Tailscale, 2020
    url: https://tailscale.com/blog/how-nat-traversal-works
    note: A thorough introduction, and our source for port guessing and the SRX300’s session limit.
  - title: How Tailscale works
    by: Avery Pennarun, Tailscale, 2020
    url: https://tailscale.com/blog/how-tailscale-works
    note: Hub-and-spoke and mesh networks, key distribution and relays.
  - title: DERP servers
    by: Tailscale’s manual, January 2026
    url: https://tailscale.com/docs/reference/derp-servers
    note: Tailscale prefers a direct path, then a peer relay, then DERP.
  - title: "NAT traversal improvements, part 1"
    by: Tailscale
    url: https://tailscale.com/blog/nat-traversal-improvements-pt-1
    note: The share of Tailscale’s connections that are direct.
  - title: "Challenging Tribal Knowledge: Large Scale Measurement Campaign on Decentralized NAT Traversal"
    by: D. Trautwein, C. Ihle, M. Schubotz, B. Gipp, 2025
    url: https://arxiv.org/abs/2510.27500
    note: In 4.4 million attempts, about 70% of hole punches succeeded, over both TCP and QUIC.

formerIds:
  firewalls-why-does-the-answer-come-in: filtering-which-inbound-packets-are-accepted
  stun-whose-address-do-i-give: address-translation-and-stun
  symmetric-nats-the-same-answer-another-fate: symmetric-nats
  which-nat-do-you-have: nat-types-which-pairs-connect
  nat-types-who-reaches-whom: nat-types-which-pairs-connect
  it-does-not-connect-what-would-fix-it: in-practice-fixing-a-failed-connection
  carrier-grade-nat-more-than-one: carrier-grade-nat-and-port-mapping
  guessing-ports-a-birthday: port-guessing
  relays-turn-derp-and-peer-relays: relays-turn
  relays-turn-and-derp: relays-turn
  ice-try-everything-at-once: ice-testing-every-candidate-pair
  if-you-build-it: in-practice-fixing-a-failed-connection
  what-is-built-on-it: in-practice-fixing-a-failed-connection
  why-does-the-answer-come-in: filtering-which-inbound-packets-are-accepted
  whose-address-do-i-give: address-translation-and-stun
  the-same-answer-another-fate: symmetric-nats
  who-reaches-whom: nat-types-which-pairs-connect
  what-linux-does: nat-types-which-pairs-connect
  a-birthday: port-guessing
  more-than-one-nat: carrier-grade-nat-and-port-mapping
  try-everything-at-once: ice-testing-every-candidate-pair
  walls: punch
  bytes: address-translation-and-stun
  real: punch
  ask: nat-types-which-pairs-connect
  guess: port-guessing
  term-quic: in-practice-fixing-a-failed-connection
  term-wireguard: derp-and-peer-relays
  term-disco: derp-and-peer-relays
lecture:
  sections:
    Introduction:
      opening:
        - A video call works on Wi-Fi, but fails on mobile data, although both phones can reach any server.
        - Each phone shares a public address through a NAT, a router that performs network address translation.
        - A NAT accepts replies to packets that it saw leave, and drops everything else.
        - So each phone has to send before it can receive. How can a call ever start?
      slides:
        call/dropped: Each wall is a NAT. B’s carrier drops A’s packet, because it is not a reply to anything that B has sent.
    Address translation and STUN:
      opening:
        - Host B needs an address at which it can reach host A.
        - A knows only its private address, which countless other networks use too.
        - In the pictures, a card shows a packet’s source and destination.
      slides:
        stun/mapped: A’s first outbound packet makes the NAT tie A’s socket to a public port. This mapping is the hole in the wall.
        stun/rewritten: The NAT rewrites the packet’s source to its own public address and the mapped port.
        stun/restored: The NAT rewrites the reply’s destination back, so A never sees its own public address in a header.
        stun/learned: A STUN server tells A which source address it saw. That does not make A’s NAT accept packets from B.
    "Filtering: which inbound packets are accepted":
      opening:
        - A stateful firewall adds an entry for the destination of each outbound packet. The pictures draw an entry as a pipe.
        - It drops every inbound packet that matches no entry.
        - With a firewall on each side, the first packet is certain to be dropped. Let A send it anyway.
      slides:
        two-doors/dies: B’s firewall drops A’s packet. But on its way out, that packet created an entry for B in A’s firewall.
        two-doors/enters: A’s firewall never checked that A’s packet arrived, so it accepts B’s packet as a reply.
        two-doors/shut: Each firewall accepts only the peer that its own host chose, and only until the entry expires.
    Hole punching through two NATs:
      opening:
        - Hole punching means that both hosts send first, to the public addresses that STUN reported.
        - The small test packets that they send are called probes.
        - "Both NATs here are port-restricted: an entry accepts one source address and port."
      slides:
        two-cones/signalled: The hosts exchange their public addresses through a server that both can reach. This is signalling.
        two-cones/a-sends: A sends a probe from the socket that it used for STUN, because B knows only that socket’s public port.
        two-cones/dies: B’s NAT drops A’s probe, because B has not sent to A. But A’s NAT now has an entry for B.
        two-cones/b-entry: B sends its own probe without waiting for A’s, which adds an entry for A to B’s NAT.
        two-cones/enters: The first probe was dropped, but it created the entry that accepts the second. Data now flows directly.
        try-again/enters: Programs repeat their probes to keep an entry alive. If A retries every 20 seconds, B’s late probe is accepted.
    Symmetric NATs:
      opening:
        - Hole punching assumes that a probe leaves from the public port that STUN reported.
        - A cone NAT, like most home routers, keeps one public port for all destinations.
        - A symmetric NAT, like those of many mobile carriers, picks a new port for each destination.
      slides:
        hard-and-easy/a-sends: A’s NAT is symmetric. Both hosts probe the addresses that STUN reported. What happens to A’s next probe?
        hard-and-easy/new-port: "Back to A’s first probe: B was a new destination, so the symmetric NAT picked a new port, which neither host knows."
        hard-and-easy/dies-too: B’s probe goes to the port that accepts only the STUN server. The two entries name different ports, so retries cannot help.
        looser-filter/enters: If B’s NAT checks only the source address (a restricted cone), it accepts A’s probe from the new port.
        looser-filter/answers-there: B reads A’s new port from the probe’s header and replies to it, so one symmetric NAT is not always fatal.
    "Relays: TURN":
      opening:
        - Hole punching fails between a symmetric NAT and a NAT that checks the source port.
        - Both hosts can still reach a public server, which can relay their packets.
        - In the relay protocol TURN, the server lends one of its own ports to a client.
      slides:
        turn/request: A asks the TURN server for a port. A will send only to this server, so a symmetric NAT does no harm.
        turn/allocated: The server reserves one of its public ports for A. This is A’s relayed address.
        turn/signalled: A sends its relayed address to B by signalling. B does not have to speak TURN.
        turn-no-permission/dropped: If B sends too early, the server drops the packet, because a relay must not be a way around A’s firewall.
        turn/permitted: So A first creates a permission for B’s public IP address. A permission ignores the port.
        turn/accepted: The server forwards B’s packet, and A’s NAT accepts it as a reply from the server.
        turn/connected: A relay works through any NAT, because each host receives packets only from an address that it has sent to.
    "ICE: testing every candidate pair":
      opening:
        - A relay costs a detour and bandwidth, but a host cannot predict whether it needs one. ICE therefore tries every path.
        - "Each host lists its candidates: its own address (host), its STUN result (srflx) and its relayed address (relay)."
        - The hosts probe each pair of candidates, local addresses first and relays last. ICE calls these probes checks.
      slides:
        ice/private: The check between the two private addresses gets no reply, because the hosts are on different networks.
        ice/first-success: The pair with B’s STUN result works. Both hosts send checks, so the checks themselves punch the holes.
        ice/end: Several pairs work, so A selects the one with the highest priority, and tells B.
        ice-symmetric/wrong-port: If A’s NAT is symmetric, B’s NAT drops the direct check, which comes from a port that STUN never saw.
        ice-symmetric/end: With no direct pair left, ICE selects the relay, provided that the application has given it a TURN server.
    "In practice: fixing a failed connection":
      opening:
        - Why did the call work on Wi-Fi, but not on mobile data?
        - Host A is at home, and host B is the phone behind its carrier’s NAT.
      slides:
        home-and-phone/dies-too: The carrier’s NAT is symmetric, and the home router checks the source port, so both hosts’ probes are dropped.
        home-and-phone/end: With a relay the call connects. The fix for every type of NAT is to run a TURN server.
        home-and-phone-mapped/enters: A port mapping on the home router (UPnP or port forwarding) accepts any source, which gives a direct path.
        home-and-phone/end/2: false
      conclusion:
        title: What a program has to do
        points:
          - Give ICE a TURN server, also over TLS on port 443 for networks that block UDP.
          - Do not let that server relay into your private network.
          - Send a keepalive from both hosts every 15 seconds, because idle entries expire.
          - Restart ICE when a phone changes networks, because the selected addresses are no longer valid.
  summary:
    - STUN tells each host its public address, and signalling exchanges the addresses.
    - The first probe is dropped, but it creates the entry that accepts the second.
    - A symmetric NAT changes the port, so the hosts usually need a relay or a port mapping.
    - ICE tests all of these paths, and selects the best one that works.
