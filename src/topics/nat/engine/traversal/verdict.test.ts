import { expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { customNetworkScenarios } from '../../scenarios/custom-network.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../custom-network/locations.ts';
import type { PairConfig } from '../pair.ts';

function getFinalCaption(config: PairConfig): string {
  const scenario = withCustomConfig(customNetworkScenarios[0]!, { ...config, until: 600_000 });
  const { state, events } = computeFrames(scenario, createMainRun(scenario)).at(-1)!;
  return scenario.engine.caption(state, events);
}
const between = (a: string, b: string): PairConfig => {
  const put = (id: string) => HOST_LOCATIONS.find((place) => place.id === id)!.applyTo;
  return put(b)(put(a)(TYPICAL_PAIR, 'a'), 'b');
};

test('the caption of a relayed pair names the responsible device', () => {
  expect(getFinalCaption(between('home', 'mobile-hard'))).toBe(
    'A and B meet only over the relay. B’s phone company opens another port for each peer, and A knocks at the one made for the server.',
  );
  expect(getFinalCaption(between('pfsense', 'aws-nat-gateway'))).toBe(
    'A and B meet only over the relay. A’s pfSense and B’s AWS NAT gateway each open another port for each peer, and the other knocks at the one made for the server.',
  );
  expect(getFinalCaption(between('office', 'home'))).toBe(
    'A and B meet only over the relay. A’s office firewall lets no UDP out.',
  );
});

test('before anything is sent, each device is named', () => {
  const first = (config: PairConfig) => {
    const scenario = withCustomConfig(customNetworkScenarios[0]!, { ...config, until: 600_000 });
    const { state, events } = computeFrames(scenario, createMainRun(scenario))[0]!;
    return scenario.engine.caption(state, events);
  };
  expect(first(between('home', 'mobile-hard'))).toBe(
    'In front of A: home router; in front of B: phone company. Nothing has been sent.',
  );
  const twice = { ...between('home', 'server'), carriers: { a: { kind: 'symmetric' } } } as const;
  expect(first(twice)).toBe(
    'In front of A: home router, carrier’s NAT; in front of B: nothing. Nothing has been sent.',
  );
});

test('a packet that came too early is named', () => {
  const early = { ...between('home', 'home'), a: 'linux-open', waits: { a: 100, b: 0 } } as const;
  expect(getFinalCaption(early)).toBe(
    'A and B meet only over the relay. B’s packet came too early: A’s home router took it for its own, and has given A another port since.',
  );
});

test('a shared CGN without hairpinning is named', () => {
  const { carriers } = between('home', 'mobile-easy');
  const neighbours = { ...between('home', 'home'), carriers: { shared: carriers.b! } };
  expect(getFinalCaption(neighbours)).toBe(
    'A and B meet only over the relay. Both are behind one phone company, which does not send back in what is meant for its own address.',
  );
});

test('the caption of a connected pair names the path and an idle timeout', () => {
  expect(getFinalCaption(between('home', 'home'))).toBe('A and B meet, through punched holes.');
  const shut = { b: { timeout: { fresh: 30_000, answered: 30_000 } } };
  expect(getFinalCaption({ ...between('home', 'home'), rules: shut })).toBe(
    'A and B meet, through punched holes. But after 45 s of silence a door is shut, and nothing comes through any more.',
  );
});
