import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHeaders } from '../../src/cli/server/headers-file.ts';

const site = readFileSync('deploy/nginx/lockstep.conf', 'utf8').replaceAll(/#.*/g, '');
const names = new Set(
  parseHeaders(readFileSync('public/_headers', 'utf8')).flatMap(({ headers }) =>
    headers.map(([name]) => name),
  ),
);

const generate = (...flags: string[]) =>
  spawnSync(process.execPath, ['scripts/nginx-headers.ts', ...flags, 'public/_headers'], {
    encoding: 'utf8',
  });
const listMatches = (text: string, pattern: RegExp) =>
  new Set([...text.matchAll(pattern)].map(([, match]) => match));
const listSent = (text: string) => listMatches(text, /add_header (\S+)/g);

test('all headers are set inside the site’s own server, from variables that are defined', () => {
  const { stdout, stderr } = generate('--maps-only');
  const [outside, server] = site.split(/^server \{/m);
  expect(listSent(stdout + outside)).toEqual(new Set());
  expect(listSent(server!)).toEqual(names);
  expect(listMatches(server!, /(\$lockstep_\w+)/g)).toEqual(
    listMatches(stdout + outside, /^map \$uri (\S+)/gm),
  );
  expect(stderr).toBe('');
});

test('without its flag the command fails, and writes a file that nginx rejects', () => {
  const { stdout, stderr, status } = generate();
  expect(status).toBe(2);
  expect(stderr).toContain('--maps-only');
  // A directive must end with a semicolon or a block.
  expect(stdout).toMatch(/^Error[^;{]+$/);
});
