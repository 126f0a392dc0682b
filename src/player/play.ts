import type { Player } from './player.svelte.ts';
import type { StageController } from './stage.ts';

/** How a reader plays in the picture of a figure. */
export function playIn(player: Player, open: StageController['open']): StageController {
  return {
    act: (action) => player.act(action),
    configure: (config) => player.configure(config),
    get lastAction() {
      return player.done;
    },
    replaceLastAction: (action) => player.amend(action),
    get refusedAction() {
      return player.refused;
    },
    get selection() {
      return player.selected;
    },
    select: (what, which) => player.select(what, which),
    open,
    createSharedBranch: async () => new (await import('./shared-branch.ts')).SharedBranch(player),
    playToEnd: (how) => {
      // What was refused has nothing to go on to, and its reason is to stay; and at its end a
      // branch would be played from the start again.
      if (player.refused !== null || player.index === player.last) return;
      if (how === 'through') player.send({ type: 'PLAY_TO', frame: player.last });
      else player.send({ type: how === 'play' ? 'PLAY' : 'LAST' });
    },
    goToFrame: (frame) => player.send({ type: 'GOTO', frame }),
  };
}
