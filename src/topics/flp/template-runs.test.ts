import { expect, test } from 'vitest';
import { CustomProtocolService } from './custom-service.ts';
import { Program } from './engine/custom/program.ts';
import { createCustomProtocol } from './engine/custom/protocol.ts';
import { type RecordedMove, recordMoves } from './engine/custom/record.ts';
import { TEMPLATES } from './engine/custom/templates.ts';
import { applyEvent, createInitialConfiguration } from './engine/exact-configuration.ts';
import type { FlpEvent } from './engine/protocol.ts';

test('the recorded run of each template matches the search result', {
  timeout: 120_000,
}, async () => {
  const runs: Record<string, readonly RecordedMove[]> = {};
  for (const { id, text } of TEMPLATES) {
    const answer = await new CustomProtocolService().check(text, () => {});
    if ('fault' in answer) throw new Error(`${id}: ${answer.fault}`);
    runs[id] = id === 'own-rounds' ? await recordReleasedLoop(text, answer.moves) : answer.moves;
  }
  await expect(formatRuns(runs)).toMatchFileSnapshot('compared/own-runs.json');
});

/** Lap of `own-rounds` that released links point into, as process, round and value. */
const RELEASED_LAP = [
  [1, 1, '0'],
  [2, 1, '0'],
  [0, 1, '1'],
  [0, 2, '0'],
  [1, 2, '-'],
  [2, 2, '-'],
] as const;
const LAPS = 250;

/** Plays the released loop with real rounds and all late messages, and records its first lap. */
async function recordReleasedLoop(
  text: string,
  searched: readonly RecordedMove[],
): Promise<readonly RecordedMove[]> {
  const { verdict } = searched.find((move) => move.type === 'found')!;
  expect(verdict.fate.kind).toBe('loop');
  const program = await Program.compile(text);
  const protocol = createCustomProtocol(program);
  const inputs = [0, 0, 1] as const;
  const stem = inputs.map((_, p) => ({ p, message: null }));
  const listLap = (lap: number): FlpEvent[] =>
    RELEASED_LAP.map(([p, round, value]) => ({ p, message: `${round + 2 * lap} ${value}` }));
  let configuration = createInitialConfiguration(protocol, inputs);
  const play = (events: readonly FlpEvent[]): void => {
    for (const event of events) configuration = applyEvent(protocol, configuration, event);
  };
  play(stem);
  for (let lap = 0; lap < LAPS; lap += 1) {
    play(listLap(lap));
    const late = configuration.buffer.filter(
      ({ message }) => Number.parseInt(message, 10) <= 2 * lap + 2,
    );
    play(late.map(({ to, message }) => ({ p: to, message })));
  }
  expect(configuration.localStates.map(({ output }) => output)).toEqual([null, null, null]);
  const fate = { kind: 'loop', stem: stem.length, laps: LAPS } as const;
  return recordMoves(program, { ...verdict, fate, inputs, run: [...stem, ...listLap(0)] });
}

/** Formats JSON with one move per line, for readable diffs. */
function formatRuns(runs: Readonly<Record<string, readonly RecordedMove[]>>): string {
  const entries = Object.entries(runs).map(([id, moves]) => {
    const lines = moves.map((move) => `    ${JSON.stringify(move)}`);
    return `  ${JSON.stringify(id)}: [\n${lines.join(',\n')}\n  ]`;
  });
  return `{\n${entries.join(',\n')}\n}\n`;
}
