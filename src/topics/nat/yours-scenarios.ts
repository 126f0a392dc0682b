import type { AnyScenario } from '../../lab/engine.ts';
import { PLACES, USUAL } from './engine/own/places.ts';
import type { PairConfig, SideId } from './engine/pair.ts';
import { happens, told } from './told.ts';

const at = (place: string, side: SideId, pair: PairConfig) =>
  PLACES.find(({ id }) => id === place)!.put(pair, side);

export const yoursScenarios: readonly AnyScenario[] = [
  told({
    id: 'home-and-phone',
    title: 'At home, and on the phone',
    summary: 'It works between two homes, and not from the phone.',
    describeConfig: () => ({
      title: 'Two machines, and what is between them',
      summary: 'Whether they can connect, packet by packet.',
    }),
    pair: at('mobile-hard', 'b', at('home', 'a', USUAL)),
    labels: { dies: happens('drop', 'a', 'probe'), 'dies-too': happens('drop', 'b', 'probe') },
    opening: {
      from: 0,
      prompt: 'A is at home, and B is on a phone. Between two homes it worked. Does it now?',
      buttonLabel: 'Let them try',
    },
    poster: 'end',
    figures: ['Yours'],
  }),
];
