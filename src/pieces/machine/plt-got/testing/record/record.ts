import { mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getPackageVersion, inTemporaryDirectory } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const locate = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const LOOKUP = /symbol=(parse|report); +lookup in file=(\S+)/g;

const configs = ['lazy', 'now'].flatMap((binding) =>
  ['old', 'new', 'preload'].map((libraries) => ({ binding, libraries })),
);

const runs = inTemporaryDirectory((run, directory) => {
  const compileLibrary = (path: string, ...flags: string[]) =>
    run('gcc', ['-shared', '-fPIC', ...flags, locate('library.c'), '-o', path]);
  for (const name of ['old', 'new']) mkdirSync(join(directory, name));
  compileLibrary('old/libwork.so');
  compileLibrary('new/libwork.so', '-DHAS_REPORT');
  compileLibrary('libhook.so');
  const flags = ['-no-pie', '-fcf-protection=none', '-Wl,-z,lazy'];
  run('gcc', [...flags, locate('app.c'), '-Lnew', '-lwork', '-o', 'app']);

  return configs.map((config) => {
    const environment = [
      `LD_LIBRARY_PATH=${config.libraries === 'old' ? 'old' : 'new'}`,
      `LD_PRELOAD=${config.libraries === 'preload' ? './libhook.so' : ''}`,
      `LD_BIND_NOW=${config.binding === 'now' ? '1' : ''}`,
      'LD_DEBUG=symbols',
    ];
    const commands = [`set exec-wrapper env ${environment.join(' ')}`, 'set args 2>log'];
    const options = commands.flatMap((command) => ['-ex', command]);
    const output = run('gdb', ['-batch', '-nx', ...options, '-x', locate('trace.py'), './app']);
    const lookups = [...readFileSync(join(directory, 'log'), 'utf8').matchAll(LOOKUP)].map(
      ([, symbol, file]) => `${symbol} ${basename(file!)}`,
    );
    return { config, ...JSON.parse(output.trim().split('\n').at(-1)!), lookups };
  });
});
const url = new URL('../recordings/glibc.json', import.meta.url);
writeRecording(url, getPackageVersion('libc6'), runs);
