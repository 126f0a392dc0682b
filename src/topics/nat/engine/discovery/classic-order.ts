import { isSameEndpoint } from '../net/address.ts';
import type { TestId, TestRun } from './tests.ts';

/**
 * RFC 3489 §10.1 in the words of RFC 5780: test I is mapping test I, test II is filtering test II,
 * test I with the server’s other address is mapping test III, test III is filtering test III. All
 * of them leave from one port, which RFC 5780 §4.4 warns of. `null` when nothing need be asked.
 */
export function getNextClassicTest(tests: readonly TestRun[]): TestId | null {
  const [one, two, again, three] = tests;
  if (!one) return 'mapping-1';
  if (!one.answer) return null;
  if (!two) return 'filtering-2';
  if (two.answer || isSameEndpoint(one.answer.mapped, one.from)) return null;
  if (!again) return 'mapping-3';
  return three || !again.answer || !isSameEndpoint(again.answer.mapped, one.answer.mapped)
    ? null
    : 'filtering-3';
}
