import { expect, test } from 'vitest';
import { THOROUGH } from '#core/testing/thorough.ts';
import recordedRuns from '../compared/own-runs.json' with { type: 'json' };
import { MIN_LAPS, proveLap } from '../engine/custom/induction/prove-lap.ts';
import { Program } from '../engine/custom/program.ts';
import { createCustomProtocol } from '../engine/custom/protocol.ts';
import { type RecordedMove, recordMoves } from '../engine/custom/record.ts';
import { TEMPLATES } from '../engine/custom/templates.ts';
import type { FlpEvent } from '../engine/protocol.ts';
import { CustomProtocolService } from '../workers/custom-service.ts';

async function search(text: string): Promise<readonly RecordedMove[]> {
  const answer = await new CustomProtocolService().check(text, () => {});
  if ('fault' in answer) throw new Error(answer.fault);
  return answer.moves;
}

test('the recorded run of each template matches the search result', {
  timeout: 120_000,
}, async () => {
  const runs: Record<string, readonly RecordedMove[]> = {};
  for (const { id, text } of TEMPLATES) {
    runs[id] = id === 'own-rounds' ? await recordReleasedLoop(text) : await search(text);
  }
  await expect(formatRuns(runs)).toMatchFileSnapshot('../compared/own-runs.json');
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
/** The other messages of that lap, which arrive too late to have an effect. */
const LATE_MESSAGES = [
  [0, 1, '0'],
  [1, 1, '1'],
  [2, 1, '0'],
  [0, 2, '-'],
  [1, 2, '-'],
  [2, 2, '0'],
] as const;

/** Proves the released loop, with its late messages after each lap, and records its first lap. */
async function recordReleasedLoop(text: string): Promise<readonly RecordedMove[]> {
  // The search only supplies the count of configurations, and takes seconds.
  const searched = THOROUGH ? await search(text) : (recordedRuns['own-rounds'] as RecordedMove[]);
  const { verdict } = searched.find((move) => move.type === 'found')!;
  expect(verdict.fate.kind).toBe('loop');
  const program = await Program.compile(text);
  const protocol = createCustomProtocol(program);
  const inputs = [0, 0, 1] as const;
  const stem = inputs.map((_, p) => ({ p, message: null }));
  const laps = Array.from({ length: MIN_LAPS }, (_, lap): FlpEvent[] =>
    [...RELEASED_LAP, ...LATE_MESSAGES].map(([p, round, value]) => ({
      p,
      message: `${round + 2 * lap} ${value}`,
    })),
  );
  expect(proveLap(protocol, { inputs, stem, laps })).toEqual({ numbers: 'rising' });
  const fate = { kind: 'loop', stem: stem.length, induction: 'rising' } as const;
  return recordMoves(program, {
    ...verdict,
    fate,
    inputs,
    run: [...stem, ...laps[0]!.slice(0, RELEASED_LAP.length)],
  });
}

/** Formats JSON with one move per line, for readable diffs. */
function formatRuns(runs: Readonly<Record<string, readonly RecordedMove[]>>): string {
  const entries = Object.entries(runs).map(([id, moves]) => {
    const lines = moves.map((move) => `    ${JSON.stringify(move)}`);
    return `  ${JSON.stringify(id)}: [\n${lines.join(',\n')}\n  ]`;
  });
  return `{\n${entries.join(',\n')}\n}\n`;
}
