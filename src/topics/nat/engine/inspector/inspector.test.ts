import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { PASSWORD, REQUEST, RESPONSE_IPV4, RESPONSE_IPV6 } from '../stun/testing/vectors.ts';
import { decodeMessage, inspectorEngine, listFields, verifyMessage } from './engine.ts';
import type { InspectorState } from './types.ts';

const begin = (message: string) => inspectorEngine.init({ message, password: PASSWORD }, 1);

function stepToEnd(from: InspectorState): {
  readonly state: InspectorState;
  readonly captions: string[];
} {
  let state = from;
  const captions = [inspectorEngine.caption(state, [])];
  while (inspectorEngine.refusalReason(state, { type: 'next' }) === null) {
    const stepped = inspectorEngine.step(state, { type: 'next' });
    state = stepped.state;
    captions.push(inspectorEngine.caption(state, stepped.events));
    expect(findViolation(inspectorEngine, state)).toBeNull();
  }
  return { state, captions };
}

describe('reading a message', () => {
  test('ends with the unmasked address, and valid integrity and fingerprint', () => {
    const { captions, state } = stepToEnd(begin(RESPONSE_IPV4));
    expect(captions.join('\n')).toContain('is 192.0.2.1.');
    expect(captions.join('\n')).toContain('port 32853');
    expect(verifyMessage(state)).toEqual({ integrity: true, fingerprint: true });
    expect(stepToEnd(begin(RESPONSE_IPV6)).captions.join('\n')).toContain(
      'is 2001:db8:1234:5678:11:2233:4455:6677.',
    );
    expect(stepToEnd(begin(REQUEST)).captions.join('\n')).toContain('evtj:h6vY');
  });
  test('goes to any field, and says where there is none', () => {
    const state = begin(REQUEST);
    const last = listFields(state).length - 1;
    expect(inspectorEngine.step(state, { type: 'field', field: last }).state.field).toBe(last);
    expect(inspectorEngine.refusalReason(state, { type: 'field', field: last + 1 })).toMatch(
      /fields/,
    );
  });
  test('every single-bit flip is detected', () => {
    for (const message of [RESPONSE_IPV4, REQUEST]) {
      for (let bit = 0; bit < message.length * 4; bit += 1) {
        const { state, events } = inspectorEngine.step(begin(message), { type: 'flip', bit });
        const unreadable = !decodeMessage(state).ok;
        // A flip in the attribute type removes the fingerprint, which counts as detected.
        expect(unreadable || verifyMessage(state).fingerprint !== true, `bit ${bit}`).toBe(true);
        expect(inspectorEngine.caption(state, events)).toMatch(
          /^Bit \d of byte \d+ is flipped\. \S/,
        );
      }
    }
  });
});
