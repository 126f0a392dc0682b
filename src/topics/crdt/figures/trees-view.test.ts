import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { scenarios } from '../scenarios/index.ts';
import type { SessionFrame } from '../scenarios/scripted-session.ts';
import { createPanelView } from './trees-view.ts';

test.each(['forward', 'backward', 'mixed', 'merge-rga', 'merge-yata', 'merge-fugue-max'])(
  'in %s, a compared letter is drawn on the side that its caption names',
  (id) => {
    const scenario = scenarios.find((s) => s.id === id)!;
    const frames = computeFrames(scenario, createMainRun(scenario)) as readonly SessionFrame[];
    const comparisons = frames
      .flatMap(({ state }) => state.networks.map((_, i) => createPanelView(state, i, null)))
      .filter(({ hasExplicitRule }) => hasExplicitRule);
    expect(comparisons.length).toBeGreaterThan(0);
    for (const { letters, ruleVariants } of comparisons) {
      const caption = ruleVariants[0]!.at(-1)!;
      const tones = letters.flatMap(({ tone }) => tone ?? []);
      expect(tones, caption).toEqual(
        caption.includes('goes before') ? ['active', 'compared'] : ['compared', 'active'],
      );
    }
  },
);
