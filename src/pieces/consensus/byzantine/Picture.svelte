<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { describeTraitors, drawButtons, drawGenerals, HEIGHT } from './draw.ts';
import type { generalsEngine } from './engine.ts';
import {
  countTraitorWins,
  decide,
  getMessage,
  isSent,
  judge,
  listLoyalLieutenants,
  listSenders,
  listTraitorRoutes,
  NAMES,
  ROUND,
} from './model.ts';
import { PREVIEW } from './preview.ts';

/** The generals' messages and each loyal lieutenant's inbox, beside those of earlier runs. */
const stage = getStage<typeof generalsEngine>();
const { frame } = $derived(stage);
const { battle, earlier, config } = $derived(frame.state);
const { generals } = $derived(battle);
const traitor = $derived(battle.traitors[0] ?? null);

const flips = $derived(
  listTraitorRoutes(battle).map(
    (route) =>
      [{ type: 'flip', ...route }, `Switch ${NAMES[route.from]} → ${NAMES[route.to]}`] as const,
  ),
);
const totals = $derived(
  [3, 4].map((size) => {
    const { wins, total } = countTraitorWins(size, config.tie);
    const isReached = [...earlier, battle].some(
      (each) =>
        each.generals === size &&
        each.traitors.length > 0 &&
        each.round === ROUND.decided &&
        (wins === 0 || judge(each, config.tie) !== 'agreed'),
    );
    return [`${size} generals`, isReached ? `${wins} of ${total} cases` : '–'] as const;
  }),
);

describePicture(() => ({
  Generals: `${generals}, with commander A. ${describeTraitors(battle)}`,
  Inboxes: [
    ['Lieutenant', 'Heard', 'Decision'],
    ...listLoyalLieutenants(battle).map((to) => [
      NAMES[to]!,
      listSenders(battle, to)
        .filter((from) => isSent(battle, from))
        .map((from) => `${getMessage(battle, { from, to })} from ${NAMES[from]}`)
        .join(', ') || 'nothing',
      battle.round === ROUND.decided ? decide(battle, config.tie, to) : 'none yet',
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawGenerals(canvas, state)),
    drawButtons(canvas, frame.state),
  ]}
  height={HEIGHT}
  keys={[
    { paint: 'failed', meaning: 'traitor' },
    { paint: 'soft', meaning: 'heard, and from whom' },
  ]}
>
  {#snippet panel()}
    {#if config.hasTwoTraitors}
      <Moves actions={flips} columns={2} />
    {:else}
      <PictureHint isHidden={traitor === null}>Press a traitor’s message to switch it.</PictureHint>
      <ActionMenu
        label="Traitor"
        options={['none', ...NAMES.slice(0, generals)]}
        selected={traitor === null ? 0 : traitor + 1}
        toAction={(i) => ({ type: 'recast', generals, traitor: i === 0 ? null : i - 1 })}
      />
      <ActionMenu
        label="Generals"
        options={['3', '4']}
        selected={generals - 3}
        toAction={(i) => ({
          type: 'recast',
          generals: i + 3,
          traitor: traitor && Math.min(traitor, i + 2),
        })}
      />
      <ConfigMenus
        menus={{
          tie: [
            'On a tie',
            [
              ['obey', 'obey A'],
              ['retreat', 'retreat'],
            ],
          ],
        }}
      />
      <StateTable columns={['a traitor wins']} rows={totals} />
    {/if}
  {/snippet}
</SketchStage>
