<script lang="ts">
import Figure from '#player/Figure.svelte';
import { Player } from '#player/player.svelte.ts';
import spec from '#topics/nat/figures/Call.figure.ts';

/** First figure of the home page: the call with which the article on NAT traversal opens. */
const scenarios = spec.scenarios.filter(({ id }) => id === 'video-call');
const player = new Player({ scenario: scenarios[0]! });
</script>

<Figure {spec} {player} {scenarios} topic="nat" id="call" text="article" controls="min" />
