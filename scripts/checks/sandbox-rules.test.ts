import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The sandbox of an embedded figure has neither `allow-forms` nor `allow-modals`. */

const SOURCES = 'src/{drawing,player,paste,topics,pieces}/**/*.{svelte,ts}';
const SUBMIT_BUTTON = 'src/drawing/controls/SubmitButton.svelte';

/** Each pattern, with what to do instead. */
const RULES: readonly (readonly [RegExp, string])[] = [
  [/\bonsubmit\b|Listener\(\s*'submit'|\.requestSubmit\(|form!?\.submit\(/, 'use SubmitButton'],
  [/\stype="submit"|\s(form)?method="dialog"/, 'use SubmitButton'],
  [/^(?![\s\S]*<SubmitButton)[\s\S]*<form[\s>]/, 'give the form a SubmitButton'],
  [/<form[\s>][\s\S]*<button(?![^>]*type="button")[\s\S]*<\/form>/, 'add type="button"'],
  [/\b(window|globalThis)\.(alert|confirm|prompt)\(/, 'show the message in the figure'],
];

const listFaults = (source: string): readonly string[] =>
  RULES.filter(([pattern]) => pattern.test(source)).map(([, advice]) => advice);

test.each([
  ['<form><input /><SubmitButton {onpress} /></form>', 0],
  ['<form {onsubmit}><SubmitButton {onpress} /></form>', 1],
  ['<form><input /></form>', 1],
  ['<form><button>Go</button><SubmitButton {onpress} /></form>', 1],
  ['<Button type="submit">Go</Button>', 1],
  ["form.addEventListener('submit', run)", 1],
  ["act({ type: 'submit' })", 0],
])('%s has %i faults', (source, count) => {
  expect(listFaults(source)).toHaveLength(count);
});

test('no control of a figure submits a form or opens a dialog of the browser', () => {
  const faults = globSync(SOURCES)
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path !== SUBMIT_BUTTON && !/\.(test|spec)\.ts$|\/testing\//.test(path))
    .flatMap((path) => listFaults(readFileSync(path, 'utf8')).map((fault) => `${path}: ${fault}`));
  expect(faults).toEqual([]);
});
