<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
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
import { layOutCart, listTargets } from './layout.ts';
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

<Stage height={384} narrowHeight={472}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ state }) =>
            layOutCart(state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(state, layout)} />
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="in A’s result" />
      <SketchKey paint="active" meaning="last to arrive" />
      <SketchKey paint="bad" meaning="wrong" />
      <SketchKey paint="done" meaning="correct" />
    </Legend>
  {/snippet}
</Stage>
