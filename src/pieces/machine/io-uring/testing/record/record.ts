import { release } from 'node:os';
import { fileURLToPath } from 'node:url';
import { getPackageVersion, inTemporaryDirectory } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const locate = (path: string) => new URL(path, import.meta.url);
const TRACED = 'trace=epoll_wait,read,write,io_uring_enter';

const runs = inTemporaryDirectory((run) => {
  run('gcc', ['-static', fileURLToPath(locate('echo.c')), '-luring', '-o', 'program']);
  const trace = (server: string, batch: number) =>
    run('strace', ['-e', TRACED, '-o', '|cat', './program', server, `${batch}`])
      .split('\n')
      .flatMap((line) => /^(\w+)\(.*= (\d+)$/.exec(line)?.slice(1).join(' ') ?? []);
  return [1, 2, 3, 4].map((batch) => ({
    batch,
    epoll: trace('epoll', batch),
    uring: trace('io_uring', batch),
  }));
});
const version = `Linux ${release().split('-')[0]}, ${getPackageVersion('liburing-dev')}`;
writeRecording(locate('../recordings/strace.json'), version, runs);
