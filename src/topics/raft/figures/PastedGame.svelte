<script lang="ts">
import GameField from '#paste/games/GameField.svelte';
import type { FigureControlsProps } from '#player/stage.ts';
import type { boardEngine } from '../engine/board/board-engine.ts';
import { anyGame } from '../scenarios/board.ts';

const { open }: FigureControlsProps<typeof boardEngine> = $props();
const EXAMPLE = `members: A, B, C
A times out
B, C vote for A
A leads
A writes
A copies to B
A commits`;
const loadGrammar = async () => (await import('../games/text-game.ts')).reading;
</script>

<GameField {open} {loadGrammar} protocol="Raft" scenario={anyGame} example={EXAMPLE} />
