import { expect, test } from 'vitest';
import { sessionEngine } from './engine.ts';
import { createEditAction } from './input.ts';
import type { SessionAction, SessionState } from './types.ts';

const step = (state: SessionState, ...actions: readonly SessionAction[]) =>
  actions.reduce((before, action) => sessionEngine.step(before, action).state, state);

/** Returns a session of two online authors with a text of about this length. */
function createLongSession(letters: number): SessionState {
  const config = {
    authors: ['Ada', 'Ben'],
    order: [0, 1],
    algorithms: ['fugue', 'fugue-max', 'yata', 'causal-tree', 'rga'],
    featured: 1,
    detail: 'edits',
    online: [true, true],
  } as const;
  let state = sessionEngine.init(config, 1);
  for (let at = 0; at < letters; at += 20) {
    const author = (at / 20) % 2;
    // Positions are scattered, so that the tree is not a single chain.
    const place = (at * 7) % (at + 1);
    state = step(
      state,
      createEditAction(state, 0, author, { from: place, to: place, text: 'twenty letters more. ' }),
    );
    state = step(state, { type: 'deliver', from: author, to: 1 - author });
  }
  return state;
}

test('a key costs less than a frame of the screen in a text of 2,000 letters', () => {
  let state = createLongSession(2000);
  const times = Array.from({ length: 60 }, (_, i) => {
    const author = i % 2;
    const from = (i * 331) % 1900;
    const startMs = performance.now();
    state = step(
      state,
      createEditAction(state, 0, author, { from, to: from + (i % 3 ? 0 : 1), text: 'x' }),
    );
    state = step(state, { type: 'deliver', from: author, to: 1 - author });
    sessionEngine.caption(state, [{ kind: 'delivered', from: author, to: 1 - author }]);
    sessionEngine.invariants.convergence!(state);
    return performance.now() - startMs;
  });
  // Other tests run beside it, and only ever make it slower.
  const undisturbed = times.toSorted((a, b) => a - b)[6]!;
  expect(undisturbed).toBeLessThan(16);
});
