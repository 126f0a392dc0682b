import { expect, test } from 'vitest';
import { loadConfig } from '#core/engine.ts';
import { formatQuestion, listScenarioQuestions, parseQuestion } from '#player/ask/question.ts';
import { listChoices } from '#player/frame/choices.ts';
import { Player } from '#player/player.svelte.ts';
import { topics } from './topics.ts';

const withQuestions = topics.flatMap(({ scenarios }) => scenarios).filter((s) => s.questions);
const late = withQuestions.find(({ questions }) => questions!.late)!;
const parse = (player: Player, parameters: Record<string, string>) =>
  parseQuestion(player, new URLSearchParams({ f: String(player.index), ...parameters }));

test.each(withQuestions)('every question of $id can be asked', async (definition) => {
  const player = new Player({ scenario: await loadConfig(definition) });
  const texts = Object.values(definition.questions!).map(({ text }) => text);
  expect(listScenarioQuestions(player).map(({ text }) => text)).toEqual(texts);
});

test('a scenario’s question is not asked on a what-if, where its text may be false', () => {
  const player = new Player({ scenario: late, frame: 'a-sends' });
  expect(parse(player, {}).answer).toBe(1);
  listChoices(player)[0]!.take();
  player.goto('a-sends');
  expect(parse(player, {})).toMatchObject({ text: 'What happens next?', answer: null });
});

test('a scenario’s answer is not applied to other text, choices or frames', () => {
  const player = new Player({ scenario: late, frame: 'a-sends' });
  for (const [name, value] of Object.entries({ question: 'Why?', choices: 'x|y|z', reveal: '21' }))
    expect(parse(player, { [name]: value }).answer).toBeNull();
});

test.each([[[]], [['Yes', 'No']], [['a | b']], [['a | b', 'c & d=e']]])(
  'a question with the choices %j survives its link',
  (choices: string[]) => {
    const player = new Player({ scenario: late, frame: 'a-sends' });
    const answer = choices.length > 0 ? 0 : null;
    const question = {
      text: 'Why & how?',
      at: player.index,
      reveal: 21,
      choices,
      answer,
      solution: 'So.',
    };
    expect(parse(player, formatQuestion(player, question))).toEqual(question);
  },
);

test.each([
  [{ question: 'x'.repeat(301) }, 'more than 300 characters'],
  [{ question: ' ' }, 'empty'],
  [{ choices: 'a|b|c|d|e|f|g' }, 'more than 6 choices'],
  [{ choices: 'a|b', answer: 'b' }, 'not the number of a choice'],
  [{ choices: 'a|b', answer: '0' }, 'not the number of a choice'],
])('an invalid question is refused by its cause', (parameters, cause) => {
  expect(() => parse(new Player({ scenario: late }), parameters)).toThrow(cause);
});
