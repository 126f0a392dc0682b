import { scaleLinear, scaleLog } from 'd3-scale';
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import Axis from './Axis.svelte';
import { createXScale, interpolatePercent } from './scale.ts';

interface Label {
  position: string | undefined;
  anchor: string | undefined;
  text: string | undefined;
  isHiddenOnPhones: boolean;
}

const renderLabels = (props: Parameters<typeof Axis>[1]): Label[] =>
  [...render(Axis, { props }).body.matchAll(/<svg x="([^"]+)".*?<text ([^>]+)>([^<]*)</gs)].map(
    ([, position, attributes = '', text]) => ({
      position,
      anchor: /text-anchor="(\w+)"/.exec(attributes)?.[1],
      text,
      isHiddenOnPhones: /class="[^"]*\bsecond\b/.test(attributes),
    }),
  );

describe('a horizontal axis', () => {
  it('has round values at their shares of the width', () => {
    const labels = renderLabels({ scale: createXScale(0, 30), ticks: 3 });
    expect(labels.map(({ position, text }) => `${text} at ${position}`)).toEqual([
      '0 at 0%',
      '10 at 33.33%',
      '20 at 66.67%',
      '30 at 100%',
    ]);
  });

  it('leaves out every second value on a phone where there are more than five', () => {
    const getHiddenLabels = (ticks: number[]) =>
      renderLabels({ scale: createXScale(0, 6), ticks }).flatMap((one) =>
        one.isHiddenOnPhones ? one.text : [],
      );
    expect(getHiddenLabels([0, 1, 2, 3, 4])).toEqual([]);
    expect(getHiddenLabels([0, 1, 2, 3, 4, 5, 6])).toEqual(['1', '3', '5']);
  });

  it('ends a long last text at its tick, where its half would leave a narrow picture', () => {
    const format = (value: number) => `${value} s at most`;
    const anchors = renderLabels({ scale: createXScale(0, 2), ticks: [1, 2], format }).map(
      (one) => one.anchor,
    );
    expect(anchors).toEqual(['middle', 'end']);
  });

  it('has the powers of ten of a logarithmic scale', () => {
    const scale = scaleLog([1, 10_000], [0, 1]).interpolate(interpolatePercent);
    const places = renderLabels({ scale, ticks: 4, format: String }).map(({ position, text }) => [
      text,
      position,
    ]);
    expect(places).toEqual([
      ['1', '0%'],
      ['10', '25%'],
      ['100', '50%'],
      ['1000', '75%'],
      ['10000', '100%'],
    ]);
  });
});

it('draws a grid line at each tick of a vertical axis', () => {
  const { body } = render(Axis, { props: { scale: scaleLinear([0, 100], [150, 50]), ticks: 2 } });
  const heights = [...body.matchAll(/<line[^>]*y1="(\d+)" y2="(\d+)"/g)].map(([, y1, y2]) => [
    y1,
    y2,
  ]);
  expect(heights).toEqual([
    ['150', '150'],
    ['100', '100'],
    ['50', '50'],
  ]);
});
