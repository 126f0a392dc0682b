<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { exchangeEngine } from './engine.ts';
import { getDigits, HEIGHT, layOutExchange } from './layout.ts';
import { PREVIEW } from './preview.ts';
import { SECRETS } from './protocol.ts';

/** Four key pairs, the secrets between them, and the fields that those secrets encrypt. */
const stage = getStage<typeof exchangeEngine>();
const { frame } = $derived(stage);
const { done, isStolen } = $derived(frame.state);

const PURPOSES = {
  es: 'hides who is calling.',
  ss: 'protects the timestamp.',
  ee: 'gives forward secrecy.',
  se: 'proves the router’s identity.',
};

describePicture(() => ({
  'Static keys': isStolen ? 'stolen' : 'one pair on the router, and one on the server',
  'Ephemeral keys': done.length > 0 && (done.includes('data') ? 'erased' : 'in use'),
  'Chaining key': SECRETS.filter((secret) => done.includes(secret)).map(
    (secret) => `after ${secret}: ${getDigits(frame.state, secret)}`,
  ),
}));
</script>

<Stage height={HEIGHT}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ state }) =>
            layOutExchange(state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves actions={[[{ type: 'steal' }, 'Steal both static keys later']]} columns={1} />
    <ConfigMenus
      menus={{
        isKeyWrong: [
          'Router has',
          [
            [false, 'right server key'],
            [true, 'wrong server key'],
          ],
        ],
        isEavesdropping: [
          'Seen by',
          [
            [false, 'the peers'],
            [true, 'an eavesdropper'],
          ],
        ],
      }}
    />
    <div style:margin-top="8px">
      {#each SECRETS as secret (secret)}<div
          style:visibility={done.includes(secret) ? null : 'hidden'}
        >
          <b>{secret}</b>
          {PURPOSES[secret]}
        </div>{/each}
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="router’s key" />
      <SketchKey paint="b" meaning="server’s key" />
      <SketchKey paint="data" meaning="encrypted" />
      <SketchKey paint="active" meaning="this step" />
      <SketchKey paint="bad" meaning="known to the thief" />
    </Legend>
  {/snippet}
</Stage>
