import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Records how many broadcasts of hashicorp/memberlist miss a member. Needs Debian's `golang-go` and
 * the package below. The counts vary, since memberlist's choice of targets cannot be replayed.
 */
const PACKAGE = 'golang-github-hashicorp-memberlist-dev';
const MEMBERS = 40;
const BROADCASTS = 3000;

const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
const run = (program: string, args: readonly (string | number)[]): string =>
  execFileSync(program, args.map(String), { env, encoding: 'utf8' }).trim();

const version = /\t([\d.]+)/.exec(run('dpkg-query', ['--show', PACKAGE]))![1];
const program = join(import.meta.dirname, 'memberlist/main.go');
const recording = {
  referenceSystem: `memberlist ${version}`,
  date: new Date().toISOString().slice(0, 10),
  members: MEMBERS,
  broadcasts: BROADCASTS,
  results: [0, 30].map((lossPercent) => ({
    lossPercent,
    ...JSON.parse(run('go', ['run', program, MEMBERS, BROADCASTS, lossPercent])),
  })),
};
const text = `${JSON.stringify(recording, null, 2)}\n`;
writeFileSync(join(import.meta.dirname, '../memberlist.json'), text);
console.log(text);
