terms:
  "Queue, utilization and goodput": throughput, timeout, Little’s law
  "Retry amplification": retry storm, wasted work
  "Metastable failure": trigger, congestive collapse
  "The tipping point": recovery threshold
  "Recovery: why normal load is not enough": hysteresis, traffic spike, restart
  "Client mitigations: backoff, budgets and breakers": jitter, retry budget, circuit breaker
  "Server mitigations: load shedding and LIFO": bounded queue, deadline propagation, CoDel, adaptive LIFO
  "In practice: retry and queue settings": Envoy, Istio, gRPC, AWS SDK, HAProxy

decisions:
  - topic: Clients
    system: Some clients wait for one response before they send the next request, and users leave when a site is down.
    ours: New requests arrive at their own rate, whatever the server does. Clients retry every timeout and every rejection until they have no attempts left.
  - topic: Service time
    system: Busy workers slow each other down through locks, caches and garbage collection.
    ours: A request takes the same time at any load. A real server may therefore reach its tipping point sooner.
  - topic: The network
    system: Messages take time, connections have to be opened, and rejecting a request costs some work.
    ours: All of these are free, and an immediate retry can take the worker that has just rejected it. Load shedding therefore looks better than it is. Only the CoDel figure delays each retry, by 1 ms.
  - topic: Capacity
    system: An autoscaler may add servers, usually minutes later.
    ours: The number of workers changes only when you change it.
  - topic: Randomness
    system: Arrival times and service times vary.
    ours: Most figures use evenly spaced requests and a fixed service time. The comparison of mitigations uses random ones, with the same requests in every row.

sources:
  - title: Metastable Failures in Distributed Systems
    by: Nathan Bronson, Abutalib Aghayev, Aleksey Charapko and Timothy Zhu, HotOS 2021
    url: https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf
    note: Defines metastable failures, their triggers and their sustaining effects.
  - title: Metastable Failures in the Wild
    by: Lexiang Huang and others, OSDI 2022
    url: https://www.usenix.org/conference/osdi22/presentation/huang-lexiang
    note: A study of 22 incidents at 11 organizations.
  - title: What is Backoff For?
    by: Marc Brooker, 2022
    url: https://brooker.co.za/blog/2022/08/11/backoff.html
    note: In a long overload, backoff helps only if it reduces the total work.
  - title: Fail at Scale
    by: Ben Maurer, ACM Queue 2015
    url: https://queue.acm.org/detail.cfm?id=2839461
    note: Describes CoDel and adaptive LIFO in Facebook’s servers.
  - title: gRPC Retry Design
    by: The gRPC authors, gRFC A6
    url: https://github.com/grpc/proposal/blob/master/A6-client-retries.md
    note: One deadline for all attempts, retry throttling and server pushback.

formerIds:
  how-a-retry-storm-feeds-itself: retry-amplification
  where-is-the-edge: the-tipping-point
  the-load-is-normal-again: recovery-why-normal-load-is-not-enough
  getting-it-back: recovery-why-normal-load-is-not-enough
  backoff-budgets-and-load-shedding: client-mitigations-backoff-budgets-and-breakers
  what-to-do-on-monday: in-practice-retry-and-queue-settings
  term-metastable: term-metastable-failure
  term-load: term-utilization
  tail-latency-the-slow-one-in-a-hundred: piece-hedged-requests
  hedged-requests: piece-hedged-requests
  term-p99: piece-hedged-requests
  term-hedging: piece-hedged-requests
  page: piece-hedged-requests
  race: piece-hedged-requests
  fleet: piece-hedged-requests
  term-coordinated-omission: piece-load-test

lecture:
  sections:
    Queue, utilization and goodput:
      slides:
        retry-storm/storm: In a retry storm, throughput is at its maximum while goodput is zero.
    "In practice: retry and queue settings":
      slides:
        your-service/end: false
