import { hydrate } from 'svelte';
import Game from '../player/game/Game.svelte';
import { GamePlayer } from '../player/game/game-player.svelte.ts';
import { findSpec } from './figure-registry.ts';
import { findChallenge } from './game-registry.ts';

/** Hydrates the game that `Game.astro` prerendered. */
const target = document.querySelector<HTMLElement>('[data-game]')!;
const { id, ...game } = JSON.parse(target.dataset.game!);
const challenge = await findChallenge(game.topic, id);
const spec = await findSpec(game.topic, challenge.figure);
hydrate(Game, { target, props: { ...game, spec, player: new GamePlayer(challenge) } });
