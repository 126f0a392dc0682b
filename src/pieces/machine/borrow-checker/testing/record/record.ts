import { execFileSync, spawnSync } from 'node:child_process';
import { writeRecording } from '#core/testing/recorder.ts';

const TEXTS: Readonly<Record<string, string>> = {
  borrow: 'let a = &v[0];',
  show: 'show(a);',
  borrowMut: 'let b = &mut v;',
  push: 'b.push(4);',
};
/** Lines of each function: its start, five statements and its end. */
const FUNCTION_LINES = 7;

const permute = (items: readonly string[]): string[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, i) => permute(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

const orders = permute([...Object.keys(TEXTS), 'direct']).filter(
  (order) =>
    order.indexOf('borrow') < order.indexOf('show') &&
    order.indexOf('borrowMut') < order.indexOf('push'),
);
const programs = ['len', 'push'].flatMap((method) =>
  ['last-use', 'block'].flatMap((loanEnd) =>
    orders.map((order) => ({ config: { method, loanEnd }, order })),
  ),
);

const source = programs.flatMap(({ config: { method, loanEnd }, order }, i) => [
  `pub fn f${i}() { let mut v = vec![1, 2, 3];`,
  ...order.map((name) => TEXTS[name] ?? (method === 'len' ? 'v.len();' : 'v.push(5);')),
  loanEnd === 'block' ? 'show(a); b.len(); }' : '}',
]);
const { stderr } = spawnSync(
  'rustc',
  [
    '-',
    '--edition=2021',
    '--crate-type=lib',
    '--error-format=short',
    '--emit=metadata=-',
    '-Awarnings',
  ],
  { input: [...source, 'fn show(a: &i32) { println!("{a}"); }'].join('\n'), encoding: 'utf8' },
);
const errors = [...stderr.matchAll(/:(\d+):\d+: error\[(E\d+)\]/g)].map(([, line, code]) => ({
  program: Math.floor((Number(line) - 1) / FUNCTION_LINES),
  text: `${(Number(line) - 1) % FUNCTION_LINES}:${code}`,
}));

const runs = programs.map((program, i) => ({
  ...program,
  errors: errors.filter((error) => error.program === i).map(({ text }) => text),
}));
const version = execFileSync('rustc', ['--version'], { encoding: 'utf8' }).trim();
writeRecording(new URL('../recordings/rustc.json', import.meta.url), version, runs);
