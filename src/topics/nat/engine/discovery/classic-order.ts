import { isSameEndpoint } from '../net/address.ts';
import type { TestId, TestRun } from './tests.ts';

/**
 * Returns the next test of RFC 3489 §10.1; `null` when done. In RFC 5780's terms, test I is mapping
 * test I, test II is filtering test II, test I to the alternate address is mapping test III, and
 * test III is filtering test III. All use one local port, which RFC 5780 §4.4 warns against.
 */
export function getNextClassicTest(tests: readonly TestRun[]): TestId | null {
  const [one, two, again, three] = tests;
  if (!one) return 'mapping-1';
  if (!one.response) return null;
  if (!two) return 'filtering-2';
  if (two.response || isSameEndpoint(one.response.mapped, one.from)) return null;
  if (!again) return 'mapping-3';
  return three || !again.response || !isSameEndpoint(again.response.mapped, one.response.mapped)
    ? null
    : 'filtering-3';
}
