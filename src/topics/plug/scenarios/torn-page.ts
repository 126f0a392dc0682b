import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import type { RedoSettings } from '../engine/redo.ts';
import { getServer, tornPageCourse, tornPageEngine } from '../engine/torn-page.ts';

const defineTornPage = (
  protection: RedoSettings['protection'],
  details: Pick<AnyScenario, 'id' | 'title' | 'summary'> &
    Partial<ScenarioOf<typeof tornPageEngine>>,
): AnyScenario =>
  defineScenario(tornPageEngine, {
    config: { protection, newHalf: 'head' },
    course: tornPageCourse,
    maxFrames: 40,
    labels: {
      committed: ({ state }) => getServer(state).log.length > 0,
      torn: ({ state }) => getServer(state).phase === 'cut',
      end: ({ state }) => tornPageCourse(state) === null,
    },
    opening: {
      from: 'committed',
      prompt: 'A cent for each account is committed, and safe in the log. Now the page is written.',
      buttonLabel: 'Pull the plug halfway',
    },
    figures: ['TornPage'],
    poster: 'end',
    ...details,
  });

export const tornPageScenarios: readonly AnyScenario[] = [
  defineTornPage('none', {
    id: 'half-a-page',
    phases: { commit: 0, 'torn write': 'committed', recovery: 3 },
    title: 'Without full-page writes',
    summary: 'Half a page reaches the disk, and recovery believes the half that is new.',
    next: { buttonLabel: 'Log the whole page', scenario: 'page-image', from: 0 },
  }),
  defineTornPage('image', {
    id: 'page-image',
    title: 'With full-page writes',
    summary: 'The first change after a checkpoint logs the whole page, which replaces a torn one.',
    isVariant: true,
  }),
  defineTornPage('checksum', {
    id: 'page-checksum',
    title: 'With a checksum alone',
    summary: 'A checksum finds the torn page, and cannot mend it.',
    isVariant: true,
  }),
];
