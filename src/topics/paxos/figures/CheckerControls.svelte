<script lang="ts">
import type { TimedCheck, TimedProgress } from '../../../lab/search-service.ts';
import { Job } from '../../../player/job.svelte.ts';
import SearchControls from '../../../player/SearchControls.svelte';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { connectCheck } from '../check-client.ts';
import type { CheckService } from '../check-service.ts';
import { counterexample } from '../counterexample.ts';
import type { GameState } from '../engine/game/types.ts';
import { boardOf, majorityOf, quorumsOfSize } from '../engine/spec/board.ts';
import type { Board, BrokenRule, Quorum, SpecAction } from '../engine/spec/types.ts';
import { RULES_OFF } from '../rules-off.ts';
import { anyBoard } from '../small-scenarios.ts';
import { verdictOf } from './verdict.ts';

/** Chooses a board and a rule, and searches every position that play can reach. */
const { open, frame }: FigureControlsProps = $props();

let acceptors = $state(3);
let values = $state(2);
let ballots = $state(2);
let quorum1 = $state(2);
let quorum2 = $state(2);
let rule = $state<BrokenRule | 'none'>('none');
let result = $state.raw<TimedCheck<SpecAction> | null>(null);
let verdict = $state<string | null>(null);
const job = new Job<TimedProgress, CheckService>(connectCheck);
/** A board that would not fit: it may be searched as far as memory goes. */
const tooLarge = $derived(job.error?.name === 'TooLarge');
/** The quorums are those in the picture, which no number says. */
const DRAWN = 0;
/** Enough for some ten million positions. */
const PART = 400 * 2 ** 20;

const whole = (n: number) => Array.from({ length: n }, (_, i) => i + 1);
/** The board in the picture, which what is chosen here starts from. */
const drawn = $derived((frame?.state as GameState | undefined)?.config.board ?? null);
const board = $derived.by<Board>(() => {
  const broken = rule === 'none' ? null : rule;
  const needed = { quorum1: quorum1 || 1, quorum2: quorum2 || 1 };
  const made = boardOf({ acceptors, values, ballots, broken, ...needed });
  if (!drawn || drawn.acceptors !== acceptors) return made;
  return {
    ...made,
    quorums1: quorum1 === DRAWN ? drawn.quorums1 : made.quorums1,
    quorums2: quorum2 === DRAWN ? drawn.quorums2 : made.quorums2,
  };
});
const changed = $derived(drawn !== null && JSON.stringify(board) !== JSON.stringify(drawn));

$effect(() => {
  if (!drawn) return;
  ({ acceptors, values, ballots } = drawn);
  quorum1 = sizeOf(drawn.quorums1, drawn.acceptors) ?? DRAWN;
  quorum2 = sizeOf(drawn.quorums2, drawn.acceptors) ?? DRAWN;
  rule = drawn.broken ?? 'none';
});

function setUp() {
  open(anyBoard, [{ at: 0, action: { type: 'set-up', board } }], 1);
}

/** How many members every quorum has, where all sets of that many are quorums. */
function sizeOf(quorums: readonly Quorum[], members: number): number | null {
  const same = (size: number) => String(quorumsOfSize(members, size)) === String(quorums);
  return whole(members).find(same) ?? null;
}

function setMembers(n: number) {
  acceptors = n;
  quorum1 = majorityOf(n);
  quorum2 = majorityOf(n);
}

/** Without these, nothing goes wrong in two ballots. */
const NEED_THREE: readonly string[] = [
  'copy-any',
  'vote-no-promise',
  'lower-overwrites',
  'one-number',
  'late-promises',
];

function setRule(chosen: BrokenRule | 'none') {
  rule = chosen;
  if (NEED_THREE.includes(chosen)) ballots = Math.max(3, ballots);
}

function check(limit: { maxBytes?: number } = {}) {
  const asked = board;
  result = null;
  verdict = null;
  job.start(
    (service, report) => service.check(asked, limit, report),
    (found) => {
      result = found;
      verdict = verdictOf(found, asked);
      if (found.violation) open(anyBoard, counterexample(asked, found.violation.actions), 1);
    },
  );
}
</script>

<SearchControls {job} {result} {verdict} onsearch={() => check()}>
  <label>Members <select value={acceptors} disabled={job.busy} onchange={(e) => setMembers(Number(e.currentTarget.value))}>
    {#each whole(7) as n (n)}<option value={n}>{n}</option>{/each}
  </select></label>
  <label>Colours <select bind:value={values} disabled={job.busy}>
    {#each whole(3) as n (n)}<option value={n}>{n}</option>{/each}
  </select></label>
  <label>Ballots <select bind:value={ballots} disabled={job.busy}>
    {#each whole(5) as n (n)}<option value={n}>{n}</option>{/each}
  </select></label>
  <label>Promises needed <select bind:value={quorum1} disabled={job.busy}>
    {#each whole(acceptors) as n (n)}<option value={n}>{n}</option>{/each}
    {#if quorum1 === DRAWN}<option value={DRAWN}>as drawn</option>{/if}
  </select></label>
  <label>Votes needed <select bind:value={quorum2} disabled={job.busy}>
    {#each whole(acceptors) as n (n)}<option value={n}>{n}</option>{/each}
    {#if quorum2 === DRAWN}<option value={DRAWN}>as drawn</option>{/if}
  </select></label>
  <label class="rule">Rules <select value={rule} disabled={job.busy} onchange={(e) => setRule(e.currentTarget.value as BrokenRule | 'none')}>
    <option value="none">All are kept</option>
    {#each Object.entries(RULES_OFF) as [id, title] (id)}<option value={id}>{title}</option>{/each}
  </select></label>
  {#snippet extraButtons()}
    {#if changed}<button type="button" onclick={setUp}>Play this board</button>{/if}
    {#if tooLarge}<button type="button" onclick={() => check({ maxBytes: PART })}>Search as far as memory goes</button>{/if}
  {/snippet}
</SearchControls>
