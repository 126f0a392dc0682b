<script lang="ts">
import type { FigureControlsProps } from '../../../player/stage.ts';
import GameField from '../../../reading/games/GameField.svelte';
import { anyGame } from '../board-scenarios.ts';

const { open }: FigureControlsProps = $props();
const EXAMPLE = `members: A, B, C
A times out
B, C vote for A
A leads
A writes
A copies to B
A commits`;
const loadGrammar = async () => (await import('../text-game.ts')).reading;
</script>

<GameField {open} {loadGrammar} protocol="Raft" scenario={anyGame} example={EXAMPLE} />
