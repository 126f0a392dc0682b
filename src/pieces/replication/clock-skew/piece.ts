import type { EngineAction } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { isSyncing, skewEngine } from './engine.ts';
import listing from './listing.ts';
import { A, B, configSchema, type State, type Write } from './model.ts';
import { findNtpTime, getNow, LAST_NTP_START, listFreeTimes } from './schedule.ts';

const WRITES: readonly Write[] = [
  { node: A, time: 110 },
  { node: B, time: 165 },
  { node: A, time: 185 },
  { node: B, time: 210 },
  { node: A, time: 305 },
  { node: B, time: 330 },
];

/** Makes the writes that still lie ahead, and runs NTP before the last two. */
function follow(state: State): EngineAction<typeof skewEngine> | null {
  if (isSyncing(state)) return { type: 'continue' };
  if (state.ntp && !state.isMeasured) return { type: 'measure' };
  const write = WRITES.find(
    ({ node, time }) => time > getNow(state) && listFreeTimes(state, node).includes(time),
  );
  if (!write) return null;
  const canSync = !state.ntp && findNtpTime(state) <= LAST_NTP_START;
  return canSync && write.time > LAST_NTP_START ? { type: 'sync' } : { type: 'write', ...write };
}

export default definePiece({
  ...listing,
  figureTitle: 'One value, two clocks',
  engine: skewEngine,
  runs: {
    'clock-skew': {
      config: { skew: -40, outward: 10 },
      configSchema,
      course: follow,
      labels: {
        kept: ({ state }) => state.writes.length === 2,
        lost: ({ state }) => state.writes.length === 4,
        asked: ({ state }) => state.ntp !== null,
        stepped: ({ state }) => state.ntp?.phase === 'stepped',
        measured: ({ state }) => state.isMeasured,
        again: ({ state }) => state.writes.length === 6,
      },
      phases: { writes: 0, NTP: 'asked', afterwards: 'measured' },
      opening: {
        from: 'lost',
        prompt:
          'B’s newer write was lost, because its timestamp was lower. Can synchronizing the clocks prevent that?',
        buttonLabel: 'Synchronize clocks',
      },
      isNarrated: true,
      poster: 'again',
    },
  },
  check: {
    coverage: 'partial',
    part: 'NTP’s offset and delay',
    reference: 'ntplib',
    result:
      'For the four timestamps under each of the 21 settings, the Python library ntplib computes the same offset and delay as the figure.',
    limits:
      'Last write wins was not compared with a database. In the figure, both clocks tick at the same rate, copying a write takes no time, and NTP uses a single exchange.',
  },
});
