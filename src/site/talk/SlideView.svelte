<!-- @component The current slide. The figure of the next scene loads behind it. -->
<script lang="ts">
import { describeFlaw, type Slide } from '#player/talk/talk.ts';
import { listScenes, type Position, type Scene } from './positions.ts';
import TalkFigure from './TalkFigure.svelte';

interface Props {
  slides: readonly Slide[];
  position: Position;
  onkey: (key: string) => void;
}
const { slides, position, onkey }: Props = $props();
const slide = $derived(slides[position.slide]!);

/** Without stops of its own, a figure passes each key of the clicker on to the talk. */
const PARAMETERS = { view: 'slide', stops: '' };
const scenes = $derived(listScenes(slides));
const upcoming = $derived(scenes.filter(({ last }) => last >= position.slide));
/** The next figure waits for the current one, with which it would compete for the processor. */
let readyScenes = $state.raw<readonly Scene[]>([]);
const loaded = $derived(upcoming.slice(0, readyScenes.includes(upcoming[0]!) ? 2 : 1));

/** Returns the index of the slide that a scene shows now, or will show next. */
const findSlide = ({ first }: Scene): number =>
  slides.findIndex(({ figure }, index) => figure && index >= Math.max(first, position.slide));
</script>

<div class="slide">
  <div
    class={['words', { text: !slide.figure, 'cover dark-band': position.slide === 0 }]}
    aria-live="polite"
  >
    <h1>{slide.title}</h1>
    {#if slide.flaw}<p class="flaw">{describeFlaw(slide.flaw)}</p>{/if}
    {#if slide.points?.length}
      <ul>
        {#each slide.points as point, i (i)}<li>{point}</li>{/each}
      </ul>
    {/if}
    {#if slide.choices}
      <ol>
        {#each slide.choices as choice, i (i)}<li>{choice}</li>{/each}
      </ol>
    {/if}
  </div>
  {#each loaded as scene (scene)}
    {@const index = findSlide(scene)}
    {@const isCurrent = index === position.slide}
    {@const figure = slides[index]!.figure!}
    <div class="scene" inert={!isCurrent}>
      <TalkFigure
        {figure}
        frame={figure.stops[isCurrent ? position.stop : 0]!}
        parameters={PARAMETERS}
        title={isCurrent ? 'The current figure' : 'The next figure'}
        {onkey}
        onready={() => (readyScenes = [...readyScenes, scene])}
      />
    </div>
  {/each}
</div>

<style>
.slide {
  display: grid;
  grid-template: minmax(3.1em, auto) minmax(0, 1fr) / 100%;
  height: 100%;
  font-size: max(15px, min(2vw, 3.56vh));
  overflow-wrap: anywhere;
}
.words {
  display: flex;
  flex-wrap: wrap;
  align-content: center;
  align-items: center;
  gap: 0.25em 0.8em;
  padding: 0.15em 1.2em;
}
h1 {
  flex: 1 1 16em;
  font: 700 1.1em / 1.2 var(--sans);
  letter-spacing: 0;
  text-wrap: pretty;
}
.flaw {
  max-width: 17em;
  margin: 0;
  padding: 0.2em 0.6em;
  border-radius: 0.3em;
  background: var(--danger);
  color: var(--on-danger);
  font: 650 max(13px, 0.75em) / 1.2 var(--sans);
}
ol {
  display: flex;
  flex: 1 0 100%;
  flex-wrap: wrap;
  gap: 0.2em 0.5em;
  margin: 0;
  padding: 0;
  list-style: lower-alpha inside;
  font-size: 0.94em;
  line-height: 1.3;

  li {
    padding: 0 0.5em;
    border-radius: 0.3em;
    background: var(--active);
    color: var(--on-active);
  }
}
.scene {
  position: relative;
  grid-area: 2 / 1;
}
.scene[inert] {
  opacity: 0;
}
.text {
  display: grid;
  position: absolute;
  inset: 0;
  z-index: 1;
  align-content: safe center;
  padding: 1em 9vw 2em;
  overflow-y: auto;

  h1 {
    font: 800 2.1em / 1.1 var(--display);
    letter-spacing: -0.03em;
  }
}
ul {
  margin: 0.4em 0 0;
  padding-left: 1em;
  font-size: 1.25em;
  line-height: 1.3;
  text-wrap: pretty;

  li {
    margin-top: 0.65em;
  }
  &:has(li:only-child) {
    padding: 0;
    list-style: none;
  }
}
.cover h1 {
  font-size: 2.8em;
}
</style>
