<script lang="ts">
import type { SearchSummary } from '../../engine/custom/record.ts';
import { describeSearchSummary } from '../../engine/custom/verdict-text.ts';

/** Result of the counterexample search; before it, the properties that the search checks. */
const { summary }: { summary: SearchSummary | null } = $props();
const verdict = $derived(summary && describeSearchSummary(summary));
</script>

<div class="result">
  <div
    class={['verdict', { partial: summary?.limit }]}
    data-fate={summary?.fate.kind}
    role="status"
  >
    {#if verdict}<strong>{verdict.title}</strong><span>{verdict.detail}</span>{/if}
  </div>
  {#if !verdict}
    <strong class="heading">The search checks three properties</strong>
    <ul>
      <li><b>Agreement:</b> no two processes decide differently.</li>
      <li><b>Validity:</b> both 0 and 1 can be decided.</li>
      <li><b>Termination:</b> every fair run reaches a decision.</li>
    </ul>
  {/if}
</div>

<style>
.result {
  padding: 8px 12px;
  border-radius: 4px;
  background: var(--card);
  font-size: 15px;
  line-height: 1.35;
}
strong {
  display: block;
  margin-bottom: 3px;
  font: 800 19px / 1.2 var(--display);
  letter-spacing: -0.02em;
}
.verdict:not([data-fate='unknown']) strong {
  color: var(--danger-ink);
}
ul,
li {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  padding-block: 4px;
}
li + li {
  border-top: 1px solid var(--rule);
}
@container (max-width: 699px) {
  .result {
    padding: 5px 8px;
    font-size: 13px;
  }
  strong {
    margin: 0;
    font-size: 17px;
  }
  li {
    padding: 0;
  }
  li + li {
    border: 0;
  }
  .heading {
    display: none;
  }
}
</style>
