import { expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { openTimeline } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { nat } from '../../topic.ts';
import { findCast, getFullCast } from '../network/cast.ts';
import { drawRun, runScenario } from '../testing/scenes.ts';
import { type Box, boxAround, getOverlap, mix, type Point } from './geometry.ts';
import { type Scene, WIDTHS } from './scene.ts';

/** Returns a wide scene's card, as `HeaderCard.svelte` draws it at a picture width and a font size. */
function drawCard({ cards, height }: Scene, width: number, em: number) {
  const card = cards[0]!;
  const stretch = ({ x, y }: Point): Point => ({ x: (x * width) / WIDTHS.wide, y });
  const size = { width: card.width * em, height: card.height * em };
  const box: Box = {
    x: (card.x / WIDTHS.wide) * (width - size.width),
    y: (card.y / height) * (height - size.height),
    ...size,
  };
  return { box, stretch, stemEnd: stretch(card.stemEnd) };
}

const idle = getScenario(nat, 'idle');
const changed = withCustomConfig(idle, { ...idle.config, a: 'symmetric', b: 'full-cone' });
const frames = openTimeline(changed).branches[0]!.frames as readonly TraversalFrame[];
const scenes = drawRun(frames, getFullCast(frames[0]!.state))
  .map(({ wide }) => wide)
  .filter(({ cards }) => cards.length > 0);

test.each([
  ['a page', 744, 12],
  ['a wide embed', 1800, 12],
  ['a slide', 860, 15],
])('in %s, a card holds the end of its line, and covers no machine', (_, width, em) => {
  expect(scenes.length).toBeGreaterThan(20);
  for (const scene of scenes) {
    const { box, stretch, stemEnd } = drawCard(scene, width, em);
    expect(getOverlap(box, boxAround(stemEnd, 1, 1))).toBeGreaterThan(0);
    const covered = scene.nodes.filter((node) => getOverlap(box, boxAround(stretch(node), 20, 16)));
    expect(covered).toEqual([]);
  }
});

test('the line of a new packet passes beside its host’s address', () => {
  const run = runScenario('stun');
  const { cards, labels } = drawRun(run, findCast(run))[1]!.wide;
  const { packet, stemEnd } = cards[0]!;
  const { y } = labels.find(({ text }) => text === '192.168.1.5')!;
  // Eleven characters of 9 px, from the picture's edge.
  const address = { x: 5, y: y - 12, width: 99, height: 14 };
  for (let share = 0; share <= 1; share += 0.02)
    expect(getOverlap(address, boxAround(mix(packet, stemEnd, share), 1, 1))).toBe(0);
});
