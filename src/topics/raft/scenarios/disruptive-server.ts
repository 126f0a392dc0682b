import { type AnyScenario, defineScenario } from '#core/engine.ts';
import type { AnyFrame } from '#core/timeline.ts';
import {
  type DisruptiveServerAction,
  disruptiveServerEngine,
  disruptiveServerSchema,
  isLeader,
} from '../engine/etcd/disruptive-server.ts';

/**
 * S3 is disconnected, misses a write and times out three times; it reconnects and times out again.
 */
const SCRIPT: readonly DisruptiveServerAction[] = [
  { type: 'cable', server: 3 },
  { type: 'write' },
  ...[3, 3, 3].map((server) => ({ type: 'timeout', server }) as const),
  { type: 'cable', server: 3 },
  { type: 'timeout', server: 3 },
];

const createScenario = (
  preVote: boolean,
  texts: { readonly id: string; readonly title: string; readonly summary: string },
): AnyScenario =>
  defineScenario(disruptiveServerEngine, {
    ...texts,
    config: { preVote },
    configSchema: disruptiveServerSchema,
    course: ({ nodes, messages }, { actionCount, hasDeviated }) => {
      if (hasDeviated) return messages.length > 0 ? { type: 'next' } : null;
      const scripted = SCRIPT[actionCount];
      if (scripted) return scripted;
      // The run ends once a new leader is elected, or the old one has survived all messages.
      if (nodes.some(isLeader) && (messages.length === 0 || !isLeader(nodes[0]!))) return null;
      return messages.length > 0 ? { type: 'next' } : { type: 'timeout', server: 2 };
    },
    maxFrames: 60,
    phases: { partition: 'out', rejoin: 'back', ...(!preVote && { election: 12 }) },
    labels: {
      start: ({ index }) => index === 0,
      out: ({ index }) => index === 1,
      alone: ({ index }) => index === 5,
      back: ({ index }) => index === 6,
      asks: ({ index }) => index === 7,
      answered: ({ index }) => index === 8,
      ...(!preVote && {
        'leads-again': ({ events: [event] }: AnyFrame) => event?.kind === 'leads',
      }),
    },
    opening: {
      from: 'alone',
      prompt: preVote
        ? 'S3 has no cable, and has asked in vain whether anybody would vote for it. Now it comes back.'
        : 'S1 leads, and all is well. S3 has no cable, and has tried to be elected three times. What harm can it do when it comes back?',
      buttonLabel: 'Plug it in',
    },
    figures: ['Wanderer'],
    poster: 'answered',
  });

export const disruptiveServerScenarios: readonly AnyScenario[] = [
  createScenario(false, {
    id: 'wanderer',
    title: 'The wanderer that unseats a healthy leader',
    summary:
      'A server was cut off for a while. It comes back with a later term, and the leader steps down.',
  }),
  createScenario(true, {
    id: 'pre-vote',
    title: 'PreVote: the wanderer asks first',
    summary:
      'The same server asks whether it would be elected. It is refused, and the leader stays.',
  }),
];
