import { withBase } from '#core/base-path.ts';
import type { MountData } from './start-figure.ts';

/** Slide of a presented article: a frame, with the sentence and paragraph that point to it. */
export interface TalkSlide {
  /** URL of the frame's embed page. */
  readonly page: URL;
  /** Label or index of the frame. */
  readonly frame: string;
  readonly sentence: string;
  readonly paragraph: string;
}

const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });

/** Returns the sentence that contains a link. */
function findSentence(link: Element, paragraph: Element): string {
  const before = document.createRange();
  before.setStart(paragraph, 0);
  before.setEndBefore(link);
  const found = segmenter.segment(paragraph.textContent!).containing(before.toString().length);
  return found?.segment.trim() ?? link.textContent!;
}

function describePointer(link: HTMLAnchorElement): TalkSlide {
  const paragraph = link.closest('p, li')!;
  return {
    page: new URL(link.href),
    frame: link.dataset.frame!,
    sentence: findSentence(link, paragraph),
    paragraph: paragraph.textContent!,
  };
}

function describeFigure(mount: HTMLElement): TalkSlide {
  const { topic, scenario, invitation, frame }: MountData = JSON.parse(mount.dataset.mount!);
  const keyFrame = String(invitation?.to ?? frame);
  const sentence = mount.querySelector('.figure')!.ariaLabel ?? '';
  return {
    page: new URL(withBase(`/embed/${topic}/${scenario}/?f=${keyFrame}`), location.href),
    frame: keyFrame,
    sentence,
    paragraph: invitation?.prompt ?? sentence,
  };
}

/** Lists a slide for each pointer of the article. Without pointers, each figure has its key frame. */
export function listSlides(): readonly TalkSlide[] {
  const links = document.querySelectorAll<HTMLAnchorElement>('.article a.points');
  if (links.length > 0) return Array.from(links, describePointer);
  return Array.from(document.querySelectorAll<HTMLElement>('.dock [data-mount]'), describeFigure);
}
