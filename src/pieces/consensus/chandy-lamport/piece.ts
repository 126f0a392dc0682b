import type { EngineAction } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type State, snapshotEngine } from './engine.ts';
import listing from './listing.ts';
import { A, B, findRefusal, isComplete, type Step, sumSnapshot, TOTAL } from './model.ts';
import pars from './pars.json' with { type: 'json' };

const QUIET: readonly Step[] = [
  { type: 'record', bank: A },
  { type: 'record', bank: B },
];

/** The story takes the first possible step, so A's money overtakes the marker if it can. */
const BUSY: readonly Step[] = [
  { type: 'record', bank: A },
  { type: 'send', bank: A },
  { type: 'send', bank: B },
  { type: 'deliver', bank: A, item: 'money' },
  { type: 'deliver', bank: A, item: 'marker' },
  { type: 'record', bank: B },
  { type: 'deliver', bank: B, item: 'money' },
  { type: 'deliver', bank: B, item: 'marker' },
];

function follow({ config, run, earlier }: State): EngineAction<typeof snapshotEngine> | null {
  const isQuiet = config.method === 'both' && !earlier;
  // B's money arrives first, while both channels are still in use.
  const inFlight: Step = { type: 'deliver', bank: B, item: 'money' };
  if (run.records[B] && !findRefusal(run, inFlight, config.isFifo)) return inFlight;
  const step = (isQuiet ? QUIET : BUSY).find((each) => !findRefusal(run, each, config.isFifo));
  if (step) return step;
  return config.method === 'both' && !run.hasMarkers
    ? { type: 'restart', hasMarkers: !isQuiet }
    : null;
}

export default definePiece({
  ...listing,
  figureTitle: 'Two banks hold $200',
  engine: snapshotEngine,
  runs: {
    'chandy-lamport': {
      config: { method: 'both', isFifo: true, isGame: false },
      configSchema,
      course: follow,
      labels: {
        quiet: ({ state }) => isComplete(state.run),
        busy: ({ state }) => state.earlier !== null,
        wrong: ({ state: { run } }) => isComplete(run) && sumSnapshot(run) !== TOTAL,
        markers: ({ state }) => state.run.hasMarkers,
        started: ({ state: { run } }) => run.hasMarkers && run.records[A] !== null,
        passed: ({ state: { run } }) => run.hasMarkers && run.records[B] !== null,
        noted: ({ state }) => state.run.noted[B]! > 0,
        complete: ({ state: { run } }) => run.hasMarkers && isComplete(run),
      },
      phases: { quiet: 0, 'no markers': 'busy', markers: 'markers' },
      opening: {
        from: 'wrong',
        prompt:
          'The banks recorded their balances while money moved, and counted $210. Can they count $200 without stopping?',
        buttonLabel: 'Count again',
      },
      isNarrated: true,
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/money-from-nowhere/' },
      poster: 'complete',
    },
  },
  pars,
  games: [
    {
      id: 'money-from-nowhere',
      title: 'Money from nowhere',
      goal: 'Complete a snapshot that totals more than $200.',
      rules:
        'Use the buttons to send money and to start the snapshot. Press any coin or marker to deliver it, in any order. The snapshot is complete when both markers have arrived.',
      initialCaption: 'The banks hold $200. These channels can deliver messages in any order.',
      config: { method: 'markers', isFifo: false, isGame: true },
      refusalReason: (_, { type }) =>
        type === 'restart' ? 'The game has only one snapshot.' : null,
      isWon: ({ run }) => isComplete(run) && sumSnapshot(run) > TOTAL,
      goalPhrase: { imperative: 'Create the money', past: 'Created the money' },
      lesson: 'The Chandy-Lamport algorithm needs channels that keep messages in order.',
      explanation:
        'The money left after its sender had recorded it, but overtook the marker, so the receiver recorded it too. In a FIFO channel, it would have stayed behind the marker.',
      shareText: ({ run }) => `$${TOTAL} → $${sumSnapshot(run)}`,
    },
  ],
  check: {
    coverage: 'none',
    result:
      'A test runs all 102 orders of events with markers and FIFO channels. Each snapshot totals $200, and is a state that the banks could have passed through. Without markers, 44 of 180 orders total $200.',
    limits:
      'There are two banks with one transfer each, and A always starts the snapshot. No message is lost, and no bank crashes.',
  },
});
