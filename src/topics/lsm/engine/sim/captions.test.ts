import { expect, test } from 'vitest';
import { getScenario } from '#core/topic.ts';
import { lsm } from '../../topic.ts';
import { simEngine } from './engine.ts';
import type { SimAction, SimConfig, SimEvent } from './types.ts';

function getCaptionAfter(rules: SimConfig['rules'], actions: readonly SimAction[]): string {
  const { config, seed } = getScenario(lsm, 'empty-ratio-4');
  const { state, events } = actions.reduce((step, action) => simEngine.step(step.state, action), {
    state: simEngine.init({ ...config, rules }, seed),
    events: [] as readonly SimEvent[],
  });
  return simEngine.caption(state, events);
}

test('the first caption depends on whether the WAL is on', () => {
  expect(getCaptionAfter({ skipLog: true }, [])).not.toBe(getCaptionAfter({}, []));
});

test('after a lost write, another crash does not vouch for the acknowledged writes', () => {
  const put: SimAction = { type: 'manual', command: { kind: 'put', key: 0, value: 1 } };
  const actions: SimAction[] = [put, { type: 'crash' }, { type: 'recover' }, { type: 'crash' }];
  expect(getCaptionAfter({ skipLog: true }, actions)).not.toContain('acknowledged');
});
