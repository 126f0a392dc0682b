/** Records the reference counts of a qcow2 image with snapshots. Needs Debian's `qemu-utils`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EngineAction } from '#core/engine.ts';
import { createDraw } from '#core/random.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { nameSnapshot, snapshotEngine } from '../../engine.ts';
import { LETTERS } from '../../model.ts';
import piece from '../../piece.ts';

type Action = EngineAction<typeof snapshotEngine>;

const CLUSTER = 4096;
/** Position of the reference count table's offset in a qcow2 header. */
const TABLE_FIELD = 48;
const folder = mkdtempSync(join(tmpdir(), 'qcow2-'));
const image = join(folder, 'image.qcow2');
const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { encoding: 'utf8' });

/** Fills each block of a range with its letter. */
function write(first: number, last: number): void {
  const commands = LETTERS.map(
    (letter, i) => `write -P ${letter.charCodeAt(0)} ${i * CLUSTER} ${CLUSTER}`,
  ).slice(first, last + 1);
  run('qemu-io', ...commands.flatMap((command) => ['-c', command]), image);
}

/** Lists the letter and the reference count of each data cluster that is in use. */
function readCounts(): string {
  const bytes = readFileSync(image);
  const counts = Number(bytes.readBigUInt64BE(Number(bytes.readBigUInt64BE(TABLE_FIELD))));
  const entries: string[] = [];
  for (let i = 0; i < bytes.length / CLUSTER; i++) {
    const content = bytes.toString('latin1', i * CLUSTER, (i + 1) * CLUSTER);
    const letter = LETTERS.find((each) => content === each.repeat(CLUSTER));
    const count = bytes.readUInt16BE(counts + 2 * i);
    if (letter && count > 0) entries.push(`${letter}${count}`);
  }
  return entries.sort().join(' ');
}

function record(actions: readonly Action[]) {
  run('qemu-img', 'create', '-f', 'qcow2', '-o', `cluster_size=${CLUSTER}`, image, '32K');
  write(0, LETTERS.length - 1);
  let state = snapshotEngine.init({ changed: 5 }, 1);
  const counts = actions.map((action) => {
    if (action.type === 'write') write(action.first, action.last);
    else {
      const index = 'snapshot' in action ? action.snapshot : state.store.snapshots.indexOf(null);
      const flag = { snapshot: '-c', delete: '-d', restore: '-a' }[action.type];
      run('qemu-img', 'snapshot', flag, nameSnapshot(index), image);
    }
    state = snapshotEngine.step(state, action).state;
    return readCounts();
  });
  return { actions, counts };
}

/** Draws legal actions, and favours snapshots so that most writes meet a shared block. */
function drawHistory(seed: number): readonly Action[] {
  const draw = createDraw(seed);
  let state = snapshotEngine.init({ changed: 5 }, 1);
  return Array.from({ length: 20 }, () => {
    const legal = snapshotEngine.enabled(state);
    const action = legal[draw(4) === 0 ? 0 : draw(legal.length)]!;
    state = snapshotEngine.step(state, action).state;
    return action;
  });
}

const scenario = piece.scenarios[0]!;
const figure = computeFrames(scenario, createMainRun(scenario)).flatMap(
  ({ action }) => action ?? [],
);
const histories = [figure as Action[], ...Array.from({ length: 10 }, (_, i) => drawHistory(i + 1))];
const version = run('qemu-img', '--version').split('\n')[0]!;
writeRecording(
  new URL('../recordings/qcow2.json', import.meta.url),
  version,
  histories.map(record),
);
rmSync(folder, { recursive: true });
