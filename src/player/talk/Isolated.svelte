<!-- @component A lecturer's text in its own direction, within a line that may have the other. -->
<script lang="ts">
import { getDirection } from './direction.ts';

const { text = '' }: { text: string | undefined } = $props();
</script>

<bdi dir={getDirection(text)}>{text}</bdi>
