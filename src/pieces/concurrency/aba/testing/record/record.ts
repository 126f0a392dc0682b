import { getPackageVersion, runC, runSpin } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const locate = (path: string) => new URL(path, import.meta.url);

const cases = ['0', '1'].flatMap((isTagged) => ['0', '1', '2', '3'].map((n) => [isTagged, n]));
const runs = runC(locate('stack.c'), [], cases);
writeRecording(locate('../recordings/ck.json'), getPackageVersion('libck-dev'), runs);

const searches = [0, 1, 2].flatMap((tagBits) =>
  [false, true].map((countsPushes) => ({
    config: { tagBits, countsPushes },
    spin: runSpin(locate('stack.pml'), { TAG_BITS: tagBits, COUNTS_PUSHES: Number(countsPushes) }),
  })),
);
writeRecording(locate('../recordings/spin.json'), getPackageVersion('spin'), searches);
