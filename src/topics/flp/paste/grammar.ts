import { formatInteger } from '#core/format.ts';
import type { Answer, Grammar, LineAnnotation } from '#paste/reading.ts';
import type { CleanText, Line } from '#paste/text.ts';
import { LIMITS } from '../engine/custom/limits.ts';

const STEP_DECLARATION = /\bfunction\s+step\s*\(|\b(?:const|let|var)\s+step\s*=/;
const CONTEXT_USE = /\bme\.(?:(?:decide|broadcast|send)\(|(?:data|input|output)\b)/;

const LINE_MEANINGS: readonly (readonly [meaning: string, form: RegExp])[] = [
  ['one machine’s step', STEP_DECLARATION],
  ['may decide', /\.decide\(/],
  ['may send', /\.(?:send|broadcast)\(/],
];

function annotateLine({ number: line, text }: Line): LineAnnotation {
  if (/^\s*\/\//.test(text)) return { line, status: 'idle', meaning: 'a comment' };
  const [meaning = 'taken as JavaScript'] = LINE_MEANINGS.find(([, form]) => form.test(text)) ?? [];
  return { line, status: 'read', meaning };
}

function findObstacle(source: string): string | null {
  if (!STEP_DECLARATION.test(source)) {
    return 'What one machine does when a message comes, as “function step(me, message) { … }”.';
  }
  if (source.length <= LIMITS.sourceLength) return null;
  return `A shorter text: this one has ${formatInteger(source.length)} characters, and ${formatInteger(LIMITS.sourceLength)} are read.`;
}

function createAnswer({ lines }: CleanText): Answer {
  const text = lines.map((line) => line.text).join('\n');
  const obstacle = findObstacle(text);
  return {
    ...(!obstacle && { verdict: 'A protocol, ready to be beaten.' }),
    summary: obstacle
      ? null
      : 'It runs only when you ask. Press “Beat it” in the figure, or run “lockstep flp classify FILE”.',
    advice: [],
    facts: {},
    lines: lines.filter((line) => line.text.trim() !== '').map(annotateLine),
    missing: obstacle ? [obstacle] : [],
    visualization: obstacle ? null : { scenario: 'own-failover', config: { text }, frame: 0 },
  };
}

/**
 * Passes a protocol to its figure without running it: a link can carry the text, and only the
 * figure's worker can be terminated.
 */
export const reading: Grammar = {
  samples: [
    {
      name: 'a consensus protocol in JavaScript',
      text: 'function step(me, message) {\n  me.decide(me.input)\n}',
    },
  ],
  maxBytes: 100_000,
  recognises: ({ text }) => STEP_DECLARATION.test(text) || CONTEXT_USE.test(text),
  *read(text) {
    yield 0;
    return createAnswer(text);
  },
};
