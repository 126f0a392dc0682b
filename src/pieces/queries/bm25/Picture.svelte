<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { measureShare } from '#drawing/label-share.ts';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import { abbreviate } from '../../kit/key-formats.ts';
import Curve from './Curve.svelte';
import { type bm25Engine, DOCUMENT_FORMAT, QUERY_FORMAT } from './engine.ts';
import {
  getDocuments,
  getIdf,
  getPoints,
  getPostings,
  getWords,
  listResults,
  type SearchConfig,
} from './model.ts';

/** The index entries of the query's words, above the matching documents and their scores. */
const stage = getStage<typeof bm25Engine>();
const { frame, frames, controller } = $derived(stage);
const search = $derived(frame.state);
const { config, opened, scored, isRanked } = $derived(search);

const COLOURS = [TONES.a, TONES.b];
/** Words at the end of a document that fit on a phone. */
const NARROW_WORDS = 8;
const MENUS = {
  k1: [
    'k1 (saturation)',
    [
      [0.1, '0.1: ignore repetition'],
      [1.2, '1.2: default'],
      [10, '10: reward repetition'],
    ],
  ],
  b: [
    'b (length)',
    [
      [0, '0: ignore length'],
      [0.75, '0.75: default'],
      [1, '1: full length penalty'],
    ],
  ],
} as const;

const words = $derived(getWords(config));
const current = $derived(frame.action?.type === 'score' ? scored.at(-1) : undefined);
/** Share of the picture's width for one point. The best final score fills its row. */
const unit = $derived(0.68 / (listResults(frames.at(-1)!.state)[0]?.score || 1));
const documents = $derived(getDocuments(config));
const results = $derived(listResults(search));
/** Two words match at most six documents. */
const pitch = $derived(results.length > 5 ? 37 : 44.5);

const searchWith = (change: Partial<SearchConfig>) =>
  controller?.configure?.({ ...config, ...change }, { startsNewRun: true, keepsFrame: true });

function listSegments(id: number) {
  const postings = scored.filter((posting) => posting.id === id);
  const widths = postings.map((posting) => getPoints(config, posting) * unit);
  return postings.map(({ word }, i) => ({
    word,
    left: 0.17 + (i > 0 ? widths[0]! : 0),
    width: widths[i]!,
  }));
}

describePicture(() => ({
  Index: words.map(
    (word) =>
      `${word}: ${
        opened.includes(word)
          ? `documents ${getPostings(config, word)
              .map(({ id }) => id)
              .join(', ')}; IDF ${getIdf(config, word).toFixed(2)}`
          : 'not looked up yet'
      }`,
  ),
  [`Matching documents${isRanked ? ', best first' : ''}`]: [
    ['Document', 'Text', 'Score'],
    ...results.map(({ id, score }) => [id, documents[id - 1]!.join(' '), score.toFixed(2)]),
  ],
}));
</script>

<Stage height={328} panelWidth={300}>
  {#snippet picture()}
    <text class="small" y="12">Index: the documents that contain each word</text>
    {#each words as word, term (word)}
      {const y = $derived(19 + 32 * term)}
      <rect y={y + 1} width="16%" height="26" rx="4" fill={COLOURS[term]!.fill} />
      <text class="word" x="8%" y={y + 19} style:fill={COLOURS[term]!.ink}>
        {abbreviate(word, 7)}
      </text>
      {#if opened.includes(word) && getPostings(config, word).length === 0}
        <text class="small" x="17%" y={y + 19}>in no document</text>
      {:else if opened.includes(word)}
        {#each getPostings(config, word) as posting, i (posting.id)}
          {const left = $derived(0.17 + 0.15 * i)}
          {const isCurrent = $derived(current?.word === word && current.id === posting.id)}
          <g data-shared-id="{word} in {posting.id}">
            <rect
              class={['card', { current: isCurrent }]}
              x={toPercent(left)}
              {y}
              width="14%"
              height="28"
              rx="4"
            />
            <text class="word" x={toPercent(left + 0.07)} y={y + 19}>
              <tspan class="is-wide-only">{'Doc '}</tspan>{posting.id}
            </text>
          </g>
        {/each}
        <text class="score" x="99%" y={y + 19}>IDF {getIdf(config, word).toFixed(2)}</text>
      {:else}
        <text class="small" x="17%" y={y + 19}>not looked up yet</text>
      {/if}
    {/each}

    <text class="small" y="100">
      {results.length} of 10 documents match{isRanked ? ', best first' : ''}
    </text>
    <text class="small" x="99%" y="100" text-anchor="end">Score</text>
    {#each results as { id, score }, place (id)}
      {const text = $derived(documents[id - 1]!)}
      <SharedElement name="document {id}" x={0} y={106 + pitch * place}>
        <rect
          class={['card', { current: current?.id === id }]}
          x="0.2%"
          width="99.6%"
          height={pitch - 3}
          rx="4"
        />
        <text class="name" x="6" y={pitch / 2 - 6}>Doc {id}</text>
        <text class="text" x="17%" y={pitch / 2 - 6}>
          {#if text.length > NARROW_WORDS}<tspan class="ellipsis">{'… '}</tspan>{/if}
          {#each text as word, i (i)}<tspan
              class={{
                match: words.includes(word),
                'is-wide-only': text.length > NARROW_WORDS && i < text.length - 7,
              }}
            >
              {`${word} `}
            </tspan>{/each}
        </text>
        {#each listSegments(id) as { word, left, width } (word)}
          {const { fill, ink } = $derived(COLOURS[words.indexOf(word)]!)}
          <rect
            class="segment"
            x={toPercent(left)}
            y={pitch - 21}
            width={toPercent(width)}
            height="16"
            rx="2"
            {fill}
          />
          {#if width > measureShare(word, 'narrow')}
            <text class="word" x={toPercent(left + width / 2)} y={pitch - 8.5} style:fill={ink}>
              {word}
            </text>
          {/if}
        {/each}
        <text class="score" x="99%" y={pitch - 9}>{score.toFixed(2)}</text>
      </SharedElement>
    {:else}
      <text y="130">Try “backup”, “queue” or “replica”,</text>
      <text y="150">or put your own words into document 1.</text>
    {/each}
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Query"
      format={QUERY_FORMAT}
      example={config.query}
      isDisabled={!controller}
      buttons={[['Search', (query) => searchWith({ query })]]}
    />
    <KeyField
      label="Doc 1"
      format={DOCUMENT_FORMAT}
      example={config.document ?? 'my disk is full'}
      isDisabled={!controller}
      buttons={[['Replace', (document) => searchWith({ document })]]}
    />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <Curve {config} posting={current} />
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.current {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2;
}
.segment {
  stroke: var(--card);
}
.text,
.name,
.word,
.score {
  font-size: var(--stage-small);
}
.match,
.name,
.word,
.score {
  font-weight: 700;
}
.word {
  text-anchor: middle;
}
.score {
  text-anchor: end;
}
@container (max-width: 559px) {
  .text {
    font-size: 12px;
  }
}
@container (min-width: 560px) {
  .ellipsis {
    display: none;
  }
}
</style>
