import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inTemporaryDirectory } from '#core/testing/programs.ts';

/** Counts by the name of Cachegrind's event, such as `D1mr` for reads that miss the data cache. */
type Counts = Readonly<Record<string, number>>;

const START = '.globl _start; .type _start, @function; _start:';
/** Valgrind reads line numbers only if the program has a sized function and a data section. */
const EXIT = 'mov $60, %eax; xor %edi, %edi; syscall; .size _start, .-_start; .data; .quad 0';

/**
 * Runs lines of x86-64 assembly under Cachegrind, and returns the counts of each line. The program
 * has no C library, so that it starts with empty caches. `data` follows its last instruction.
 */
export const runCachegrind = (lines: readonly string[], data: string, flags: readonly string[]) =>
  inTemporaryDirectory((run, directory): Counts[] => {
    const source = [START, ...lines, EXIT, data, ''].join('\n');
    writeFileSync(join(directory, 'program.s'), source);
    run('gcc', ['-g', '-nostdlib', '-static', 'program.s', '-o', 'program']);
    const options = ['--tool=cachegrind', '--log-file=log', '--cachegrind-out-file=counts'];
    run('valgrind', [...options, '--cache-sim=yes', ...flags, './program']);
    const output = readFileSync(join(directory, 'counts'), 'utf8').split('\n');
    const getFields = (first: string) =>
      output
        .find((line) => line.startsWith(`${first} `))!
        .trim()
        .split(' ')
        .slice(1);
    return lines.map((_, index) => {
      const counts = getFields(`${index + 2}`).map(Number);
      return Object.fromEntries(getFields('events:').map((event, i) => [event, counts[i]!]));
    });
  });
