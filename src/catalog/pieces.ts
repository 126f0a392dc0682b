import type { AnyChallenge } from '#core/challenge.ts';
import type { Topic } from '#core/topic.ts';
import { dnsRace } from '#pieces/concurrency/dns-race/piece.ts';
import { fastPaxos } from '#pieces/consensus/fast-paxos/piece.ts';
import { fencingTokens } from '#pieces/consensus/fencing-tokens/piece.ts';
import { gossip } from '#pieces/consensus/gossip/piece.ts';
import { herd } from '#pieces/consensus/herd/piece.ts';
import type { Piece } from '#pieces/kit/piece.ts';
import { loadTest } from '#pieces/load/load-test/piece.ts';
import { clocks } from '#pieces/replication/clocks/piece.ts';
import { linearizable } from '#pieces/replication/linearizable/piece.ts';
import { escrow } from '#pieces/sync/escrow/piece.ts';
import { twoPhaseCommit } from '#pieces/transactions/two-phase-commit/piece.ts';

/** Registry of the small pieces. Their pages, embeds, cards and tests are derived from it. */
export const pieces: readonly Piece[] = [
  twoPhaseCommit,
  fastPaxos,
  loadTest,
  dnsRace,
  fencingTokens,
  clocks,
  escrow,
  linearizable,
  herd,
  gossip,
];

export const challenges: readonly AnyChallenge[] = pieces.flatMap(({ games }) => games);

export const piecesTopic: Topic = {
  id: 'pieces',
  title: 'Small pieces',
  article: null,
  challenges,
  scenarios: pieces
    .filter(({ listedIn }) => listedIn === 'pieces')
    .flatMap(({ scenarios }) => scenarios),
};
