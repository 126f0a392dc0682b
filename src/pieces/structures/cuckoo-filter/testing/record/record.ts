/** Records a cuckoo filter in Go. Needs Debian's `golang-go` and the package below. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { getDebianVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const PACKAGE = 'golang-github-seiflotfy-cuckoofilter-dev';

const output = execFileSync('go', ['run', join(import.meta.dirname, 'main.go')], {
  env: { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' },
  encoding: 'utf8',
});
writeRecording(
  new URL('../recordings/cuckoofilter.json', import.meta.url),
  `seiflotfy/cuckoofilter ${getDebianVersion(PACKAGE)}`,
  JSON.parse(output),
);
