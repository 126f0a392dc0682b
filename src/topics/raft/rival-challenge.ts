import type { Challenge } from '../../lab/challenge.ts';
import { defineScenario } from '../../lab/engine.ts';
import type { RaftAction } from './engine/types.ts';
import pars from './pars.json' with { type: 'json' };
import { isKept, RIVAL, RIVALRY, type RivalState, rivalEngine, rivalMove } from './rival-engine.ts';

const title = 'You lead, and have a rival';
const goal = 'Have the write b saved for good.';

const replyOf = (state: RivalState) => (state.turn === RIVAL ? rivalMove(state) : null);

/** The games of the other kind turned round: here the reader keeps what the network would lose. */
export const rivalGame = (
  shareText: (state: RivalState) => string,
): Challenge<RivalState, RaftAction> => ({
  id: 'you-lead',
  title,
  scenario: defineScenario(rivalEngine, {
    ...{ id: 'you-lead', title, config: RIVALRY, summary: goal },
    course: () => null,
    maxFrames: 60,
    figures: ['Rival'],
    poster: 0,
  }),
  figure: 'Rival',
  goal,
  rules:
    'You are A, just elected, and only you hold b. E wants to lead too: after each of your moves it makes one. You and E cannot hear each other, and the others hear you both.',
  initialCaption: 'You wrote b in term 1, and now you lead term 3. What do you do first?',
  isWon: isKept,
  par: pars['you-lead'],
  answersAreFinal: true,
  reply: replyOf,
  loadSolver: async () => {
    const { createSolver } = await import('../../lab/solver.ts');
    const answered = {
      ...rivalEngine,
      enabled: (state: RivalState) => {
        const reply = replyOf(state);
        return reply ? [reply] : rivalEngine.enabled(state);
      },
    };
    return createSolver(answered, isKept, () => true, JSON.stringify);
  },
  goalPhrase: { imperative: 'Keep the data', past: 'Kept the data' },
  debrief: {
    lesson: 'An old write is saved by a new one on top of it.',
    explanation:
      'However many hold b, E is elected as long as its own last entry is of a later term. In November 2020 a half-broken switch did this to Cloudflare: one of etcd’s three machines could not hear the leader, and asked the third for votes again and again.',
    section: 'when-is-an-entry-committed',
  },
  shareText,
});
