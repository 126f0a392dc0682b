import type { AnyChallenge } from '#core/challenge.ts';
import type { FigureSpec } from '#player/stage.ts';
import type { Kind, KindId } from './schedule.ts';

type Loads = readonly [Promise<readonly AnyChallenge[]>, Promise<FigureSpec['stage']>];

/** Loaders of each kind's challenges and stage. The registries would fetch all pieces, in series. */
const LOADERS: Readonly<Record<KindId, () => Loads>> = {
  history: () => [
    import('#pieces/replication/linearizable/piece.ts').then((module) => module.linearizable.games),
    import('#pieces/replication/linearizable/Picture.svelte').then((module) => module.default),
  ],
  colour: () => [
    import('#topics/paxos/games/challenges.ts').then((module) => module.challenges),
    import('#topics/paxos/figures/Leader.figure.ts').then((module) => module.default.stage),
  ],
  ruin: () => [
    import('#topics/isolation/games/challenges.ts').then((module) => module.challenges),
    import('#topics/isolation/figures/Ruin.figure.ts').then((module) => module.default.stage),
  ],
  stop: () => [
    import('#topics/overload/games/challenges.ts').then((module) => module.challenges),
    import('#topics/overload/figures/ShortestStop.figure.ts').then(
      (module) => module.default.stage,
    ),
  ],
};

export async function loadGame(
  kind: Kind,
): Promise<{ readonly challenge: AnyChallenge; readonly stage: FigureSpec['stage'] }> {
  const [challenges, stage] = await Promise.all(LOADERS[kind.id]());
  return { challenge: challenges.find(({ id }) => id === kind.challenge)!, stage };
}
