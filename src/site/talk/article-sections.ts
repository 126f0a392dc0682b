import { type HTMLElement, parse } from 'node-html-parser';
import type { SlideFigure } from '#player/talk/talk.ts';

/** Reads the sections of an article from the HTML that `LecturePage.astro` renders of it. */

/** A paragraph, with the frame that it points to, if any. */
export interface Paragraph {
  readonly text: string;
  /** The text without its sentences about code, a table or a list, if it has no pointer. */
  readonly standalone?: string;
  /** The sentence that contains the pointer, or the question of a prediction. */
  readonly sentence?: string;
  readonly figure?: SlideFigure;
  readonly choices?: readonly string[];
  /** The right choice, if the paragraph answers a prediction. */
  readonly answer?: string;
}

export interface Section {
  readonly title: string;
  /** ID of the heading; `undefined` for the introduction. */
  readonly anchor?: string;
  readonly paragraphs: Paragraph[];
  /** Sentences with bold text, in which the author states a result. */
  readonly results: string[];
}

/** Returns the topic of a scenario, and the kind of figure that its embed page shows. */
export type FindFigure = (scenario: string) => Pick<SlideFigure, 'topic' | 'kind'>;

export const INTRODUCTION = 'Introduction';
/** Bold text of fewer words is the name of a button or a term. */
const MIN_RESULT_WORDS = 5;
const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });

const getText = (element: HTMLElement): string => element.text.replaceAll(/\s+/g, ' ').trim();

/** The segmenter does not start a sentence at a name in lower case, such as “fsync”. */
const LOWER_CASE_START = /(?<=\w{4}\. )[a-z]/g;

/** Splits a text into sentences, each with the offset of its first character. */
function locateSentences(text: string): { readonly sentence: string; readonly start: number }[] {
  const capitalized = text.replaceAll(LOWER_CASE_START, (letter) => letter.toUpperCase());
  return Array.from(segmenter.segment(capitalized), ({ segment, index }) => ({
    sentence: text.slice(index, index + segment.length).trim(),
    start: index,
  }));
}

export const splitSentences = (text: string): string[] =>
  locateSentences(text).map(({ sentence }) => sentence);

/** Returns the sentence of a block in which an element starts. */
function findSentence(block: HTMLElement, element: HTMLElement, html: string): string {
  const before = parse(html.slice(block.range[0], element.range[0])).text;
  const offset = before.replaceAll(/\s+/g, ' ').trimStart().length;
  const found = locateSentences(getText(block)).findLast(({ start }) => start <= offset);
  // A slide lacks the code or list that a colon introduces.
  return found?.sentence.replace(/:$/, '.') ?? getText(element);
}

/** Words with which a sentence refers to something else on the article's page. */
const REFERENCE =
  /\b(th(e|is|ese) (following|next figure|table|commands?|queries|query|code|list)|(figure|table|code|list) (below|above))\b|:$/i;

/** Requests to use a figure's controls, which a slide does not have. */
const INSTRUCTION =
  /(^|^then |, |\band |\bor |you can (also )?)(press|paste|drag|tap|select (an?|any)|switch that) /i;

/** Words with which the rest of a paragraph turns to the article's own page. */
const PAGE = /\b(this article|follow the text|skip to|the buttons under|until you paste)\b/i;

/** Words with which a sentence invites the reader to follow its link. */
const INVITATION = /\b(you can|if you)\b|^try /i;

/** Returns a paragraph's text for the notes: without what only a reader can do, and with its code. */
function writeNotes(block: HTMLElement, html: string): string {
  const linking = block
    .querySelectorAll('a[href]:not([data-points])')
    .filter((link) => !/^https?:/.test(link.getAttribute('href')!))
    .map((link) => findSentence(block, link, html));
  const sentences = splitSentences(getText(block));
  const end = sentences.findIndex((sentence) => PAGE.test(sentence));
  const text = (end < 0 ? sentences : sentences.slice(0, end))
    .filter((sentence) => !INSTRUCTION.test(sentence))
    .filter((sentence) => !(linking.includes(sentence) && INVITATION.test(sentence)))
    .join(' ');
  const next = block.nextElementSibling;
  // The items of a list with pointers go to other slides.
  if (next?.matches('ul, ol') && !next.querySelector('a[data-points]')) return text;
  // The parser leaves the content of `pre` as markup.
  if (next?.matches('pre')) return `${text}\n${parse(next.innerHTML).text.trim()}`;
  return text.replace(/:$/, '.');
}

/**
 * Returns a paragraph's text for a slide without a picture. It omits what announces a block or a
 * control, and refers to the figure as the next one.
 */
function omitAnnouncements(block: HTMLElement): string {
  const next = block.nextElementSibling;
  const isBeforeBlock = next?.matches('pre, table') || next?.querySelector('pre, table');
  const sentences = splitSentences(getText(block));
  // A figure may contain a table too, but has slides of its own.
  if (isBeforeBlock && !next!.matches('.dock, .dock-parent')) sentences.pop();
  return sentences
    .filter((sentence) => !REFERENCE.test(sentence) && !INSTRUCTION.test(sentence))
    .join(' ')
    .replaceAll(/\b(the) figure\b/gi, '$1 next figure');
}

function readFigure(pointer: HTMLElement, findFigure: FindFigure): SlideFigure {
  const { pathname, searchParams } = new URL(pointer.getAttribute('href')!, 'file:///');
  const [, scenario, label] = /\/([^/]+)\/(?:([^/]+)\/)?$/.exec(
    pathname.replace(/.*\/embed\/[^/]+/, ''),
  )!;
  const frame = label ?? searchParams.get('f')!;
  searchParams.delete('f');
  const {
    'data-at': at,
    'data-keep': keep,
    'data-note': note = getText(pointer),
  } = pointer.attributes;
  const marks = at && { marks: { at, keep, note } };
  return {
    ...findFigure(scenario!),
    scenario: scenario!,
    query: `${searchParams}`,
    stops: [frame],
    ...marks,
  };
}

function readParagraph(block: HTMLElement, html: string, findFigure: FindFigure): Paragraph {
  const pointer = block.querySelector('a[data-points]');
  if (!pointer) return { text: writeNotes(block, html), standalone: omitAnnouncements(block) };
  const figure = readFigure(pointer, findFigure);
  if (!pointer.classList.contains('to-frame'))
    return { text: writeNotes(block, html), sentence: findSentence(block, pointer, html), figure };
  for (const label of block.querySelectorAll('.to-frame, .kicker')) label.remove();
  const text = getText(block);
  if (block.classList.contains('question')) {
    const choices = block.parentNode!.querySelectorAll('button').map(getText);
    return { text, sentence: text, figure, choices };
  }
  const answer = getText(block.querySelector('strong')!);
  return { text, sentence: splitSentences(text.slice(answer.length))[0] ?? '', figure, answer };
}

function listResults(block: HTMLElement, html: string): string[] {
  return block
    .querySelectorAll('strong')
    .filter((bold) => getText(bold).split(' ').length >= MIN_RESULT_WORDS)
    .map((bold) => findSentence(block, bold, html));
}

function removeFootnotes(html: string): string {
  const root = parse(html);
  for (const part of root.querySelectorAll('[data-footnotes], [data-footnote-ref]')) part.remove();
  return root.toString();
}

export function readSections(article: string, findFigure: FindFigure): readonly Section[] {
  const html = removeFootnotes(article);
  const root = parse(html);
  // A figure has a slide of its own only if the text does not point into it.
  for (const figure of root.querySelectorAll('.key-frame'))
    if (figure.closest('.dock')!.querySelector('.passage')) figure.remove();
  const sections: Section[] = [{ title: INTRODUCTION, paragraphs: [], results: [] }];
  for (const block of root.querySelectorAll('h2, p, li')) {
    const { paragraphs, results } = sections.at(-1)!;
    if (block.tagName === 'H2')
      sections.push({ title: getText(block), anchor: block.id, paragraphs: [], results: [] });
    else if (!block.parentNode!.closest('li') && getText(block)) {
      if (!block.classList.contains('answer')) results.push(...listResults(block, html));
      paragraphs.push(readParagraph(block, html, findFigure));
    }
  }
  return sections;
}
