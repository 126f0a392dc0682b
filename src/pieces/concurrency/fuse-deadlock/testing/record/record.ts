import { release } from 'node:os';
import { getPackageVersion, runC, runSpin } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { listInterleavings } from '../../../../kit/testing/search.ts';

const locate = (path: string) => new URL(path, import.meta.url);

const scripts = listInterleavings(['LRP', 'NN']).map((script) => [script]);
const runs = runC(locate('mount.c'), ['-I/usr/include/fuse3', '-lfuse3'], scripts);
const version = `Linux ${parseFloat(release())}, ${getPackageVersion('libfuse3-dev')}`;
writeRecording(locate('../recordings/linux.json'), version, runs);

const searches = ['one', 'two', 'handler', 'dedicated'].flatMap((daemon, index) =>
  [1, 2].map((lookups) => ({
    config: { daemon, lookups },
    spin: runSpin(locate('daemon.pml'), { DAEMON: index, LOOKUPS: lookups }),
  })),
);
writeRecording(locate('../recordings/spin.json'), getPackageVersion('spin'), searches);
