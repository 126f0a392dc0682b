<script lang="ts">
import Door from '#drawing/Door.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { type commitEngine, inferOutcome } from './piece.ts';

/** The coordinator above its participants, each beside the rows that it keeps locked. */
const { frame, scenario, controller }: StageProps<typeof commitEngine> = $props();
const state = $derived(frame.state);
const PHASE_LABELS = { working: '', promised: 'yes', committed: 'done', aborted: 'no' } as const;
const COORDINATOR_Y = 52;
const PARTICIPANT_Y = 178;
const getX = (participant: number) => (100 * (participant + 0.5)) / state.participants.length;
const askingParticipant = $derived(
  state.participants.findIndex(
    (_, participant) => scenario.engine.refusalReason(state, { type: 'ask', participant }) === null,
  ),
);
const isStuck = $derived(state.isSilent && inferOutcome(state) === null);
</script>

<Stage height={246}>
  {#snippet picture()}
    <line
      class="wire"
      x1="{getX(0)}%"
      x2="{getX(state.participants.length - 1)}%"
      y1="112"
      y2="112"
    />
    <svg x="50%" overflow="visible"><line class="wire" y1={COORDINATOR_Y} y2="112" /></svg>
    <svg x="50%" y={COORDINATOR_Y} overflow="visible">
      <Machine width={50} isSilent={state.isSilent} gaze={[0, 1]}>
        {#if state.decision}<text class="small" style:fill="var(--eye)" y="5" text-anchor="middle">
            {state.decision}
          </text>{/if}
      </Machine>
      <text class="label" x="40" y="4">{state.isSilent ? 'silent' : 'decides'}</text>
    </svg>
    {#each state.participants as phase, participant (participant)}
      <svg x="{getX(participant)}%" overflow="visible">
        <line class="wire" y1="112" y2={PARTICIPANT_Y - 40} />
      </svg>
      <svg x="{getX(participant)}%" y={PARTICIPANT_Y} overflow="visible">
        <Machine width={46} gaze={[0, -1]}>
          <text class="label" y="6" text-anchor="middle">{PHASE_LABELS[phase]}</text>
        </Machine>
        <svg x="38" y="-14" overflow="visible">
          {#each [-20, 30] as y (y)}<rect class="wall" x="-4" {y} width="8" height="16" />{/each}
          <Door name="rows {participant}" open={phase !== 'promised'} opensTo="right" height={28} />
        </svg>
        <text class="label soft" y="62" text-anchor="middle">
          {phase === 'promised' ? 'rows locked' : 'rows free'}
        </text>
      </svg>
    {/each}
  {/snippet}
  {#snippet panel()}
    {#if controller && !state.isSilent}
      <button type="button" class="button" onclick={() => controller.act({ type: 'silence' })}>
        Pull the plug here
      </button>
    {:else if controller && askingParticipant >= 0}
      <button
        type="button"
        class="button"
        onclick={() => controller.act({ type: 'ask', participant: askingParticipant })}
      >
        Let one of them ask the others
      </button>
    {:else if isStuck}<p>Their rows stay locked until the coordinator is back.</p>
    {/if}
  {/snippet}
</Stage>
