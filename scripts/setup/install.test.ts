import { execFile, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import lockfile from '../../package-lock.json' with { type: 'json' };
import { createStamp, installAll, installAnew, installPackages, planInstall } from './install.mjs';

const SITE = ['astro'];
let folder: string;

const writeManifest = (astro: string, scripts = {}) =>
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ scripts, devDependencies: { astro, vitest: '1.0.0' } }),
  );
function recordInstall(names: string[] | null) {
  mkdirSync(join(folder, 'node_modules'));
  writeFileSync(join(folder, 'node_modules', '.package-lock.json'), '{}');
  writeFileSync(join(folder, 'node_modules', '.lockstep-installed'), createStamp(folder, names));
}
/** Returns the plans of `npm start` and of `npm test`. */
const plan = () => [planInstall(folder, SITE), planInstall(folder, null)];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'install-'));
  writeManifest('1.0.0');
});
afterEach(() => rmSync(folder, { recursive: true }));

test('in a fresh clone, each command installs what it needs', () => {
  expect(plan()).toEqual(['some', 'all']);
});

test('after the site’s packages, only the tests install more', () => {
  recordInstall(SITE);
  expect(plan()).toEqual(['nothing', 'all']);
  writeManifest('2.0.0');
  expect(plan()).toEqual(['some', 'all']);
});

test('after all packages, a new version is installed without removing the tools', () => {
  recordInstall(null);
  writeManifest('1.0.0', { added: 'true' });
  expect(plan()).toEqual(['nothing', 'nothing']);
  writeManifest('2.0.0');
  expect(plan()).toEqual(['all', 'all']);
});

test('packages from a plain `npm install` are not removed', () => {
  mkdirSync(join(folder, 'node_modules'));
  expect(plan()).toEqual(['all', 'all']);
});

test('the manifest decides on every install script, which npm 12 would otherwise block', () => {
  const withScripts = Object.entries(lockfile.packages)
    .filter(([path, entry]) => path !== '' && 'hasInstallScript' in entry)
    .map(([path]) => path.split('node_modules/').at(-1));
  expect(Object.keys(manifest.allowScripts)).toEqual(expect.arrayContaining(withScripts));
});

describe('with a stand-in for npm', () => {
  const NPM = `
    const fs = require('node:fs');
    const { OUTCOME } = process.env;
    fs.appendFileSync(__dirname + '/calls', 'install;');
    if (OUTCOME === 'offline') process.exit(1);
    fs.mkdirSync('node_modules', { recursive: true });
    if (OUTCOME === 'interrupted') {
      fs.writeFileSync('node_modules/half-written', '');
      process.kill(process.ppid, 'SIGKILL');
      process.exit(1);
    }
    fs.writeFileSync('node_modules/.package-lock.json', '{}');`;
  const SCRIPT = `(await import('${import.meta.resolve('./install.mjs')}')).installPackages('.', null, () => {})`;
  const INSTALL_ARGS = ['--input-type=module', '-e', SCRIPT];
  const names = SITE;

  beforeEach(() => {
    writeFileSync(join(folder, 'npm-cli.js'), NPM);
    vi.stubEnv('npm_execpath', join(folder, 'npm-cli.js'));
  });
  afterEach(() => vi.unstubAllEnvs());

  test('the site still starts after the tools could not be downloaded', async () => {
    await installAnew(folder, names);
    vi.stubEnv('OUTCOME', 'offline');
    await expect(installAll(folder)).rejects.toThrow('npm install');
    expect([planInstall(folder, names), planInstall(folder, null)]).toEqual(['nothing', 'all']);
  });

  test('commands that start together install once', async () => {
    const start = () => promisify(execFile)(process.execPath, INSTALL_ARGS, { cwd: folder });
    await Promise.all([start(), start(), start()]);
    expect(readFileSync(join(folder, 'calls'), 'utf8')).toBe('install;');
  });

  test('an install waits for the claim of a running process until it expires', async () => {
    const claims = join(folder, '.cache', 'install-lock');
    mkdirSync(claims, { recursive: true });
    const claim = join(claims, String(process.ppid));
    writeFileSync(claim, '');
    const log = vi.fn((_: string) => utimesSync(claim, 0, 0));
    await installPackages(folder, names, log);
    expect(log.mock.calls[0]![0]).toContain(String(process.ppid));
    expect(planInstall(folder, names)).toBe('nothing');
  });

  test('beside a running server, only a command that installs asks for a restart', async () => {
    await installAnew(folder, names);
    mkdirSync(join(folder, '.astro'));
    writeFileSync(join(folder, '.astro', 'dev.json'), JSON.stringify({ pid: process.pid }));
    const log = vi.fn();
    await installPackages(folder, names, log);
    expect(log).not.toHaveBeenCalled();
    await installPackages(folder, null, log);
    expect(log).toHaveBeenLastCalledWith(expect.stringMatching(/restart/i));
  });

  test('a killed install does not block the next, which replaces its files', async () => {
    await installAnew(folder, names);
    const env = { ...process.env, OUTCOME: 'interrupted' };
    spawnSync(process.execPath, INSTALL_ARGS, { cwd: folder, env });
    const leftover = join(folder, 'node_modules', 'half-written');
    expect([existsSync(leftover), planInstall(folder, names)]).toEqual([true, 'some']);
    await installPackages(folder, null, () => {});
    expect([existsSync(leftover), planInstall(folder, null)]).toEqual([false, 'nothing']);
  });
});

test('a Node that is too old gets one line with both versions', () => {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '24.18.1' })`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${pretend}`, join(import.meta.dirname, '..', 'setup.mjs')],
    { encoding: 'utf8' },
  );
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
  expect(stderr).toMatch(/^[^\n]*Node 26[^\n]*24\.18\.1[^\n]*\n$/);
});
