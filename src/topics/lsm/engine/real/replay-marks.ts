import { type ActionOf, actionSchema } from '#core/action.ts';
import type { Engine, Frame } from '#core/engine.ts';
import type { RecordedOutcome } from './window.ts';

export const replayActions = actionSchema('apply');
export type ReplayAction = ActionOf<typeof replayActions>;

export type ReplayEvent =
  | { readonly kind: 'edit' }
  | { readonly kind: 'flush'; readonly file: number; readonly level: number }
  | { readonly kind: 'compaction' | 'move'; readonly level: number }
  | { readonly kind: 'disagree'; readonly why: string };

/** Scrubber marks and step sizes shared by all replay engines. */
export const replayMarks: Pick<
  Engine<never, never, ReplayAction, ReplayEvent>,
  'markKinds' | 'markKind' | 'stepSizes' | 'stepSize'
> = {
  markKinds: [
    { id: 'flush', label: 'Flush', tone: 'soft' },
    { id: 'move', label: 'File moved', tone: 'fresh' },
    { id: 'compaction', label: 'Compaction', tone: 'active' },
    { id: 'disagree', label: 'The simulator disagrees', tone: 'danger' },
  ],
  markKind(events) {
    const strongest = events[events.length - 1]?.kind;
    return strongest === undefined || strongest === 'edit' ? null : strongest;
  },
  stepSizes: [
    { id: 'edit', label: 'Edit' },
    { id: 'compaction', label: 'Compaction' },
    { id: 'disagreement', label: 'Disagreement' },
  ],
  stepSize(events) {
    if (events.some(({ kind }) => kind === 'disagree')) return 2;
    return events.some(({ kind }) => kind === 'compaction' || kind === 'move') ? 1 : 0;
  },
};

/** Returns the events of an edit in ascending priority; the last one sets the frame's mark. */
export function deriveReplayEvents(state: RecordedOutcome): readonly ReplayEvent[] {
  const { kind, placement, taken, judgement } = state;
  if (kind === 'flush' && placement !== null)
    return [{ kind, file: placement.file, level: placement.level }];
  if (taken === null || (kind !== 'compaction' && kind !== 'move')) return [{ kind: 'edit' }];
  const events: ReplayEvent[] = [{ kind, level: taken.level }];
  if (judgement?.verdict === 'disagree')
    events.push({ kind: 'disagree', why: judgement.why ?? '' });
  return events;
}

type OutcomeLabel = (frame: Frame<RecordedOutcome, ReplayAction, ReplayEvent>) => boolean;

/** Predicates by label, for frames that most replays have. */
export const outcomeLabels = {
  'first-flush': ({ events }) => events.some(({ kind }) => kind === 'flush'),
  'first-compaction': ({ events }) => events.some(({ kind }) => kind === 'compaction'),
  'first-move': ({ events }) => events.some(({ kind }) => kind === 'move'),
  'first-expansion': ({ state }) => state.decision?.expansion === 'taken',
  'first-disagreement': ({ events }) => events.some(({ kind }) => kind === 'disagree'),
} satisfies Record<string, OutcomeLabel>;
