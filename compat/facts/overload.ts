import type { FanOutState } from '#topics/overload/engine/fan-out.ts';
import type { FleetState } from '#topics/overload/engine/fleet.ts';
import type { LanesState } from '#topics/overload/engine/lanes.ts';
import type { LiveState } from '#topics/overload/engine/live.ts';
import type { LoadState } from '#topics/overload/engine/load-steps.ts';
import type { Trace } from '#topics/overload/engine/trace.ts';
import type { MapState } from '#topics/overload/scenarios/map.ts';
import type { MitigationsState } from '#topics/overload/scenarios/mitigation.ts';
import { round } from './projection.ts';

type State =
  LanesState | LiveState | MapState | LoadState | MitigationsState | FanOutState | FleetState;

/** Numbers of attempts that were sent, and that were answered, up to a time. */
const countAttempts = ({ attempts }: Trace, now: number) => ({
  sent: attempts.filter(({ sentAt }) => sentAt <= now).length,
  answered: attempts.filter(({ isResponded, leftAt }) => isResponded && leftAt! <= now).length,
});

export function overloadFacts(state: State): unknown {
  if ('traces' in state) {
    const { now, levers, traces } = state;
    const lanes = traces.map((trace) => countAttempts(trace, now));
    return { milliseconds: round(now), levers, lanes };
  }
  if ('marks' in state) {
    const { now, trace, marks } = state;
    return { milliseconds: round(now), ...countAttempts(trace, now), changes: marks.length };
  }
  if ('points' in state) {
    return { points: state.points.map(({ load, share }) => [round(load), round(share)]) };
  }
  if ('rows' in state) {
    return { cures: state.rows.map(({ cure, total }) => [cure, total.answered, total.arrived]) };
  }
  if ('pageTimes' in state) {
    const { config, returnedCount, pageCount, now } = state;
    return {
      calls: config.calls,
      returned: returnedCount,
      pages: pageCount,
      milliseconds: round(now),
    };
  }
  if ('samples' in state) {
    const { time, unhedged, hedged, queuedCount } = state.samples[state.position]!;
    return { milliseconds: time, p99: [unhedged.p99, hedged.p99].map(round), queued: queuedCount };
  }
  return { view: state.view };
}
