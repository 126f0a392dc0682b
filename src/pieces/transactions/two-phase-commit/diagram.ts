import type { EngineAction, FrameOf } from '#core/engine.ts';
import type { Lifelines, SequenceMessage, SequenceNote } from '#drawing/sequence/lifelines.ts';
import { type commitEngine, getName, inferOutcome, isInDoubt } from './engine.ts';

type CommitFrame = FrameOf<typeof commitEngine>;
type ActionType = EngineAction<typeof commitEngine>['type'];

/** Frame with its position on the diagram's time axis. */
interface Moment extends CommitFrame {
  readonly time: number;
}

/** Lane of the coordinator. Participant `i` has lane `i + 1`. */
const COORDINATOR = 0;
/** Times in a run without a failure. A shorter run keeps this scale. */
const NORMAL_RUN = { decision: 6.8, end: 9.6 };
/** Times from an event to the message that it causes, and to the line that marks its frame. */
const DELAY = { message: 0.25, now: 0.38 };

/** Splits a frame that delivers a round of messages into one frame per message. */
function splitRound(frame: CommitFrame, { state: before }: CommitFrame): CommitFrame[] {
  const { action, state } = frame;
  const toFrame = (type: 'promise' | 'refuse' | 'hear' | 'learn', participant: number) => ({
    ...frame,
    action: { type, participant },
  });
  switch (action?.type) {
    case 'vote-all':
      return state.sent.map((isYes, i) => toFrame(isYes ? 'promise' : 'refuse', i));
    case 'hear-all':
      return before.arrived.flatMap((hasArrived, i) => (hasArrived ? [] : toFrame('hear', i)));
    case 'learn-all':
      return before.participants.flatMap((phase, i) =>
        phase === state.participants[i] ? [] : toFrame('learn', i),
      );
    default:
      return [frame];
  }
}

/** Spaces the frames so that a broadcast takes long, and its messages arrive close together. */
function listMoments(frames: readonly CommitFrame[]): readonly Moment[] {
  let time = 0;
  return frames.map((frame, i) => {
    const type = frame.action?.type;
    const followsBroadcast = i === 1 || frames[i - 1]?.action?.type === 'decide';
    if (type === 'promise' || type === 'refuse' || type === 'learn')
      time += followsBroadcast ? 2 : 0.4;
    else if (i > 0) time += 1;
    return { ...frame, time };
  });
}

/** Finds the first action of a type: the coordinator's, or else that of the given participant. */
const find = (moments: readonly Moment[], type: ActionType, participant?: number) =>
  moments.find(
    ({ action }) =>
      action?.type === type && (!('participant' in action) || action.participant === participant),
  );

/** Lists the messages of a participant. Those that the run never delivers arrive after its end. */
function listMessages(moments: readonly Moment[], participant: number): SequenceMessage[] {
  const lane = participant + 1;
  const at = (type: ActionType) => find(moments, type, participant);
  const send = (from: number, to: number, cause?: Moment, receipt?: Moment) => {
    const receivedAt = receipt?.time ?? moments.at(-1)!.time + 1;
    return cause ? [{ from, to, sentAt: cause.time + DELAY.message, receivedAt }] : [];
  };
  const asked = at('ask');
  const before = asked && moments[moments.indexOf(asked) - 1]!;
  const peer = before?.state.participants.findIndex((phase) => phase !== 'promised') ?? 0;
  const label = before?.state.participants.includes('committed') ? 'commit' : 'abort';
  const noVote = at('hear') && at('refuse');
  return [
    ...send(COORDINATOR, lane, moments[0], at('promise') ?? at('refuse')),
    ...send(lane, COORDINATOR, at('promise') ?? noVote, at('hear')),
    ...(noVote ? [] : send(COORDINATOR, lane, at('decide'), at('learn'))),
    ...send(peer + 1, lane, before, asked).map((reply) => ({ ...reply, label })),
  ];
}

function listNotes({ time: at, action, state }: Moment): SequenceNote[] {
  if (!action || action.type === 'begin') return [{ lane: COORDINATOR, at, text: 'prepare' }];
  if (action.type === 'hear')
    return [{ lane: COORDINATOR, at, text: state.sent[action.participant] ? 'yes' : 'no' }];
  if (action.type === 'refuse') return [{ lane: action.participant + 1, at, text: 'abort' }];
  if (action.type !== 'decide') return [];
  return [{ lane: COORDINATOR, at: at + DELAY.message, text: action.decision }];
}

/** Creates the sequence diagram of a whole transaction, as it stands at a frame of a branch. */
export function createDiagram(frames: readonly CommitFrame[], index: number): Lifelines {
  const moments = listMoments(
    frames
      .filter((frame) => frame.state.finished === frames[index]!.state.finished)
      .flatMap((frame) => splitRound(frame, frames[frame.index - 1] ?? frame)),
  );
  const { state, time } = moments.findLast((moment) => moment.index === index)!;
  const participants = [...state.participants.keys()];
  const end = moments.at(-1)!.time;
  const duration = Math.max(NORMAL_RUN.end, end) + 1;
  // Nothing more can happen to blocked participants, so their locks reach the end of the diagram.
  const now = state.hasCrashed && !inferOutcome(state) ? duration : time + DELAY.now;
  const crashedAt = find(moments, 'silence')?.time;
  const decidedAt =
    find(moments, 'decide')?.time ?? Math.max(NORMAL_RUN.decision, crashedAt ?? end + 1);
  const crash = { at: crashedAt!, detail: state.decision ? undefined : 'before it decided' };
  return {
    duration,
    now,
    phases: [
      { start: 0, name: 'Phase 1', detail: 'prepare and vote' },
      { start: decidedAt - 0.5, name: 'Phase 2', detail: 'commit or abort' },
    ],
    lanes: [
      { name: 'Coordinator', crash: state.hasCrashed ? crash : undefined },
      ...participants.map((i) => ({ name: getName(i), role: 'Participant' })),
    ],
    messages: participants
      .flatMap((i) => listMessages(moments, i))
      .filter(({ receivedAt }) => !state.hasCrashed || receivedAt <= end),
    spans: participants.flatMap((i) => {
      const prepared = find(moments, 'promise', i);
      const released = find(moments, 'learn', i) ?? find(moments, 'ask', i);
      return prepared ? [{ lane: i + 1, start: prepared.time, end: released?.time }] : [];
    }),
    notes: [
      ...moments.flatMap(listNotes),
      ...participants
        .filter((i) => isInDoubt(state, i))
        .map((i) => ({ lane: i + 1, at: now, text: 'in doubt', isFailure: true })),
    ],
  };
}
