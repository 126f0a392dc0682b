<script module lang="ts">
import type { Config } from '../engine/play.ts';

/** A cure that somebody wants in their text. */
export interface TakenCure {
  readonly title: string;
  readonly config: Config;
  /** What has to be there first, such as a constraint. */
  readonly before: string | null;
}
</script>

<script lang="ts">
import { runInSlices } from '../../../lab/slices.ts';
import { curesOf, tried } from '../engine/cures.ts';
import type { Tally } from '../engine/orders.ts';
import { curesFor, linesIn } from '../sql/cures/cures.ts';
import { toCopy } from '../sql/cures/to-copy.ts';

/** What mends two transactions: each was tried in every order, and can be taken. */
interface Props {
  config: Config;
  /** Whether no order goes wrong. */
  isCalm: boolean;
  /** Whether only what somebody reads goes wrong. */
  isReport: boolean;
  /** Whether the answer is there; before that only the question is. */
  done: boolean;
  /** The one that was taken. */
  taken: string | null;
  take?: ((cure: TakenCure) => void) | undefined;
}
const { config, isCalm, isReport, done, taken, take }: Props = $props();

interface Row extends TakenCure {
  /** What is new, to copy. */
  readonly sql: string;
  readonly costs: string;
  readonly tally: Tally;
}

const COSTS: Readonly<Record<string, string>> = {
  constraint: 'The second one gets an error, which your program has to catch.',
  atomic: 'Nothing can come between reading and writing.',
  'for-update': 'The second one waits.',
  'parent-row': 'Everybody waits in turn who locks the same row.',
  level: 'Whoever gets an error has to begin again.',
};
const isMended = ({ wrong }: Tally): boolean => wrong.state + wrong.reads === 0;

/** For lines of the small language. */
const plain = (): readonly Row[] =>
  curesOf(config).flatMap((cure) => {
    const tally = cure.id === 'retry' ? 'not here' : tried(cure);
    if (typeof tally === 'string' || typeof cure.config === 'string' || !isMended(tally)) return [];
    return [{ title: cure.title, sql: '', costs: COSTS[cure.id]!, config: cure.config, before: null, tally }];
  });

let found = $state.raw<{ readonly of: Config; readonly rows: readonly Row[] } | null>(null);
const rows = $derived(found?.of === config ? found.rows : null);
$effect(() => {
  if (!done || found?.of === config) return;
  const of = config;
  let isGone = false;
  const isWrong = ({ wrong }: Tally) => wrong.state + (isReport ? wrong.reads : 0) > 0;
  const cures = async (): Promise<readonly Row[]> => {
    if (isCalm) return [];
    if (!of.script) return plain();
    const made = await runInSlices(curesFor(of, isWrong), { isCancelled: () => isGone });
    return made.map((cure) => ({ ...cure, sql: toCopy(cure, linesIn(of)).sql }));
  };
  cures().then(
    (made) => (found = { of, rows: made }),
    () => {},
  );
  return () => (isGone = true);
});
</script>

<div class="cures" role="group" aria-label="What mends it?">
  {#if !isCalm}<p class="head"><strong>What mends it?</strong></p>{/if}
  {#if done && rows}
    {#each rows as { title, sql, costs, config: mended, before, tally } (title)}
      <button type="button" class="cure told" disabled={!take} aria-pressed={title === taken} onclick={() => take?.({ title, config: mended, before })}>
        <strong>{title}</strong>
        {#if sql}<code>{sql}</code>{/if}
        <span>{costs}{tally.aborts > 0 ? ` Errors in ${tally.aborts} of ${tally.orders} orders.` : ''}</span>
      </button>
    {:else}<p>{isCalm ? 'Nothing goes wrong.' : 'Nothing that is tried here.'}</p>{/each}
  {:else if done}<p>Each change is tried in every order …</p>{/if}
</div>

<style>
  .cures {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }
  p {
    margin: 0;
    padding: 4px 10px;
    font-size: 14px;
    color: var(--soft);
  }
  .head strong {
    font: 800 17px var(--display);
    color: var(--ink);
  }
  .cure {
    display: block;
    width: 100%;
    min-height: 44px;
    padding: 4px 10px;
    border: 2px solid transparent;
    border-top: 1px solid var(--rule);
    background: none;
    color: var(--ink);
    font: inherit;
    line-height: 1.25;
    text-align: left;
    cursor: pointer;
  }
  .cure:disabled {
    cursor: default;
  }
  .cure:not(:disabled):hover,
  .cure[aria-pressed='true'] {
    border: 2px solid var(--accent);
    border-radius: 5px;
    background: var(--card);
  }
  .cure strong {
    display: block;
    font-size: 15px;
  }
  .cure code {
    display: block;
    font: 12.5px/1.35 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .cure span {
    font-size: 13.5px;
    color: var(--soft);
    overflow-wrap: anywhere;
  }
</style>
