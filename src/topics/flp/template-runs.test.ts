import { expect, test } from 'vitest';
import { CustomProtocolService } from './custom-service.ts';
import type { RecordedMove } from './engine/custom/record.ts';
import { TEMPLATES } from './engine/custom/templates.ts';

test('the recorded run of each template matches the search result', async () => {
  const runs: Record<string, readonly RecordedMove[]> = {};
  for (const { id, text } of TEMPLATES) {
    const answer = await new CustomProtocolService().check(text, () => {});
    if ('fault' in answer) throw new Error(`${id}: ${answer.fault}`);
    runs[id] = answer.moves;
  }
  await expect(formatRuns(runs)).toMatchFileSnapshot('compared/own-runs.json');
});

/** Formats JSON with one move per line, for readable diffs. */
function formatRuns(runs: Readonly<Record<string, readonly RecordedMove[]>>): string {
  const entries = Object.entries(runs).map(([id, moves]) => {
    const lines = moves.map((move) => `    ${JSON.stringify(move)}`);
    return `  ${JSON.stringify(id)}: [\n${lines.join(',\n')}\n  ]`;
  });
  return `{\n${entries.join(',\n')}\n}\n`;
}
