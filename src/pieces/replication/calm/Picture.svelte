<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawButtons, drawCart } from './draw.ts';
import {
  type cartEngine,
  findShipment,
  formatItems,
  getCartAtB,
  getUpdates,
  isComplete,
  listInFlight,
  query,
} from './engine.ts';
import { PREVIEW } from './preview.ts';
import Shipments from './Shipments.svelte';

const stage = getStage<typeof cartEngine>();
const { state } = $derived(stage.frame);
const shipment = $derived(findShipment(state));

describePicture(() => ({
  'Ever added, at A': formatItems(query(state).added),
  'In the cart, at A': formatItems(query(state).cart),
  'In the cart, at B': formatItems(getCartAtB(state)),
  'In transit': listInFlight(state).map((update) => getUpdates(state)[update]!.text),
}));
</script>

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawCart(canvas, state)),
    drawButtons(canvas, state),
  ]}
  height={384}
  narrowHeight={472}
  keys={[
    { paint: 'data', meaning: 'in A’s result' },
    { paint: 'active', meaning: 'last to arrive' },
    { paint: 'bad', meaning: 'wrong' },
    { paint: 'done', meaning: 'correct' },
  ]}
>
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'checkout' }, 'Check out']]} />
    <ConfigMenus
      menus={{
        checkout: [
          'At checkout',
          [
            ['eager', 'do not wait'],
            ['coordinate', 'coordinate'],
            ['manifest', 'use a manifest'],
          ],
        ],
      }}
    />
    <StateTable rows={[['A has shipped', shipment ? formatItems(shipment.items) : 'not yet']]} />
    <div style:visibility={isComplete(state) ? null : 'hidden'}>
      <Shipments />
    </div>
    <PictureHint isHidden={listInFlight(state).length === 0}>
      Press a dashed update to deliver it.
    </PictureHint>
  {/snippet}
</SketchStage>
