<script lang="ts">
import type { StageController } from '../../../player/stage.ts';
import { SUSPECTS, type Suspect } from '../engine/saboteur/types.ts';
import type { BrokenRule } from '../engine/spec/types.ts';

/** Which rule was off? It is asked where messages and machines stood, which are needed no more. */
interface Props {
  guesses: readonly Suspect[];
  off: BrokenRule | null;
  play: StageController | undefined;
  width: string;
}
const { guesses, off, play, width }: Props = $props();
/** Each as what machines do while it is off. */
const WORDS: Readonly<Record<Suspect, string>> = {
  'ignore-votes': 'Leaders ignore old votes',
  'break-promise': 'Promises are not kept',
  'copy-any': 'Leaders copy any old vote',
  'lower-overwrites': 'A late vote hides a newer one',
};
const found = $derived(guesses.some((rule) => rule === off));
</script>

<fieldset disabled={!play || found} style:width>
  <legend>Which rule was off?</legend>
  {#each SUSPECTS as rule (rule)}
    {@const said = guesses.includes(rule)}
    <button type="button" data-name="guess-{rule}" class:wrong={said && rule !== off} class:right={said && rule === off} disabled={said} onclick={() => play?.act({ type: 'guess', rule })}>{WORDS[rule]}</button>
  {/each}
</fieldset>

<style>
  fieldset {
    position: absolute;
    inset: 0 auto 0 0;
    display: flex;
    flex-direction: column;
    gap: 5px;
    margin: 0;
    padding: 0 8px 6px 0;
    border: 0;
    background: var(--board);
  }
  legend {
    float: left;
    height: 19px;
    padding: 0;
    font-size: 15px;
    font-weight: 700;
    line-height: 19px;
  }
  button {
    flex: 1;
    padding: 2px 8px;
    border: 1.5px solid var(--edge);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font-size: 15px;
    font-weight: 650;
    line-height: 1.2;
    cursor: pointer;
  }
  button:disabled {
    cursor: default;
  }
  .wrong {
    color: var(--soft);
    text-decoration: line-through;
  }
  .right {
    border: 3px solid var(--accent);
  }
</style>
