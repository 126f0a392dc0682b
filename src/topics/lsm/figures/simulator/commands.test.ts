import { describe, expect, test } from 'vitest';
import { type AnyScenario, findViolation } from '#core/engine.ts';
import { createLinkParameters, openLink } from '#core/link.ts';
import { createDraw } from '#core/random.ts';
import { selectConfig } from '#core/testing/select-config.ts';
import { getBranch, openTimeline, type Timeline, takeAction } from '#core/timeline.ts';
import { simEngine } from '../../engine/sim/engine.ts';
import { getValue } from '../../engine/sim/entries.ts';
import { formatKey } from '../../engine/sim/phrases.ts';
import { applySettings, readSettings, type StoreSettings } from '../../engine/sim/settings.ts';
import type { Command, SimState } from '../../engine/sim/types.ts';
import { simScenarios } from '../../scenarios/sim.ts';
import { simulator } from '../../simulator.ts';
import type { SimFrame } from '../sim-view.ts';
import { createFlowLayout } from '../store/flow-layout.ts';
import { findStartFrame, parseCommand, planPlayback } from './commands.ts';

const getScenario = (id: string): AnyScenario => simScenarios.find((each) => each.id === id)!;

/** A simulator without its page. */
class Session {
  timeline: Timeline;
  branch = 0;
  index = 0;
  constructor(id: string, changes: Partial<StoreSettings> = {}) {
    const scenario = getScenario(id);
    this.timeline = openTimeline(scenario);
    if (!scenario.configSchema) return;
    const config = applySettings(scenario.config, { ...readSettings(scenario.config), ...changes });
    ({ timeline: this.timeline, branch: this.branch } = selectConfig(this.timeline, config));
  }
  get frames(): readonly SimFrame[] {
    return getBranch(this.timeline, this.branch).frames;
  }
  get state(): SimState {
    return this.frames[this.index]!.state;
  }
  /** Presses a button. Returns whether the engine accepted its command. */
  press(kind: Command['kind'], key = 'a', value = '1'): boolean {
    const command = parseCommand(this.state.config, kind, { key, value }) as Command;
    this.index = findStartFrame(this.frames, this.index, command);
    const isRecovery = kind === 'crash' && this.state.isCrashed;
    const action = isRecovery
      ? ({ type: 'recover' } as const)
      : ({ type: 'manual', command } as const);
    if (simEngine.refusalReason(this.state, action) !== null) return false;
    const taken = takeAction(this.timeline, this.branch, this.index, action);
    Object.assign(this, taken, { index: this.index + 1 });
    return true;
  }
  finish(): void {
    this.index = this.frames.length - 1;
  }
  putAll(keys: string): void {
    for (const key of keys) this.press('put', key);
    this.finish();
  }
  /** Lists the keys of each table by level, a tombstone in upper case. */
  listTables(): readonly string[] {
    const { version, config } = this.state;
    return version.levels
      .slice(0, 3)
      .map((tables) =>
        tables
          .map(({ entries }) =>
            entries
              .map(({ key, type }) =>
                formatKey(config, key)[type === 'put' ? 'toString' : 'toUpperCase'](),
              )
              .join(''),
          )
          .join(' '),
      );
  }
}

const BUTTONS = [
  ...['put', 'put', 'put', 'get', 'get', 'delete', 'delete'],
  ...['random-writes', 'flush', 'compact-all', 'crash'],
] as readonly Command['kind'][];

describe.each(simulator.presets)('random presses in %s', (id) => {
  test.each(['leveled', 'tiered'] as const)('%s', async (strategy) => {
    const draw = createDraw(61 + id.length + strategy.length);
    const session = new Session(id, {
      strategy,
      memtableEntries: [3, 4, 6][draw(3)]!,
      ratio: 2 + draw(3),
      hasFilters: draw(2) === 0,
    });
    let accepted = 0;
    for (let i = 0; i < 60; i++) {
      const { config, isCrashed } = session.state;
      const kind = isCrashed ? 'crash' : BUTTONS[draw(BUTTONS.length)]!;
      if (session.press(kind, formatKey(config, draw(config.keys)), String(draw(1000)))) accepted++;
      // The reader watches a part of the playback, and sometimes steps back.
      const { to } = planPlayback(session.frames, session.index);
      session.index += draw(to - session.index + 1);
      if (draw(8) === 0) session.index = Math.max(0, session.index - draw(4));
    }
    expect(accepted).toBeGreaterThan(40);

    const { frames, timeline, index } = session;
    if (!timeline.scenario.expectedViolations)
      expect(frames.flatMap(({ state }) => findViolation(simEngine, state) ?? [])).toEqual([]);
    for (const { state, events } of frames)
      expect(simEngine.caption(state, events).split(' ').length).toBeLessThanOrEqual(20);
    if (session.state.config.hasLetterKeys) {
      const layOut = createFlowLayout(frames, { minLevels: 3, hasOutput: true, minSlots: 14 });
      const layouts = frames.map(layOut).map(({ wide, narrow }) => narrow ?? wide);
      expect(new Set(layouts.map(({ height }) => height)).size).toBe(1);
      const fits = layouts.every(({ groups, slots }) =>
        groups.every((g) => g.x + g.width <= slots),
      );
      expect(fits).toBe(true);
    }

    const { scenario } = timeline;
    const link = createLinkParameters(getBranch(timeline, session.branch), index, scenario.seed);
    const opened = await openLink(scenario, link);
    expect(opened.notice).toBeNull();
    expect(getBranch(opened.timeline, opened.branch).frames[opened.frame]!.state).toEqual(
      session.state,
    );
  });
});

test.each(['leveled', 'tiered'] as const)('a %s store reads like a map', (strategy) => {
  const draw = createDraw(7);
  const session = new Session('empty', { strategy });
  const model = new Map<string, number>();
  for (let value = 0; value < 200; value++) {
    const key = 'abcdefghij'[draw(10)]!;
    if (draw(4) === 0) {
      session.press('delete', key);
      model.delete(key);
    } else {
      session.press('put', key, String(value));
      model.set(key, value);
    }
    session.finish();
    const read = 'abcdefghij'[draw(10)]!;
    session.press('get', read);
    expect(session.state.lastRead!.result.map(getValue)[0]).toBe(model.get(read));
  }
});

test('leveled compaction rewrites the next level, and tiered compaction does not', () => {
  const [leveled, tiered] = (['leveled', 'tiered'] as const).map((strategy) => {
    const session = new Session('empty', { strategy, ratio: 3 });
    session.putAll('abcdabcdbcdebcde');
    return session.listTables();
  });
  expect(leveled).toEqual(['', 'abcd e', '']);
  expect(tiered).toEqual(['', 'abcd bcde', '']);
});

test('a tiered compaction keeps a tombstone while an older run covers its key', () => {
  const session = new Session('empty', { strategy: 'tiered', ratio: 3 });
  session.putAll('abcdabcd');
  session.press('delete', 'b');
  session.putAll('xyzxyzx');
  expect(session.listTables()).toEqual(['', 'abcd Bxyz', '']);
  session.press('compact-all');
  session.finish();
  expect(session.listTables()).toEqual(['', 'acdxyz', '']);
});

test('a Bloom filter spares the read of an SSTable whose range includes an absent key', () => {
  const tablesRead = [false, true].map((hasFilters) => {
    const session = new Session('empty', { hasFilters });
    session.putAll('abyz');
    session.press('get', 'm');
    return session.state.counters.tablesRead;
  });
  expect(tablesRead).toEqual([1, 0]);
});

test.each([
  ['', '1', /one letter/],
  ['ab', '1', /one letter/],
  ['<', '1', /one letter/],
  ['a', '', /whole number/],
  ['a', '1000', /whole number/],
  ['a', '-1', /whole number/],
])('the key “%s” with the value “%s” is rejected', (key, value, cause) => {
  expect(parseCommand(getScenario('empty').config, 'put', { key, value })).toMatch(cause);
});
