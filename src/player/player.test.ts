import { expect, test } from 'vitest';
import { type JugEvent, jugsScenario as scenario } from '../lab/testing/jugs.ts';
import { Player } from './player.svelte.ts';
import { SharedBranch } from './shared-branch.ts';

test('what is picked out ends with the next move, and is no concern of another figure', () => {
  const [one, other] = [new Player({ scenario }), new Player({ scenario })];
  one.select('jug', 1);
  expect(one.selected).toEqual({ jug: 1 });
  expect(other.selected).toEqual({});
  one.send({ type: 'STEP' });
  expect(one.selected).toEqual({});
  one.select('jug', 0);
  one.select('jug', null);
  expect(one.selected).toEqual({});
});

test('a move that is refused leaves it picked out, and one that is made does not', () => {
  const player = new Player({ scenario });
  player.select('jug', 1);
  player.act({ do: 'empty', jug: 'huge' });
  expect(player.refused?.reason).toBe('There is no huge jug.');
  expect(player.selected).toEqual({ jug: 1 });
  player.choices[0]!.take();
  expect(player.selected).toEqual({});
});

/** The frames at which Step halts, from the first on. */
function halts(player: Player): readonly number[] {
  const found: number[] = [];
  while (player.index < player.last) {
    player.send({ type: 'STEP' });
    found.push(player.index);
  }
  return found;
}

test('frames of one part are one step, which ends at a label as well', () => {
  const { engine } = scenario;
  const frameGroup = (events: readonly JugEvent[]) =>
    events.some((e) => e.kind === 'fill') ? 'fill' : null;
  const plain = { ...scenario, labels: {}, maxFrames: 30 };
  const kinds = new Player({ scenario: plain }).frames.map(({ events }) => events[0]?.kind);
  const inside = kinds.flatMap((kind, i) =>
    kind === 'fill' && kinds[i + 1] === 'fill' ? [i] : [],
  );
  expect(inside.length).toBeGreaterThan(1);
  const grouped = { ...plain, engine: { ...engine, frameGroup } };
  const stops = halts(new Player({ scenario: grouped }));
  expect(stops).toEqual(kinds.flatMap((_, i) => (i > 0 && !inside.includes(i) ? [i] : [])));
  const labels = { here: ({ index }: { readonly index: number }) => index === inside[0] };
  expect(halts(new Player({ scenario: { ...grouped, labels } }))).toContain(inside[0]);
  // The scrubber still reaches each frame.
  const player = new Player({ scenario: grouped });
  player.send({ type: 'SCRUB', frame: inside[1]! });
  expect(player.index).toBe(inside[1]);
});

test('a branch that others write as well is followed from its end alone', () => {
  const player = new Player({ scenario, frame: 1 });
  const together = new SharedBranch(player);
  const next = () => scenario.engine.enabled(together.lastFrame.state)[0]!;
  const first = next();
  together.setActions([first]);
  expect(player.frame).toBe(together.lastFrame);
  const written = [first, next()];
  together.setActions(written);
  expect(player.frame).toBe(together.lastFrame);
  player.send({ type: 'BACK' });
  const { index } = player;
  together.setActions([...written, next()]);
  expect(player.index).toBe(index);
  player.send({ type: 'LAST' });
  expect(player.frame).toBe(together.lastFrame);
  player.show(0);
  together.setActions(written);
  expect(player.branchId).toBe(0);
});
