import { definePiece } from '../../kit/piece.ts';
import { ringEngine } from './engine.ts';

export default definePiece({
  id: '__id__',
  title: __TITLE__,
  name: __NAME__,
  tagline: 'One line for the catalogue',
  question: 'A, B and C pass a baton round. Which of them may beep?',
  figureTitle: 'A, B, C and a baton',
  description: __DESCRIPTION__,
  words: __WORDS__,
  published: '__date__',
  order: __order__,
  engine: ringEngine,
  runs: {
    '__id__': {
      config: { nodes: 3 },
      script: {
        first: [{ type: 'beep' }],
        second: [{ type: 'pass' }, { type: 'beep' }],
        third: [{ type: 'pass' }, { type: 'beep' }],
      },
      phases: { A: 0, B: 2, C: 4 },
      opening: { from: 0, prompt: 'A has the baton. Who beeps last?', buttonLabel: 'Go round' },
      poster: 'third',
    },
  },
  check: {
    reference: null,
    result: 'Say here what was compared, and how it came out.',
    limits: 'Say here what that does not cover.',
  },
});
