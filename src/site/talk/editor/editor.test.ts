import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { editMyTalk, fromTalk, loadMyTalk } from '#player/talk/my-talk.ts';
import { SAMPLE_TALK } from '#player/talk/testing/sample-talk.ts';
import { Editor } from './editor.svelte.ts';

function createStorage(): Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> {
  const items = new Map<string, string>();
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  };
}

/** Returns the editor of a newly loaded page. */
const openPage = (): Editor => Object.assign(new Editor({}), { focus: async () => {} });

function removeSlideAndSection(editor: Editor): void {
  const [section] = editor.talk.sections;
  editor.removeItem(section!.items[1]!, section!);
  editor.removeSection(editor.talk.sections[0]!);
}

beforeEach(() => {
  vi.stubGlobal('localStorage', createStorage());
  vi.stubGlobal('sessionStorage', createStorage());
  editMyTalk(() => fromTalk(SAMPLE_TALK));
});
afterEach(() => vi.unstubAllGlobals());

test('Undo restores a section and a slide after the page was left', () => {
  const whole = loadMyTalk();
  removeSlideAndSection(openPage());
  openPage().undo();
  openPage().undo();
  expect(loadMyTalk()).toEqual(whole);
  expect(openPage().removals).toEqual([]);
});

test('a duplicated tab does not restore anything twice', () => {
  const whole = loadMyTalk();
  removeSlideAndSection(openPage());
  for (const tab of [openPage(), openPage()]) {
    tab.undo();
    tab.undo();
  }
  expect(loadMyTalk()).toEqual(whole);
});

test('another talk has nothing to undo', () => {
  const editor = openPage();
  removeSlideAndSection(editor);
  editor.load(() => fromTalk(SAMPLE_TALK));
  expect(openPage().removals).toEqual([]);
});

test('without storage for the session, Undo works on the same page', () => {
  vi.stubGlobal('sessionStorage', undefined);
  const [whole, editor] = [loadMyTalk(), openPage()];
  removeSlideAndSection(editor);
  editor.undo();
  editor.undo();
  expect(loadMyTalk()).toEqual(whole);
});
