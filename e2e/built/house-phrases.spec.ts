import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';

/** Private phrases that have a standard term, as patterns, each with that term. */
const HOUSE_PHRASES: Readonly<Record<string, string>> = {
  '(?:fall(?:s|en)?|fell|go(?:es|ne)?|went) silent': 'crashes, or stops responding',
  'for good[.,:;”]': 'permanently',
  'doz(?:es?|ed) off': 'pauses',
  'a sleeper': 'a paused process',
  'mend(?:s|ed)? (?:it|that|the)': 'fix',
  'st(?:ands|ood) still': 'stalls',
  'by chance': 'at random',
  'unless told': 'default',
  'held against': 'tested against',
  'what to do on Monday': 'In practice',
  'drown(?:s|ed)': 'enters a retry storm',
  'works for nobody': 'wasted work',
  'like clockwork': 'at a constant rate',
  '(?:sloping|upright) edge': 'tipping point, recovery threshold',
  'cut it everywhere': 'try every crash point',
  'never wakes': 'crashes',
  'safe to repeat': 'idempotent',
  'write beside it': 'write to a temporary file',
  'any disk[.,:;”]': 'worst-case file system',
  'lines can fall': 'statements can interleave',
  'ruins? it': 'cause an anomaly',
  'this must hold': 'invariant',
  'second try': 'second attempt, retry or hedged request',
  'notes it down': 'appends to its log',
  'call(?:s|ed)? (?:it )?saved': 'commits',
  'saved (?:entry|write)': 'committed entry',
  'stands for (?:term|election)': 'becomes a candidate',
  'change of (?:the )?members\\b': 'membership change',
  'without a cable': 'partitioned',
  'the wanderer': 'the disruptive server',
  'lame duck': 'a leader that cannot write',
  'rightmost rule': 'highest-numbered accepted proposal',
  'both ends possible': 'bivalent',
  'places to look': 'read amplification',
  'hangs under': 'is a child of',
  'the line is down': 'network partition',
  'needs no talk': 'needs no coordination',
  'the one who decides': 'coordinator',
  'beat the engine': 'games',
  'the engine (?:has looked|cannot look)': 'the search',
  'our engine': 'our simulation',
  '(?:nothing|the game) was judged': 'analysed, checked',
  'is no (?:move|list of)': 'is not a',
  'this would do': 'a valid line',
  'stays on your machine': 'is not uploaded',
  'right at once': 'first attempt',
  'what happened to you\\?': 'paste a log, a query or code',
};

const pattern = new RegExp(`\\b(?:${Object.keys(HOUSE_PHRASES).join('|')})(?![a-z])`, 'gi');

/** Creates a filter that removes style sheets already seen, since most of a page is repeated CSS. */
function createStyleFilter(): (text: string) => string {
  const seen = new Set<string>();
  return (text) =>
    text.replaceAll(/<style[^>]*>[^<]*<\/style>/g, (style) => {
      if (seen.has(style)) return '';
      seen.add(style);
      return style;
    });
}

// Scripts are included, because captions and answers are composed in the browser.
test('no page, feed or script of the built site has a house phrase', () => {
  const files = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter(
    (file) => /\.(?:html|xml|json|js)$/.test(file) && !file.startsWith('pagefind'),
  );
  expect(files.length).toBeGreaterThan(1_000);
  const found = new Map<string, string>();
  const removeKnownStyles = createStyleFilter();
  for (const file of files) {
    const text = removeKnownStyles(readFileSync(`dist/${file}`, 'utf8'));
    for (const { 0: phrase, index } of text.matchAll(pattern)) {
      found.set(text.slice(index - 25, index + phrase.length + 25), file);
    }
  }
  expect([...found].map(([context, file]) => `${file}: ${context}`)).toEqual([]);
});
