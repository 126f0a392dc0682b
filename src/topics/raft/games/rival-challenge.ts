import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import {
  chooseRivalMove,
  isSafelyCommitted,
  RIVAL,
  RIVAL_CONFIG,
  type RivalState,
  rivalEngine,
} from '../engine/board/rival-engine.ts';
import type { RaftAction } from '../engine/types.ts';
import pars from './pars.json' with { type: 'json' };

const title = 'You lead, and have a rival';
const goal = 'Have the write b saved for good.';

const getReply = (state: RivalState) => (state.turn === RIVAL ? chooseRivalMove(state) : null);

/**
 * Creates the challenge in which the player, as leader, must commit an entry safely against a
 * rival.
 */
export const createRivalChallenge = (
  shareText: (state: RivalState) => string,
): Challenge<RivalState, RaftAction> => ({
  id: 'you-lead',
  title,
  scenario: defineScenario(rivalEngine, {
    ...{ id: 'you-lead', title, config: RIVAL_CONFIG, summary: goal },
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
  isWon: isSafelyCommitted,
  par: pars['you-lead'],
  answersAreFinal: true,
  reply: getReply,
  loadSolver: async () => {
    const { createSolver } = await import('#core/search/solver.ts');
    const engineWithReplies = {
      ...rivalEngine,
      enabled: (state: RivalState) => {
        const reply = getReply(state);
        return reply ? [reply] : rivalEngine.enabled(state);
      },
    };
    return createSolver(engineWithReplies, isSafelyCommitted, () => true, JSON.stringify);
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
