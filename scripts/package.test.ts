import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { ImportType, init, parse } from 'es-module-lexer';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { THOROUGH } from '#core/testing/thorough.ts';

/** A project elsewhere, in which the package is unpacked as npm does it. */
let project = '';
const installed = () => join(project, 'node_modules', 'lockstep');
const MAX_BYTES = 2e6;

/** The machine's own Node, which may be older than the project's. */
const PATH = process.env.PATH!.split(delimiter).filter((folder) => !/node_modules/.test(folder));
const run = (program: string, ...args: string[]): string =>
  execFileSync(program, args, {
    cwd: project,
    encoding: 'utf8',
    env: { ...process.env, PATH: PATH.join(delimiter) },
  });
const tsc = (...args: string[]) =>
  run(
    resolve('node_modules/.bin/node'),
    resolve('node_modules/@typescript/native/bin/tsc'),
    ...args,
  );

beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), 'lockstep-package-'));
  mkdirSync(installed(), { recursive: true });
  execFileSync('npm', ['pack', '--silent', '--pack-destination', project]);
  const [archive] = run('ls').match(/\S+\.tgz/)!;
  expect(statSync(join(project, archive)).size).toBeLessThan(MAX_BYTES);
  run('tar', '-xzf', archive, '--strip-components=1', '-C', installed());
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

test('needs no other package, and runs a command', () => {
  const manifest = JSON.parse(readFileSync(join(installed(), 'package.json'), 'utf8'));
  expect(manifest.dependencies).toBeUndefined();
  const orders = run(
    'node',
    join(installed(), manifest.bin.lockstep),
    'isolation',
    'orders',
    'doctors',
  );
  expect(JSON.parse(orders)).toMatchObject({ orders: 20, level: 'read-committed' });
});

const STEPS = `
import { findViolation, openTimeline, loadConfig, topics, type Topic } from 'lockstep';

const paxos: Topic | undefined = topics.find(({ id }) => id === 'paxos');
const scenario = await loadConfig(paxos!.scenarios[0]!);
const { engine, course, config, seed, maxFrames } = scenario;
let state = engine.init(config, seed);
let taken = 0;
for (; taken + 1 < maxFrames; taken++) {
  const action = course(state, { actionCount: taken, hasDeviated: false });
  if (action === null) break;
  state = engine.step(state, action).state;
}
const last: number = openTimeline(scenario).branches[0]!.frames.length - 1;
console.log(JSON.stringify({ taken, last, broken: findViolation(engine, state) }));
`;

test('runs in a browser, but for the command and its server', async () => {
  await init;
  const names = readdirSync(join(installed(), 'lib')).filter((name) => name.endsWith('.js'));
  const forNode = names.filter((name) =>
    parse(readFileSync(join(installed(), 'lib', name), 'utf8'))[0].some(
      ({ n: specifier, t: type }) => type === ImportType.Static && isBuiltin(specifier!),
    ),
  );
  expect(forNode.map((name) => name.replace(/-.{8}\.js$/, ''))).toEqual([
    'bin.js',
    'static-server',
  ]);
});

test('an engine is stepped to its end, with types that need nothing else', () => {
  const page = `
import { LockstepFigure } from 'lockstep/element';
import lockstep from 'lockstep/reveal';
const figure: LockstepFigure = document.createElement('lockstep-figure');
figure.step(2);
lockstep({ site: 'https://lockstep.example' }).id.toUpperCase();
`;
  writeFileSync(join(project, 'steps.ts'), STEPS);
  writeFileSync(join(project, 'page.ts'), page);
  const options = ['--strict', '--target', 'es2022', '--module', 'nodenext', '--types', ''];
  tsc(...options, 'steps.ts', 'page.ts');
  const { taken, last, broken } = JSON.parse(run('node', 'steps.js'));
  expect(taken).toBeGreaterThan(5);
  expect({ taken, broken }).toEqual({ taken: last, broken: null });
});

if (THOROUGH)
  test('the package uses nothing of JavaScript that Node 20 lacks', () => {
    const config = {
      extends: resolve('tsconfig.json'),
      files: ['index', 'bin'].map((name) => resolve(`src/package/${name}.ts`)),
      include: [],
      compilerOptions: {
        lib: ['ES2023', 'ES2024.String', 'DOM', 'DOM.Iterable'],
        typeRoots: [resolve('node_modules/@types')],
      },
    };
    writeFileSync(join(project, 'tsconfig.json'), JSON.stringify(config));
    expect(tsc('-p', 'tsconfig.json')).toBe('');
  });
