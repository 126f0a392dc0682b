import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { formatInteger } from '#core/format.ts';
import { createCheapestSolver } from '#core/search/solver.ts';
import { listOutcomes } from '../engine/board-state.ts';
import { isBad } from '../engine/cuts.ts';
import { PROGRAM_COUNT } from '../engine/search.ts';
import { fenceGames } from './fence.ts';
import { loseAnEvent } from './lose-an-event.ts';
import { isMended, type MendAction, type MendConfig, type MendState, mendEngine } from './mend.ts';
import pars from './pars.json' with { type: 'json' };

type MendGame = Challenge<MendState, MendAction>;

function defineMendGame(
  config: MendConfig,
  game: Pick<MendGame, 'id' | 'title' | 'goal' | 'par' | 'debrief'>,
): MendGame {
  const { id, title, goal } = game;
  return {
    scenario: defineScenario(mendEngine, {
      id,
      title,
      summary: goal,
      config,
      course: () => null,
      maxFrames: 60,
      figures: ['Mend'],
      poster: 0,
    }),
    figure: 'Mend',
    rules:
      'Each tile is one way in which the server can fall silent. Each change is a move: use a button, or press a line and then its new place.',
    initialCaption: 'The app asks again until it has an answer, and five of six cuts go wrong.',
    isWon: isMended,
    moveCost: ({ action }) => Number(action?.type === 'edit'),
    loadSolver: async () =>
      createCheapestSolver(
        mendEngine,
        isMended,
        (_, { type }) => type === 'concede',
        ({ subject, hasConceded }) => `${subject.program} ${hasConceded}`,
      ),
    goalPhrase: { imperative: 'Mend it', past: 'Mended it' },
    shareText: ({ subject }) =>
      listOutcomes(subject)
        .map(({ verdict }) => (isBad(verdict) ? '🟥' : '🟩'))
        .join(''),
    ...game,
  };
}

const mendGames = [
  defineMendGame(
    { lockedLine: null },
    {
      id: 'mend-it',
      title: 'Mend the handler',
      goal: 'Change a payment handler until no tile is red.',
      par: pars['mend-it'],
      debrief: {
        lesson: 'Make every line safe to repeat, and a retry can run them all again.',
        explanation:
          'The database drops a second order, and the provider a second charge. No transaction and no table of keys is needed, since each store remembers for itself.',
        section: 'idempotency-keys',
      },
    },
  ),
  defineMendGame(
    { lockedLine: 'order' },
    {
      id: 'no-unique-order',
      title: 'No unique order',
      goal: 'Leave no red tile, although the order cannot be made unique.',
      par: pars['no-unique-order'],
      debrief: {
        lesson:
          'Save the key and the order in one transaction, and charge with the key before it commits.',
        explanation:
          'The key then says exactly that the order is there. Whatever comes before the commit may be repeated, which the provider’s key makes harmless. Whatever comes after it may never happen.',
        section: 'idempotency-keys',
      },
    },
  ),
  defineMendGame(
    { lockedLine: 'charge' },
    {
      id: 'no-key-at-the-provider',
      title: 'The provider takes no key',
      goal: 'Leave as few red tiles as any program can, and then say so.',
      par: pars['no-key-at-the-provider'],
      debrief: {
        lesson: 'You can choose between twice and never. You cannot choose neither.',
        explanation: `The charge and your memory of it are in two places, and the server can die between them. The engine has tried all ${formatInteger(PROGRAM_COUNT)} programs of these lines, and each has a red tile.`,
        section: 'the-last-red-tile',
      },
    },
  ),
];

export const challenges: readonly AnyChallenge[] = [...mendGames, loseAnEvent, ...fenceGames];
