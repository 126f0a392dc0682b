import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { PROGRAMS, ROWS } from '../../model.ts';

/** Each digit runs the next line of that transaction. */
const SCHEDULES = ['133113', '1233412134', '1231234214', '14334113', '33143141'];
const PAUSE_MS = 400;

const { instance, version } = await createTemplate();
await instance.start();
for (const row of ROWS) await instance.query(`CREATE TABLE ${row} ()`);

async function record(schedule: string): Promise<object> {
  const sessions = PROGRAMS.map(() => instance.connect());
  const remaining = PROGRAMS.map((program) => [...program]);
  const pids: number[] = [];
  for (const session of sessions) {
    pids.push((await session`SELECT pg_backend_pid() AS pid`)[0]!.pid);
    await session.unsafe("SET deadlock_timeout = '50ms'; BEGIN");
  }
  const aborted: number[] = [];
  const steps: object[] = [];
  for (const digit of schedule) {
    const transaction = Number(digit) - 1;
    const request = remaining[transaction]!.shift();
    const sql = request
      ? `LOCK TABLE ${request.row} IN ${request.mode === 'S' ? 'SHARE' : 'EXCLUSIVE'} MODE`
      : 'COMMIT';
    sessions[transaction]!.unsafe(sql).catch((error) => {
      if (error.code !== '40P01') throw error;
      aborted.push(transaction);
    });
    await sleep(PAUSE_MS);
    const blockers: number[][] = [];
    for (const pid of pids) {
      const json = await instance.query(`SELECT to_json(pg_blocking_pids(${pid}))::text`);
      blockers.push(
        JSON.parse(json!)
          .map((each: number) => pids.indexOf(each))
          .sort(),
      );
    }
    steps.push({ transaction, blockers, aborted: [...aborted] });
  }
  await Promise.all(sessions.map((session) => session.end()));
  return { schedule, steps };
}

const runs: object[] = [];
for (const schedule of SCHEDULES) runs.push(await record(schedule));
await instance.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
