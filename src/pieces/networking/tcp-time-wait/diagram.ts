import type { FrameOf } from '#core/engine.ts';
import { type LadderEntry, type LadderStep, toMessage, toState } from '#drawing/sequence/ladder.ts';
import type { tcpEngine } from './engine.ts';
import type { Change } from './model.ts';

const LANES = { client: 0, server: 1 };

function listEntries({ side, event, next, reply }: Change): LadderEntry[] {
  const lane = LANES[side];
  const isCall = event === 'connect' || event === 'close';
  const tone = next === 'ESTABLISHED' ? 'done' : next === 'TIME_WAIT' ? 'data' : undefined;
  return [
    toState(lane, isCall ? `${event}() → ${next}` : next, {
      short: isCall ? next : undefined,
      tone,
    }),
    ...(reply ? [toMessage(lane, 1 - lane, reply)] : []),
  ];
}

export function toStep({ state, action }: FrameOf<typeof tcpEngine>): LadderStep {
  if (!action || action.type === 'wait' || state.hasFailed) return { entries: [] };
  if (action.type === 'close' || action.type === 'deliver')
    return { entries: listEntries(state.changes.at(-1)!) };
  return {
    entries: [
      toState(LANES.server, 'LISTEN', { tone: 'plain' }),
      ...state.changes.flatMap(listEntries),
    ],
    startsPage: state.attempts > 1,
    isSummary: action.type === 'cycle',
  };
}
