import { describe, expect, test } from 'vitest';
import { computeFrames, createMainRun, labelFrames } from '../../../lab/timeline.ts';
import { logScenarios } from '../log-scenarios.ts';
import { type LogFrame, logView } from './log-view.ts';

const scenario = logScenarios.find((s) => s.id === 'multi-paxos')!;
const frames = computeFrames(scenario, createMainRun(scenario)) as readonly LogFrame[];
const labels = labelFrames(scenario, frames);
const at = (label: string) => logView(frames[labels[label]!]!);

describe('the log figure', () => {
  test('at the quorum it says what the leader has to put into each slot', () => {
    const { columns, rows, heard } = at('gap');
    expect(rows.filter((row) => row.leads).map((row) => row.name)).toEqual(['R1']);
    expect(heard).toBe('R1 has heard R1, R2 and R3: a quorum.');
    expect(columns.map((c) => `${c.plan!.word} ${c.plan!.value}`)).toEqual([
      'known x=1',
      'known y=2',
      'fill no-op',
      'copy x=4',
      'copy y=5',
      'next z=3',
      'free null',
    ]);
    expect(columns.map((c) => c.status)).toEqual([
      ...['chosen', 'chosen', 'gap', 'unknown', 'voted', 'open', 'open'],
    ]);
  });

  test('a gap is hatched only where a member has nothing', () => {
    expect(at('gap').rows.map((row) => row.cells[2]!.gap)).toEqual([false, true, true, true, true]);
  });

  test('chosen is not known: after the crash nobody has a lock on slot 4', () => {
    const { rows, columns } = at('chosen-unknown');
    expect(rows.some((row) => row.leads)).toBe(false);
    expect(columns[3]!.word).toBe('unknown');
    expect(rows.every((row) => !row.cells[3]!.known)).toBe(true);
    expect(rows.filter((row) => row.cells[3]!.solid).map((row) => row.name)).toEqual([
      ...['R0', 'R1', 'R2'],
    ]);
  });

  test('in the end everyone has applied all', () => {
    const { rows, waiting } = at('caught-up');
    expect(rows.every((row) => row.prefix === 7)).toBe(true);
    expect(rows[0]!.cells[2]).toMatchObject({ value: 'no-op', known: true });
    expect(waiting).toEqual([]);
  });

  test('a hole keeps a member from applying what it knows', () => {
    const late = logScenarios.find((s) => s.id === 'learner-late')!;
    const run = computeFrames(late, createMainRun(late)) as readonly LogFrame[];
    const hole = run[labelFrames(late, run).hole!]!;
    expect(logView(hole).rows[2]).toMatchObject({ applied: '1 applied', prefix: 1 });
  });
});
