import type { AnyStageController } from '../stage.ts';
import type { GameGuide } from './game-guide.svelte.ts';
import type { GamePlayer } from './game-player.svelte.ts';

/** Creates the controller of a game's board, which can move but cannot leave the game's run. */
export function createGameController(player: GamePlayer, guide: GameGuide): AnyStageController {
  const controller: AnyStageController = {
    act: (action) => {
      guide.isDemonstrating = false;
      player.act(action);
    },
    actInTurn: (actions) => {
      for (const action of actions) controller.act(action);
    },
    refusedAction: null,
    open: async () => {},
    get hintedAction() {
      return player.hintedAction;
    },
    get selection() {
      return player.selection.indices;
    },
    select: (category, index) => player.selection.select(category, index),
    playToEnd: () => {},
    goToFrame: () => {},
  };
  return controller;
}
