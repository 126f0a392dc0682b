<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { type SyncAction, syncEngine } from '../../engine/engine.ts';
import { bookAny } from '../../engine/script.ts';
import { getHolder } from '../../engine/seats.ts';
import { getScreen } from '../../engine/state.ts';
import { CLIENT_IDS, type ClientId, type SyncState } from '../../engine/types.ts';
import { getSeatBox, type Layout, percent } from './layout.ts';
import type { Lane } from './view.ts';

/** Transparent buttons over everything in the picture that can be pressed. */
interface Props {
  sync: SyncState;
  lanes: readonly Lane[];
  layout: Layout;
  act: (action: SyncAction) => void;
}
const { sync, lanes, layout, act }: Props = $props();

const TOUCH_PX = 44;
type Target = readonly [name: string, box: Box, action: SyncAction];

function listTargets(client: ClientId): readonly Target[] {
  const { frame, seats, bookButton, pending } = layout.phones[client];
  const isWide = layout.name === 'wide';
  const push: SyncAction = { type: 'push', client };
  const pushBox = { ...pending, y: pending.y - 23, height: pending.height + 23 };
  const seatRow = isWide ? seats : { ...seats, x: frame.x, width: frame.width, height: TOUCH_PX };
  const centredY = bookButton.y + (bookButton.height - TOUCH_PX) / 2;
  return [
    [
      'connection',
      { x: frame.x + frame.width * 0.6, y: 0, width: frame.width * 0.4, height: TOUCH_PX },
      { type: sync.clients[client].isOnline ? 'offline' : 'online', client },
    ],
    ...[...getScreen(sync, client)].map((value, seat): Target => [
      `seat-${seat}`,
      getSeatBox(seatRow, seat),
      { type: 'edit', client, op: getHolder(value) === client ? 'cancel' : 'book', seat },
    ]),
    [
      'any',
      { ...bookButton, y: Math.max(centredY, seatRow.y + seatRow.height), height: TOUCH_PX },
      bookAny(client),
    ],
    ...(syncEngine.refusalReason(sync, push) === null ? [['push', pushBox, push] as const] : []),
    ...lanes.flatMap(({ client: owner, direction, action }): readonly Target[] => {
      const box = layout.phones[client][direction];
      const target = { ...box, y: box.y - 4, height: isWide ? 74 : 46 };
      return owner === client && action ? [[direction, target, action]] : [];
    }),
  ];
}
</script>

<div class={layout.name}>
  {#each CLIENT_IDS as client (client)}
    {#each listTargets(client) as [name, { x, y, width, height }, action] (name)}
      {@const label = syncEngine.describe(sync, action)}
      <button
        type="button"
        aria-label={label}
        title={label}
        style:left={percent(x)}
        style:top="{y}px"
        style:width={percent(width)}
        style:height="{height}px"
        onclick={() => act(action)}
      ></button>
    {/each}
  {/each}
</div>
