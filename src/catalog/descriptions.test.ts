import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import { loadConfig } from '#core/engine.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { openTimeline } from '#core/timeline.ts';
import {
  createMark,
  type DescriptionParts,
  sortIntoParts,
} from '#player/access/description-parts.ts';
import { findFigure } from './figures.ts';
import DescribedStage from './testing/DescribedStage.svelte';
import { topics } from './topics.ts';

/** More entries would be slow to render, and nobody would listen to them. */
const MAX_ENTRIES = 300;
/** Signs of a value that was not put into words. */
const RAW_VALUE = /undefined(?! symbol)|NaN|Infinity|\[object|\d\.\d{6}|^\s*$/;

/** Describes a scenario at evenly spaced frames, from the first to the last. */
async function describeRun(topic: string, figure: string, id: string, count: number) {
  const { spec, scenario: definition } = await findFigure(topic, figure, id);
  const scenario = await loadConfig(definition);
  const { frames } = openTimeline(scenario).branches[0]!;
  const indices = Array.from({ length: count }, (_, i) =>
    Math.round((i * (frames.length - 1)) / (count - 1)),
  );
  return [...new Set(indices)].map((index) => {
    const frame = frames[index]!;
    let parts!: DescriptionParts;
    const { body } = render(DescribedStage, {
      props: {
        stage: spec.stage,
        frame,
        frames,
        scenario,
        onrendered: ({ sources }) => {
          parts = sortIntoParts(sources.map((source) => source(createMark(new Map()))));
        },
      },
    });
    const name = /class="picture[^>]*aria-label="([^"]*)"/.exec(body)?.[1] ?? '';
    return { index, parts, name, caption: scenario.engine.caption(frame.state, frame.events) };
  });
}

const uses = topics.flatMap(({ id: topic, scenarios }) =>
  scenarios.flatMap(({ id, figures }) => figures.map((figure) => ({ topic, figure, id }))),
);
const samples = uses.filter(
  (use) =>
    THOROUGH ||
    use === uses.find(({ topic, figure }) => topic === use.topic && figure === use.figure),
);

test.each(samples)('$figure describes its state in $topic/$id', async ({ topic, figure, id }) => {
  const run = await describeRun(topic, figure, id, THOROUGH ? 6 : 3);
  for (const { index, parts, name, caption } of run) {
    const entries = Object.values(parts).flat(4).map(String);
    expect
      .soft(
        entries.filter((entry) => RAW_VALUE.test(entry)),
        `frame ${index}`,
      )
      .toEqual([]);
    expect.soft(entries.length, `frame ${index}`).toBeLessThan(MAX_ENTRIES);
    expect.soft(name, `frame ${index}`).not.toContain(caption);
    for (const [title, rows] of parts.tables)
      expect.soft(new Set(rows.map(({ length }) => length)).size, title).toBe(1);
  }
  expect(Object.values(run.at(-1)!.parts).flat()).not.toEqual([]);
});
