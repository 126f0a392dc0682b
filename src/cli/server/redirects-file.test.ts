import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseRedirects, resolveRedirect, toPattern } from './redirects-file.ts';

test('a rule matches a whole path, and keeps the names in it', () => {
  const rules = parseRedirects('# why\n/a/:topic/:name /b/:topic.png 301\n/a.png /c 301\n');
  expect(resolveRedirect(rules, '/a/nat/dies.dark.png')).toBe('/b/nat.png');
  expect(resolveRedirect(rules, '/a.png')).toBe('/c');
  for (const path of ['/a/nat', '/a/nat/dies/more', '/x/a.png', '/a-png'])
    expect(resolveRedirect(rules, path), path).toBeNull();
});

test('a line that is no rule is named', () => {
  for (const text of ['/a', '/a /b', 'a /b 301', '/a /b 200'])
    expect(() => parseRedirects(`\n${text}`)).toThrow(`Line 2 of _redirects is no rule: ${text}`);
});

test('the rules stay within what Cloudflare Pages reads: 100 with names in them', () => {
  const rules = parseRedirects(readFileSync('public/_redirects', 'utf8'));
  expect(rules.filter((rule) => toPattern(rule).includes('(?<')).length).toBeLessThan(100);
  expect(rules.length).toBeLessThan(2000);
});
