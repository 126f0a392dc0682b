<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawOverlay } from './draw.ts';
import type { overlayEngine } from './engine.ts';
import { countBytes, FILES, formatEntry, type OverlayState } from './model.ts';

const stage = getStage<typeof overlayEngine>();
const { frame } = $derived(stage);

const CONTAINERS = [0, 1];
const CHOICES = CONTAINERS.flatMap((container) => FILES.map((_, file) => ({ container, file })));
let choice = $state(0);
const access = $derived(CHOICES[choice]!);

const listRows = ({ image, containers }: OverlayState): [string, string][] => [
  ['Image size', formatEntry(countBytes(image))],
  ...CONTAINERS.map((i): [string, string] => [
    `Container ${i + 1} adds`,
    formatEntry(countBytes(containers.slice(i, i + 1))),
  ]),
];

describePicture(() => ({
  Layers:
    frame.state.image.length === 0
      ? 'none'
      : [
          ['Layer', ...FILES],
          ...frame.state.image.map((layer, i) => [
            `Image layer ${i + 1}`,
            ...layer.map(formatEntry),
          ]),
          ...frame.state.containers.map((layer, i) => [
            `Container ${i + 1}`,
            ...layer.map(formatEntry),
          ]),
        ],
}));
</script>

<SketchStage
  draw={(canvas) => drawOverlay(canvas, frame.state, frame.action)}
  height={376}
  keys={[
    { paint: 'data', meaning: 'shared' },
    { paint: 'bad', meaning: 'hidden' },
    { paint: 'active', meaning: 'private' },
  ]}
>
  {#snippet panel()}
    <div class="by-hand">
      <Menu
        label="File"
        options={CHOICES.map(
          ({ container, file }, i) => [i, `${FILES[file]} in container ${container + 1}`] as const,
        )}
        value={choice}
        disabled={!stage.controller}
        onchange={(index) => (choice = index)}
      />
    </div>
    <Moves
      actions={[
        [{ type: 'read', ...access }, 'Read'],
        [{ type: 'append', ...access }, 'Append'],
        [{ type: 'delete', ...access }, 'Delete'],
      ]}
    />
    {#if !frame.state.containers[access.container]}
      <p class="by-hand">Step forward to start container {access.container + 1}.</p>
    {:else}
      <p class="by-hand">Append adds one byte to the file.</p>
    {/if}
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
</SketchStage>

<style>
div {
  display: grid;
  margin-bottom: 6px;
}
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
