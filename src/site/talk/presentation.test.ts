import { expect, test } from 'vitest';
import { Presentation } from './presentation.svelte.ts';

const figure = { topic: 'paxos', scenario: 'duel', kind: 'Board', query: '', stops: ['3'] };
const SLIDES = Array.from({ length: 15 }, (_, i) => ({ title: `${i}`, section: '', figure }));

function start(hash = '#5') {
  const calls: string[] = [];
  const log = (name: string) => () => calls.push(name);
  const talk = new Presentation(SLIDES, hash, {
    commands: {
      list: log('list'),
      notes: log('notes'),
      'full-screen': log('full-screen'),
      start: log('start'),
      help: log('help'),
    },
    pressWhatIf: (dir) => calls.push(dir),
    onmove: () => {},
  });
  const press = (...keys: string[]) => {
    for (const key of keys) talk.press({ key });
    return talk.position.slide + 1;
  };
  return { talk, calls, press };
}

test('only a forward press plays, and a second one finishes without leaving the slide', () => {
  const { talk, press } = start();
  expect(talk.isPlayed).toBe(false);
  expect([press('PageDown'), talk.isPlayed]).toEqual([6, true]);
  talk.playingMs = 5000;
  expect([press('PageDown'), talk.isPlayed]).toEqual([6, false]);
  expect([press('PageDown'), talk.isPlayed]).toEqual([7, true]);
  expect([press('PageUp'), talk.isPlayed]).toEqual([6, false]);
  talk.press({ key: ' ', shiftKey: true });
  expect(talk.position.slide + 1).toBe(5);
});

test('a number and Enter open that slide, or the last one', () => {
  const { press } = start();
  expect(press('1', '2', 'Enter')).toBe(12);
  expect(press('3', '9', 'Backspace', 'Enter')).toBe(3);
  expect(press('9', 'Escape', 'Enter')).toBe(4);
  expect(press('9', '9', 'Enter')).toBe(15);
});

test.each(['b', 'B', '.'])(
  '%s blanks the screen, and the next press only shows it again',
  (key) => {
    const { talk, press } = start();
    for (const ending of [key, 'PageDown', 'PageUp']) {
      expect([press(key), talk.isBlank]).toEqual([5, true]);
      expect([press(ending), talk.isBlank]).toEqual([5, false]);
    }
  },
);

test('letters and digits work in a non-Latin layout', () => {
  const { talk, calls, press } = start();
  talk.press({ key: 'щ', code: 'KeyO' });
  talk.press({ key: 'а', code: 'KeyF' });
  talk.press({ key: '۷', code: 'Digit7' });
  expect([press('Enter'), calls]).toEqual([7, ['list', 'full-screen']]);
  talk.press({ key: 'ю', code: 'Period' });
  expect(talk.isBlank).toBe(true);
});

test('the clicker steps a what-if, and no key discards it', () => {
  const { talk, calls, press } = start();
  expect(press('w', 'PageDown', 'ArrowDown', 'ArrowUp', 'b', 'b', 'F5')).toBe(5);
  expect([talk.isTrying, calls]).toEqual([true, ['next', 'next', 'prev', 'start']]);
  expect(press('Escape', 'PageDown', 'End', 'Home')).toBe(1);
  expect([talk.isTrying, talk.whatIf]).toEqual([false, { slide: 4, stop: 0 }]);
});
