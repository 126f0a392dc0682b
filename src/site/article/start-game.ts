import { hydrate } from 'svelte';
import { findSpec } from '#catalog/figures.ts';
import { findChallenge } from '#catalog/games.ts';
import Game from '#player/game/Game.svelte';
import { GamePlayer } from '#player/game/game-player.svelte.ts';

/** Hydrates the game that `Game.astro` prerendered. */
const target = document.querySelector<HTMLElement>('[data-game]')!;
const { id, ...game } = JSON.parse(target.dataset.game!);
const challenge = await findChallenge(game.topic, id);
const spec = await findSpec(game.topic, challenge.figure);
hydrate(Game, { target, props: { ...game, spec, player: new GamePlayer(challenge) } });
