<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawExchange, getDigits } from './draw.ts';
import { exchangeEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawExchange(canvas, state))}
  height={396}
  keys={[
    { paint: 'a', meaning: 'router’s key' },
    { paint: 'b', meaning: 'server’s key' },
    { paint: 'data', meaning: 'encrypted' },
    { paint: 'active', meaning: 'this step' },
    { paint: 'bad', meaning: 'known to the thief' },
  ]}
>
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
</SketchStage>
