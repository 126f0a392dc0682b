import { expect, test } from 'vitest';
import { drawUnit, seedRandom } from '#core/random.ts';
import type { BrokenRule } from '../types.ts';
import { createEnv, type InteractionEnv, runDirective } from './interaction-env.ts';
import { termAt } from './log.ts';
import { readScript } from './script.ts';

const COMMANDS_PER_RUN = 250;

/** Checks Election Safety and State Machine Safety, and updates `committed` (term by index). */
function findViolation({ nodes }: InteractionEnv, committed: Map<number, number>): string | null {
  const leaders = nodes.filter(({ role }) => role === 'StateLeader').map(({ term }) => term);
  if (new Set(leaders).size < leaders.length) return 'two leaders in a term';
  for (const { log, commit } of nodes) {
    for (let index = log.base.index + 1; index <= commit; index += 1) {
      const term = termAt(log, index)!;
      if ((committed.get(index) ?? term) !== term) return `another entry at ${index}`;
      committed.set(index, term);
    }
  }
  return null;
}

/** Runs random campaigns, proposals, deliveries and message drops. */
function randomRun(seed: number, broken: BrokenRule | null) {
  let random = seedRandom(seed);
  const draw = (count: number) => {
    const [unit, next] = drawUnit(random);
    random = next;
    return Math.floor(unit * count);
  };
  const randomId = () => 1 + draw(3);
  const committed = new Map<number, number>();
  let env = createEnv(broken);
  const run = (line: string) => {
    env = runDirective(env, readScript(`${line}\n----\n`)[0]!).env;
  };
  run('add-nodes 3 voters=(1,2,3) index=2');
  run('campaign 1');
  for (let i = 0; i < COMMANDS_PER_RUN; i += 1) {
    const kind = draw(50);
    if (kind === 0) run(`campaign ${randomId()}`);
    else if (kind < 5) run(`propose ${randomId()} x${i}`);
    else if (kind < 7) run(`deliver-msgs drop=${randomId()}`);
    else if (kind < 27) run(`deliver-msgs ${randomId()}`);
    else run(`process-ready ${randomId()}`);
    const violation = findViolation(env, committed);
    if (violation) return { violation, committed: committed.size };
  }
  return { violation: null, committed: committed.size };
}

const runs = (broken: BrokenRule | null) =>
  Array.from({ length: 25 }, (_, seed) => randomRun(seed, broken));

test('nothing that is committed is ever lost in random runs', () => {
  const results = runs(null);
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);
  expect(results.filter(({ committed }) => committed > 3).length).toBeGreaterThan(12);
});

test('random runs detect vote-for-any-log', () => {
  expect(runs('vote-for-any-log').some(({ violation }) => violation !== null)).toBe(true);
});
