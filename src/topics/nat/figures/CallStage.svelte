<script lang="ts">
import type { Snippet } from 'svelte';
import { describeSuccession, TICK_MS } from '#core/live.ts';
import Button from '#drawing/controls/Button.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import FittedStage from '#drawing/FittedStage.svelte';
import { placeControl } from '#drawing/fitted.ts';
import LiveEnd from '#player/controls/LiveEnd.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { getSituation, type Situation } from '../engine/call/captions.ts';
import type { callEngine } from '../engine/call/engine.ts';
import { findHole, hasNewPort, hasPicture, isDropping } from '../engine/call/facts.ts';
import { PEER_IDS, type PeerId } from '../engine/pair.ts';
import CallPicture from './call/CallPicture.svelte';
import { type CallLayout, LAYOUTS } from './call/layout.ts';
import { continueOnSlide } from './call/standing-call.svelte.ts';

interface Props {
  /** Whether the button of a relay that the scenario offers is withheld for now. */
  hidesRelay?: boolean;
  /** A further control in the picture, which gets its place as a style. */
  onward?: Snippet<[style: string]>;
}
const { hidesRelay = false, onward }: Props = $props();

const stage = getStage<typeof callEngine>();
const { frame, frames, controller } = $derived(stage);
const call = $derived(frame.state);
const { sends, isMobile, hasRelay } = $derived(call.settings);

/** Between two frames, the later one has all packets of the tick. */
const getPosition = interpolate(() => frame.index);
const position = $derived(Math.min(getPosition(), frames.length - 1));
const drawn = $derived(frames[Math.ceil(position)]!.state);
const now = $derived(drawn.net.now - (Math.ceil(position) - position) * TICK_MS);
const isResting = $derived(position === frame.index && !stage.isSlideStill);
const getContinued = continueOnSlide(() => (isResting ? call : null));
const moment = $derived(getContinued() ?? { call: drawn, now });

const TONES: Partial<Record<Situation, 'good' | 'bad'>> = {
  connected: 'good',
  relayed: 'good',
  missed: 'bad',
  dropped: 'bad',
};
const OWNERS = { a: 'your', b: 'your friend’s' };

const place = (control: keyof CallLayout['controls']): string =>
  placeControl({ wide: LAYOUTS.wide.controls[control], narrow: LAYOUTS.narrow.controls[control] });

function describeHole(side: PeerId): string {
  if (!findHole(call, side)) return 'closed';
  const peer = hasRelay ? 'the relay' : side === 'a' ? 'your friend' : 'you';
  if (!hasNewPort(call)) return `open to ${peer}`;
  if (side === 'b') return `open to ${peer}, on a new port`;
  return hasRelay ? `open to ${peer}` : 'open to the port that your friend has reported';
}
describePicture(() => ({
  'Your friend’s network': isMobile ? 'mobile data' : 'Wi-Fi',
  Route: hasRelay ? 'through a relay' : 'direct',
  Phones: [
    ['Side', 'Phone', 'Wall', 'Arriving packets', 'Screen'],
    ...PEER_IDS.map((side) => [
      side === 'a' ? 'You' : 'Your friend',
      sends[side] ? 'sending' : 'stopped',
      describeHole(side),
      isDropping(call, side) ? 'dropped' : hasPicture(call, side) ? 'accepted' : 'none',
      hasPicture(call, side) ? 'the other person' : 'no video',
    ]),
  ],
}));
</script>

<FittedStage
  sizes={{ wide: LAYOUTS.wide.size, narrow: LAYOUTS.narrow.size }}
  captionTone={describeSuccession(call) ? undefined : TONES[getSituation(call)]}
  controls={controller && controls}
>
  {#snippet drawing(layout)}<CallPicture {...moment} layout={LAYOUTS[layout]} />{/snippet}
</FittedStage>
<LiveEnd />

{#snippet controls()}
  {#each PEER_IDS as side (side)}
    <Button
      isMain={!sends[side]}
      style={place(side)}
      aria-label="{sends[side] ? 'Stop' : 'Send from'} {OWNERS[side]} phone"
      onclick={() => controller!.act({ type: 'phone', side })}
    >
      {sends[side] ? 'Stop' : 'Send'}
    </Button>
  {/each}
  <span style={place('network')}>
    <Switch
      label="Your friend’s network"
      labelPlace="hidden"
      isStretched
      options={[
        [false, 'Wi-Fi'],
        [true, 'Mobile data'],
      ]}
      value={isMobile}
      onchange={(choice) => choice === isMobile || controller!.act({ type: 'network' })}
    />
  </span>
  {#if call.config.offersRelay && !hidesRelay}
    <Button
      isMain={!hasRelay}
      style={place('relay')}
      onclick={() => controller!.act({ type: 'relay' })}
    >
      {hasRelay ? 'Remove the relay' : 'Add a relay'}
    </Button>
  {/if}
  {@render onward?.(place('onward'))}
{/snippet}
