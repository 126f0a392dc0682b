<!-- @component The current slide. The figure of the next scene loads behind it. -->
<script lang="ts">
import type { Cue } from '#player/talk/cue.ts';
import { getDirection } from '#player/talk/direction.ts';
import Isolated from '#player/talk/Isolated.svelte';
import { describeFlaw, getMarks } from '#player/talk/talk.ts';
import { markTerms } from '#player/talk/terms.ts';
import { findStart, listScenes, type Scene } from './positions.ts';
import type { Presentation } from './presentation.svelte.ts';
import { formatSpokenSlide } from './spoken-slide.ts';
import TalkFigure from './TalkFigure.svelte';
import TextSlide from './TextSlide.svelte';

interface Props {
  presentation: Presentation;
  speaker: string | undefined;
}
const { presentation, speaker }: Props = $props();
const { slides, slide, position, playingMs } = $derived(presentation);
const startsSection = $derived(
  slide.section !== slides[position.slide - 1]?.section && slide.section !== slide.title,
);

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

/** Returns the cue of a slide. A later slide waits at the frame from which it will play. */
function getCue(index: number): Cue {
  const { figure, caption: text, terms } = slides[index]!;
  const caption = text === undefined ? undefined : markTerms([text], terms)[0];
  if (index !== position.slide)
    return { frame: findStart(slides, { slide: index, stop: 0 }).from, caption };
  const start = presentation.isPlayed ? findStart(slides, position) : {};
  const marks = getMarks(figure!, position.stop);
  return { frame: figure!.stops[position.stop]!, ...start, caption, marks };
}
</script>

<div class="slide">
  <div class="words" dir={slide.figure && getDirection(slide.title)}>
    {#if slide.figure}
      <h1>
        {#if startsSection}<small><Isolated text={slide.section} /></small>{/if}
        {slide.title}
      </h1>
      {#if slide.flaw}<p class="flaw"><Isolated text={describeFlaw(slide.flaw)} /></p>{/if}
      {#if slide.choices}
        <ol>
          {#each slide.choices as choice, i (i)}<li><Isolated text={choice} /></li>{/each}
        </ol>
      {/if}
    {:else}
      <TextSlide {slide} isCover={position.slide === 0} {speaker} />
    {/if}
  </div>
  <!-- A screen reader would speak the changed parts of the markup above in any order. -->
  <p class="visually-hidden" aria-live="polite" aria-atomic="true">
    {formatSpokenSlide(slide)}
  </p>
  {#each loaded as scene (scene)}
    {const index = $derived(findSlide(scene))}
    {const isCurrent = $derived(index === position.slide)}
    <div class="scene" inert={!isCurrent}>
      <TalkFigure
        figure={slides[index]!.figure!}
        cue={getCue(index)}
        parameters={PARAMETERS}
        title={isCurrent ? 'The current figure' : 'The next figure'}
        onkey={presentation.press}
        onedge={(dir) => presentation.press({ key: dir === 'next' ? 'PageDown' : 'PageUp' })}
        onplaying={(ms) => isCurrent && (presentation.playingMs = ms)}
        onready={() => (readyScenes = [...readyScenes, scene])}
      />
    </div>
  {/each}
  {#if playingMs > 0}<i class="progress" style:animation-duration="{playingMs}ms"></i>{/if}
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
small {
  display: block;
  color: var(--accent);
  font-size: 0.75em;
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
/* Tells the presenter that the figure is still playing, so that a press would finish it. */
.progress {
  position: absolute;
  inset: auto 0 0;
  height: 0.2em;
  background: var(--active);
  transform-origin: left;
  animation: grow linear both;
}
@keyframes grow {
  from {
    transform: scaleX(0);
  }
}
</style>
