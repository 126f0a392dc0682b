<script lang="ts">
import type { StageProps } from '../../../player/stage.ts';
import type { RaftState } from '../engine/types.ts';
import { offersIn } from '../offers.ts';
import { isKept, LEADER, type RivalState, rivalEngine } from '../rival-engine.ts';
import BoardStage from './BoardStage.svelte';

/** The board, for somebody who plays A: what A may do, and nothing while E moves. */
const props: StageProps = $props();

function offered(state: RaftState) {
  const mine = (state as RivalState).turn === LEADER && !isKept(state);
  return offersIn(state).map((own) =>
    own.filter(
      ({ action }) => mine && rivalEngine.refusalReason(state as RivalState, action) === null,
    ),
  );
}
</script>

<div style:--rows="2"><BoardStage {...props} {offered} /></div>

<style>
  div {
    display: contents;
  }
</style>
