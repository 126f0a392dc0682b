import { findViolation } from '#core/engine.ts';
import type { Player } from '../player.svelte.ts';

/** Texts of one frame's caption. */
interface CaptionTexts {
  readonly words: string;
  /** Line about a violated invariant; empty if all hold. */
  readonly notice: string;
}

/** Number of captions that are measured, since the longest by letters may not be the highest. */
const CANDIDATE_COUNT = 4;

/** Lists the longest captions of the available frames, and the longest of those with a notice. */
export function listLongestCaptions(player: Player): readonly CaptionTexts[] {
  const getLength = ({ words, notice }: CaptionTexts): number => words.length + notice.length;
  const captions = player.frames
    .slice(player.first, player.last + 1)
    .map((frame) => {
      const violation = findViolation(player.scenario.engine, frame.state);
      return {
        words: player.getCaption(frame),
        notice: violation ? `Broken: ${violation.message}.` : '',
      };
    })
    .toSorted((a, b) => getLength(b) - getLength(a));
  return [
    ...captions.filter(({ notice }) => !notice).slice(0, CANDIDATE_COUNT),
    ...captions.filter(({ notice }) => notice).slice(0, CANDIDATE_COUNT),
  ];
}

/** Sets the minimum height of a figure's caption to that of the highest of `captions`. */
export function reserveCaptionHeight(
  caption: HTMLElement,
  captions: readonly CaptionTexts[],
): void {
  const probes = captions.map(({ words, notice }) => {
    const probe = document.createElement('div');
    for (const [className, textContent] of Object.entries({ words, notice })) {
      if (textContent)
        probe.append(Object.assign(document.createElement('p'), { className, textContent }));
    }
    return probe;
  });
  caption.append(...probes);
  const height = Math.max(...probes.map((probe) => probe.offsetHeight));
  for (const probe of probes) probe.remove();
  caption.style.minHeight = `${height}px`;
}
