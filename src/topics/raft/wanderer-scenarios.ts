import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import type { AnyFrame } from '../../lab/timeline.ts';
import {
  leads,
  type WandererAction,
  wandererEngine,
  wandererShape,
} from './engine/etcd/wanderer.ts';

/** S3 is cut off, misses a write, and wants to lead three times; then it is back, and wants to once more. */
const TOLD: readonly WandererAction[] = [
  { type: 'cable', server: 3 },
  { type: 'write' },
  ...[3, 3, 3].map((server) => ({ type: 'timeout', server }) as const),
  { type: 'cable', server: 3 },
  { type: 'timeout', server: 3 },
];

const wanderer = (
  preVote: boolean,
  told: { readonly id: string; readonly title: string; readonly summary: string },
): AnyScenario =>
  defineScenario(wandererEngine, {
    ...told,
    config: { preVote },
    configSchema: wandererShape,
    course: ({ nodes, messages }, { actionCount, hasDeviated }) => {
      if (hasDeviated) return messages.length > 0 ? { type: 'next' } : null;
      const scripted = TOLD[actionCount];
      if (scripted) return scripted;
      // Whoever is elected then has the last word.
      if (nodes.some(leads) && (messages.length === 0 || !leads(nodes[0]!))) return null;
      return messages.length > 0 ? { type: 'next' } : { type: 'timeout', server: 2 };
    },
    maxFrames: 60,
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

export const wandererScenarios: readonly AnyScenario[] = [
  wanderer(false, {
    id: 'wanderer',
    title: 'The wanderer that unseats a healthy leader',
    summary:
      'A server was cut off for a while. It comes back with a later term, and the leader steps down.',
  }),
  wanderer(true, {
    id: 'pre-vote',
    title: 'PreVote: the wanderer asks first',
    summary:
      'The same server asks whether it would be elected. It is refused, and the leader stays.',
  }),
];
