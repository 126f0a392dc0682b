import { release } from 'node:os';
import { getPackageVersion, runC } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { runCachegrind } from '../../../../kit/testing/cachegrind.ts';

const locate = (path: string) => new URL(path, import.meta.url);

/** A fully associative cache with four page-sized lines behaves like a TLB with four entries. */
function measure(pages: string, size: number) {
  const lines = [...pages].map((page) => `add pages+${4096 * Number(page) + 0x123}, %bl`);
  const flags = [`--D1=${4 * size},4,${size}`, `--LL=${16 * size},16,${size}`];
  const counts = runCachegrind(lines, '.data; .balign 4096; pages: .skip 0x8000', flags);
  return { pages, size, missed: counts.map(({ D1mr }) => D1mr).join('') };
}

const loops = [3, 4, 5, 6].map((count) => '012345'.slice(0, count).repeat(3));
const irregular = ['012304051020', '010203040506'];
const runs = [...loops, ...irregular].flatMap((pages) =>
  [2 ** 12, 2 ** 21].map((size) => measure(pages, size)),
);
writeRecording(locate('../recordings/cachegrind.json'), getPackageVersion('valgrind'), runs);

const bits = Array.from({ length: 35 }, (_, i) => [`${12 + i}`]);
const tables = runC(locate('tables.c'), [], bits);
writeRecording(locate('../recordings/linux.json'), `Linux ${release().split('-')[0]}`, tables);
