import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import { createCacheCourse, failedFsyncEngine, isReadFromDisk } from '../engine/failed-fsync.ts';

type CacheScenario = ScenarioOf<typeof failedFsyncEngine>;

const CHOICES = ['Yes, it is on the disk', 'Not yet, but it will be', 'No, and it never will be'];

const defineFailedFsync = (
  details: Pick<CacheScenario, 'id' | 'title' | 'summary' | 'course'> & Partial<CacheScenario>,
): AnyScenario =>
  defineScenario(failedFsyncEngine, {
    config: null,
    maxFrames: 40,
    labels: {
      failed: ({ state }) => state.hasFailed,
      // The read after the error is the last frame before the two scenarios differ.
      'still-new': ({ events }) => events[0]?.kind === 'new',
      success: ({ events }) => events[0]?.kind === 'success',
      end: ({ state }) => isReadFromDisk(state),
    },
    figures: ['FailedFsync'],
    poster: 'end',
    ...details,
  });

export const failedFsyncScenarios: readonly AnyScenario[] = [
  defineFailedFsync({
    id: 'second-fsync',
    phases: { write: 0, 'fsync fails': 'failed', retry: 'success', eviction: 6 },
    title: 'fsync again',
    summary: 'One write fails. fsync reports it once, and the second time it reports success.',
    course: createCacheCourse(['write', 'fsync', 'read', 'fsync', 'read']),
    opening: {
      from: 'still-new',
      prompt: 'The disk failed one write, and fsync said so. The disk works again.',
      buttonLabel: 'fsync again',
    },
    questions: {
      'is-it-there': {
        text: 'The second fsync says success. Is it there?',
        at: 'success',
        reveal: 'end',
        choices: () => CHOICES,
        answer: ({ state }) => CHOICES[state.disk === 'new' ? 0 : state.isDirty ? 1 : 2]!,
      },
    },
    next: { buttonLabel: 'Write it again first', scenario: 'write-again', from: 3 },
  }),
  defineFailedFsync({
    id: 'write-again',
    title: 'Write again, then fsync',
    summary: 'After a failed fsync the program writes its data again, and then fsync has work.',
    course: createCacheCourse(['write', 'fsync', 'read', 'write']),
    isVariant: true,
  }),
];
