import { importFile } from '#core/testing/import-file.ts';
import type { Draft } from '#topics/flp/figures/write/drafts.ts';
import { type BrowserState, runInBrowser } from '../browser.ts';
import type { Item } from '../records.ts';

/** A reader's code in one tab of the FLP exercises. Its key is the tab's ID. */
export interface RecordedDraft {
  /** The address is the copied link, which contains the code. */
  readonly browser: BrowserState;
  /** What the release read from the storage. */
  readonly value: Omit<Draft, 'version'>;
}

const REPLACED_AT = Date.UTC(2026, 11, 30);

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> =>
    importFile(checkout, 'src/topics/flp', path);
  return {
    ...(await load<typeof import('#topics/flp/listing.ts')>('listing.ts')),
    ...(await load<typeof import('#topics/flp/figures/write/drafts.ts')>(
      'figures/write/drafts.ts',
    )),
    ...(await load<typeof import('#topics/flp/figures/write/link.ts')>('figures/write/link.ts')),
    ...(await load<typeof import('#topics/flp/figures/write/tabs.ts')>('figures/write/tabs.ts')),
  };
}

/** Stores an attempt in each tab, replaces it by a solution, and marks every second tab as solved. */
export async function record(checkout: string): Promise<readonly Item<RecordedDraft>[]> {
  const { DraftStore, TABS, exercisePage, formatFragment, isBuiltIn } = await loadModules(checkout);
  const openStore = () =>
    new DraftStore({ getStorage: () => localStorage, now: () => REPLACED_AT, isBuiltIn });
  const drafts: Record<string, RecordedDraft> = {};
  for (const [i, tab] of TABS.entries()) {
    const text = `// Zoë & “a+b” #1 🙂\n${tab.exercise?.solution ?? tab.starter}`;
    const address = exercisePage.path + formatFragment(tab, text);
    const { browser } = runInBrowser({ address }, () => {
      const store = openStore();
      store.edit(tab.id, `// A first attempt at ${tab.id}`);
      store.replace(tab.id, text);
      if (i % 2 === 0) store.markSolved(tab.id);
    });
    const { version: _, ...value } = runInBrowser(browser, () => openStore().read(tab.id)).result;
    drafts[tab.id] = { browser, value };
  }
  return Object.entries(drafts);
}
