import {
  type AnyScenario,
  createScriptedCourse,
  defineScenario,
  withCustomConfig,
} from '../../lab/engine.ts';
import runs from './compared/own-runs.json' with { type: 'json' };
import { ownEngine, ownShape } from './engine/own/engine.ts';
import type { Move } from './engine/own/record.ts';
import { TEMPLATES } from './engine/own/templates.ts';

/** What the search found for each template, so that a page need not look again. */
const RUNS = runs as unknown as Readonly<Record<string, readonly Move[]>>;

/** A run belongs to one text. With another, nothing has been found yet. */
const courseOf = (text: string, moves: readonly Move[]) => {
  const play = createScriptedCourse(moves);
  return (state: { readonly text: string }, context: Parameters<typeof play>[1]) =>
    state.text === text ? play(state, context) : null;
};

export const ownScenarios: readonly AnyScenario[] = TEMPLATES.map(({ id, title, text }, i) =>
  defineScenario(ownEngine, {
    id,
    title,
    summary:
      'A protocol for three machines, as a few lines of text, and the shortest run that beats it.',
    config: { text },
    configSchema: ownShape,
    describeConfig: (own) =>
      TEMPLATES.some((template) => template.text === own.text)
        ? null
        : {
            title: 'A protocol for three machines',
            summary: 'What it does when messages are late, and the shortest run that beats it.',
          },
    course: courseOf(text, RUNS[id] ?? []),
    maxFrames: 60,
    labels: {
      start: ({ index }) => index === 0,
      inputs: ({ index }) => index === 1,
      beaten: ({ state: { verdict, steps } }) => verdict !== null && steps === verdict.steps,
    },
    opening: {
      from: 'start',
      prompt:
        'Three machines run this text. Every message arrives, but it may be late. Does it always decide?',
      buttonLabel: 'Beat it',
    },
    figures: ['Own'],
    poster: 'beaten',
    ...(i > 0 && { isVariant: true }),
  }),
);

/** A reader's text, with the run that was found for it, if one was. */
export function ownScenario(text: string, moves: readonly Move[] = []): AnyScenario {
  return {
    ...withCustomConfig(ownScenarios[0]!, { text }),
    course: courseOf(text, moves),
    isSearchResult: true,
  };
}
