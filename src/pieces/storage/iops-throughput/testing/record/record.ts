/** Measures a throttled QEMU block device with fio. Needs Debian's `fio` and `qemu-utils`. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { writeRecording } from '#core/testing/recorder.ts';
import { DEVICES, getServiceTime, listDepths, SIZES, type Workload } from '../../model.ts';

/** `slowdown` is the factor by which QEMU's device is slower, so that the host's delays hardly matter. */
const SETUPS = {
  gp3: {
    file: 'fio.json',
    slowdown: 200,
    workloads: SIZES.flatMap((size) => listDepths(DEVICES.gp3).map((depth) => ({ depth, size }))),
  },
  nvme: {
    file: 'fio-nvme.json',
    slowdown: 8000,
    workloads: [
      ...listDepths(DEVICES.nvme).map((depth) => ({ depth, size: 8 })),
      ...[32, 256].map((size) => ({ depth: 32, size })),
    ],
  },
};
/** Most requests that qemu-nbd serves at once on one connection. */
const CONNECTION_DEPTH = 16;

const name = process.argv[2];
if (name !== 'gp3' && name !== 'nvme') throw new Error('Pass the device: gp3 or nvme.');
const [device, { file, slowdown, workloads }] = [DEVICES[name], SETUPS[name]];

async function run({ depth, size }: Workload) {
  const jobs = Math.ceil(depth / CONNECTION_DEPTH);
  const folder = mkdtempSync(join(tmpdir(), 'fio-'));
  const [socket, report] = [join(folder, 'nbd'), join(folder, 'report.json')];
  const limits = `x-iops-total=${device.maxIops / slowdown},x-bps-total=${(device.bandwidth * 2 ** 20) / slowdown}`;
  const delay = Math.round(getServiceTime(device, size) * slowdown * 1e6);
  const server = spawn('qemu-nbd', [
    ...['--socket', socket, '--persistent', '--read-only', `--shared=${jobs}`],
    ...['--object', `throttle-group,id=limits,${limits}`],
    '--image-opts',
    `driver=throttle,throttle-group=limits,file.driver=null-co,file.latency-ns=${delay}`,
  ]);
  try {
    for (let attempt = 0; attempt < 100 && !existsSync(socket); attempt++) await sleep(100);
    await promisify(execFile)('fio', [
      ...['--name=read', '--ioengine=nbd', `--uri=nbd+unix:///?socket=${socket}`, '--rw=randread'],
      ...[`--bs=${size}k`, `--iodepth=${depth / jobs}`, `--numjobs=${jobs}`, '--group_reporting'],
      ...['--size=1g', '--time_based', '--ramp_time=30'],
      ...['--runtime=240', '--output-format=json', `--output=${report}`],
    ]);
    const { iops, lat_ns } = JSON.parse(readFileSync(report, 'utf8')).jobs[0].read;
    return { depth, size, slowdown, iops, latency: lat_ns.mean / 1e6 };
  } finally {
    if (server.kill()) await once(server, 'exit');
    rmSync(folder, { recursive: true });
  }
}

// Each workload has its own device and mostly waits, so all can run at once.
const runs = await Promise.all(workloads.map(run));
const version = ['fio', 'qemu-nbd']
  .map((program) => execFileSync(program, ['--version'], { encoding: 'utf8' }).split('\n')[0])
  .join(', ');
writeRecording(new URL(`../recordings/${file}`, import.meta.url), version, runs);
