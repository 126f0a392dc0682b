<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LadderDiagram from '#drawing/sequence/LadderDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { toStep } from './diagram.ts';
import type { handshakeEngine } from './engine.ts';
import Secrets from './Secrets.svelte';

/** Both peers' chaining keys and messages, above the two times that the server compares. */
const stage = getStage<typeof handshakeEngine>();
const { frame, frames } = $derived(stage);
const { clock, greatest } = $derived(frame.state);

/** End of the first handshake. Later steps would give away the result. */
const LAST_PREVIEW = 6;
const LANES = [
  { name: 'Router', detail: 'initiator', left: 0, right: 0.36 },
  { name: 'Server', detail: 'responder', left: 0.64, right: 1 },
];
const MENUS = {
  hasBattery: [
    'Router’s clock',
    [
      [false, 'Resets on reboot'],
      [true, 'Has a battery'],
    ],
  ],
  isKeyWrong: [
    'Router has',
    [
      [false, 'Right server key'],
      [true, 'Wrong server key'],
    ],
  ],
} as const;
</script>

<Stage height={374}>
  {#snippet picture()}
    <LadderDiagram
      lanes={LANES}
      steps={frames.map(toStep)}
      index={frame.index}
      rows={8}
      rowHeight={26}
      lastPreview={LAST_PREVIEW}
    />
    <DataCell
      title
      name="clock"
      left={0}
      width={0.49}
      y={259}
      height={44}
      tone={clock < (greatest ?? 0) ? 'lost' : 'data'}
      heading="Router’s clock"
      text="{clock} s"
    />
    <DataCell
      title
      name="greatest"
      left={0.51}
      width={0.49}
      y={259}
      height={44}
      tone={greatest === null ? 'empty' : 'data'}
      heading="Server remembers"
      text={greatest === null ? 'nothing' : `time ${greatest}`}
    />
    <Secrets {frame} y={326} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'reboot' }, 'Reboot router'],
        [{ type: 'replay' }, 'Replay initiation'],
        [{ type: 'setClock' }, 'Correct the clock'],
        [{ type: 'restart' }, 'Restart server'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
    <p>
      Each secret combines one key of each peer, and changes the chaining key. Keys show their first
      four hex digits.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'tunnel works'],
        ['danger', 'dropped, or clock is behind'],
      ]}
    >
      <SequenceKey kind="planned" meaning="still to come" />
    </Legend>
  {/snippet}
</Stage>
