import { getPackageVersion, runC, runSpin } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { listInterleavings } from '../../../../kit/testing/search.ts';

const locate = (path: string) => new URL(path, import.meta.url);

const scripts = listInterleavings(['Aa', 'Bb', 'W']).map((script) => [script]);
const runs = runC(locate('grace.c'), ['-lurcu-mb', '-lurcu-common'], scripts);
writeRecording(locate('../recordings/liburcu.json'), getPackageVersion('liburcu-dev'), runs);

const searches = ['none', 'before', 'after'].map((grace, index) => ({
  config: { grace },
  spin: runSpin(locate('rcu.pml'), { GRACE: index }),
}));
writeRecording(locate('../recordings/spin.json'), getPackageVersion('spin'), searches);
