<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { getReplica } from '../engine/session/references.ts';
import type { SessionState } from '../engine/session/types.ts';
import { contractLines } from './session/line-tree.ts';
import { chooseAlgorithms, createScene } from './session/scene.ts';
import { listAuthorsByReplica } from './tree/authors.ts';
import TreeLegend from './tree/TreeLegend.svelte';
import TreePicture from './tree/TreePicture.svelte';
import AuthorName from './writing/AuthorName.svelte';
import { listLines } from './writing/lines.ts';

/** Two trees with a node for each line of a list, beside the list that each replica shows. */
const stage = getStage<typeof sessionEngine>();
const current = $derived(stage.frame.state);
const drawn = $derived(chooseAlgorithms(current));
const getLineTree = (state: SessionState, algorithm: number) =>
  contractLines(getReplica(state, algorithm, state.focusedAuthor).doc);
const sources = $derived(
  drawn.map((i) => ({
    algorithm: current.networks[i]!.algorithm,
    doc: getLineTree(current, i),
    authors: listAuthorsByReplica(current),
  })),
);
const finalDocs = $derived(drawn.map((i) => getLineTree(stage.frames.at(-1)!.state, i)));
const MAX_LINES = 6;
</script>

<TreePicture
  {sources}
  {finalDocs}
  corner={createScene(stage, []).picture.corner}
  controller={stage.controller}
  heights={[310, 286]}
  hasTagRow={false}
  minColumns={MAX_LINES}
  {panel}
  panelWidth={250}
/>
<div class="key">
  <TreeLegend authors={current.config.authors} marks={[]}>
    <li>Each node is one line.</li>
  </TreeLegend>
</div>

{#snippet panel()}
  <div class="algorithms">
    {#each drawn as algorithm, i (algorithm)}
      {@const { title } = current.networks[algorithm]!.algorithm}
      <div class="lists" data-current={i === 0 || undefined}>
        {#each current.config.authors as name, author (name)}
          <p class:repeated={i > 0}>
            <AuthorName {name} {author} />
            {current.online[author] ? 'online' : 'offline'}
          </p>
        {/each}
        <h3>{title}</h3>
        {#each current.config.authors as name, author (name)}
          <ul aria-label="{name}’s list: {title}">
            {#each listLines(current, algorithm, author, MAX_LINES) as line (line.key)}
              {@const colour = 'ab'[line.author?.index ?? author]}
              {#if line.text}
                <li style:background="var(--{colour}-wash)" style:color="var(--{colour}-ink)">
                  {line.text}
                </li>
              {/if}
            {/each}
          </ul>
        {/each}
      </div>
    {/each}
  </div>
{/snippet}

<style>
.key {
  margin-top: 6px;
}
.algorithms {
  display: grid;
  gap: 3px 24px;
}
.lists {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 3px 10px;
}
.lists p {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin: 0;
  font-size: 13px;
}
.lists .repeated {
  display: none;
}
h3 {
  grid-column: 1 / -1;
  margin: 2px 0 0;
}
ul {
  height: 126px;
  margin: 0;
  padding: 0;
  border: 1px solid var(--rule);
  background: var(--paper);
  list-style: none;
}
ul li {
  overflow: hidden;
  padding: 0 6px;
  font-weight: 650;
  line-height: 21px;
  white-space: nowrap;
}
@container (width >= 660px) {
  .algorithms {
    grid-template-columns: 1fr 1fr;
  }
  .lists {
    row-gap: 0;
  }
  .lists .repeated {
    display: flex;
  }
  h3 {
    order: -1;
    margin: 0;
  }
  ul {
    height: 98px;
  }
  ul li {
    font-size: 13px;
    line-height: 16px;
  }
}
</style>
