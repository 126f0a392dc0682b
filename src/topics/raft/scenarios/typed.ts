import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import { createScriptedCourse, defineScenario } from '#core/engine.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import {
  becomeLeader,
  campaign,
  commit,
  createRaftConfig,
  replicate,
  vote,
  write,
} from '../engine/builders.ts';
import { BROKEN_RULES } from '../engine/types.ts';

/** Base of games from text. The schema admits what the figure can draw; the course is legal in all of it. */
export const anyGame = defineScenario(boardEngine, {
  id: 'any-game',
  title: 'Your own Raft steps',
  summary: 'An election and a write. Continue the run, or enter your own steps with “Type a run”.',
  config: createRaftConfig([4, 2, 4], { restarts: true }),
  configSchema: v.strictObject({
    servers: integerBetween(3, 5),
    terms: integerBetween(1, 200),
    places: integerBetween(1, 3),
    requests: integerBetween(1, 200),
    restarts: v.boolean(),
    members: v.nullable(v.picklist(['single', 'joint'])),
    broken: v.nullable(v.picklist(BROKEN_RULES)),
    hasNames: v.exactOptional(v.literal(true)),
  }),
  course: createScriptedCourse(
    [
      campaign('A'),
      vote(1, 'A', 'B', 'C'),
      becomeLeader('A'),
      write('A'),
      replicate(1, 'A', 1, 'B', 'C'),
      commit('A', 1),
    ].flat(),
  ),
  maxFrames: 200,
  phases: { election: 0, replication: 'elected' },
  labels: {
    elected: ({ events }) => events[0]?.kind === 'lead',
    saved: ({ events }) => events[0]?.kind === 'commit',
  },
  figures: ['Board', 'Simulator'],
  poster: 'saved',
});
