import type { AnyScenario } from '#core/engine.ts';
import { playAction } from '#core/line-of-play.ts';
import { selectConfig } from '#core/testing/select-config.ts';
import { getBranch, openTimeline, type Timeline } from '#core/timeline.ts';
import { simEngine } from '../../../engine/sim/engine.ts';
import { listKeyNames } from '../../../engine/sim/names.ts';
import { formatKey } from '../../../engine/sim/phrases.ts';
import { applySettings, readSettings, type StoreSettings } from '../../../engine/sim/settings.ts';
import type { Command, SimState } from '../../../engine/sim/types.ts';
import { knownCases } from '../../../scenarios/known-cases.ts';
import { simScenarios } from '../../../scenarios/sim.ts';
import type { SimFrame } from '../../sim-view.ts';
import { createButtonCommand, findStartFrame } from '../commands.ts';

export const getScenario = (id: string): AnyScenario =>
  [...simScenarios, ...knownCases].find((each) => each.id === id)!;

export const BUTTONS = [
  ...['put', 'put', 'put', 'get', 'get', 'delete', 'delete'],
  ...['random-writes', 'flush', 'compact-all', 'crash', 'scan', 'snapshot', 'release'],
] as readonly Command['kind'][];

/** A simulator without its page. */
export class Session {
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
  #createCommand(kind: Command['kind'], name: string, value: string): Command {
    const key = listKeyNames(this.state.config).indexOf(name);
    if (kind === 'put') return { kind, key, value: Number(value) };
    if (kind === 'scan')
      return { kind, from: key, to: Math.min(key + 5, this.state.config.keys - 1) };
    return createButtonCommand(this.state, kind, name)!;
  }
  /** Presses a button. Returns whether the engine accepted its command. */
  press(kind: Command['kind'], key = 'a', value = '1'): boolean {
    const command = this.#createCommand(kind, key, value);
    this.index = findStartFrame(this.frames, this.index, command);
    const isRecovery = kind === 'crash' && this.state.isCrashed;
    const action = isRecovery
      ? ({ type: 'recover' } as const)
      : ({ type: 'manual', command } as const);
    if (simEngine.refusalReason(this.state, action) !== null) return false;
    const taken = playAction(this.timeline, this.branch, this.index, action);
    Object.assign(this, taken, { index: this.index + 1 });
    return true;
  }
  finish(): void {
    this.index = this.frames.length - 1;
  }
  /** Presses buttons at random, and lets the store finish after each. */
  pressRandomly(count: number, draw: (bound: number) => number, kinds = BUTTONS): void {
    for (let i = 0; i < count; i++) {
      const { config } = this.state;
      this.press(
        kinds[draw(kinds.length)]!,
        formatKey(config, draw(config.keys)),
        String(draw(1000)),
      );
      this.finish();
    }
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
