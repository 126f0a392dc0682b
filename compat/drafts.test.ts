import { describe, expect, test } from 'vitest';
import { Program } from '#topics/flp/engine/custom/program.ts';
import { DraftStore } from '#topics/flp/figures/write/drafts.ts';
import { parseFragment } from '#topics/flp/figures/write/link.ts';
import { isBuiltIn } from '#topics/flp/figures/write/tabs.ts';
import { runInBrowser } from './browser.ts';
import type { RecordedDraft } from './recorders/drafts.ts';
import { listEntries } from './records.ts';

describe.each(listEntries<RecordedDraft>('drafts'))(
  'code that %s stored in the FLP tab “%s”',
  (_, id, { browser, value }) => {
    test('loads with its earlier versions', () => {
      const store = new DraftStore({ getStorage: () => localStorage, now: Date.now, isBuiltIn });
      expect(runInBrowser(browser, () => store.read(id)).result).toMatchObject(value);
    });

    test('opens from its link', () => {
      const { hash } = new URL(browser.address!, 'https://lockstep.example');
      expect(parseFragment(hash)).toMatchObject({ tab: { id }, code: value.text });
    });

    test('compiles', async () => {
      await expect(Program.compile(value.text!)).resolves.toBeInstanceOf(Program);
    });
  },
);
