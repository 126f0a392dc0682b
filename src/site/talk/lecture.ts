import { topicListings } from '#catalog/listings.ts';
import type { Slide, Talk } from '#player/talk/talk.ts';
import { APPENDIX } from '../content/outline.ts';
import type { Article } from '../content/parse-articles.ts';
import { checkName } from '../content/source-error.ts';
import {
  type FindFigure,
  INTRODUCTION,
  type Paragraph,
  type Section,
  splitSentences,
} from './article-sections.ts';
import {
  createListedSlide,
  extractTerms,
  joinTexts,
  nameFrame,
  type SlideContent,
} from './listed-slides.ts';

/** Generates a lecture from an article's sections. Its field `lecture` can replace any slide. */

type LectureSource = Pick<Article, 'slug' | 'data' | 'locate'>;
type Groups = readonly (readonly Paragraph[])[];

/** What fits on a slide of text. */
const MAX_WORDS = 70;
const MAX_POINTS = 5;
const GENERATED_NOTE =
  'These slides are generated from the article, and have not been edited as a lecture.';

/** Returns as many of the first sentences as fit on a slide; at least one. */
function fitSentences(sentences: readonly string[]): readonly string[] {
  const countWords = (count: number): number =>
    sentences.slice(0, count).join(' ').split(' ').length;
  return sentences.slice(0, MAX_POINTS).filter((_, i) => i === 0 || countWords(i + 1) <= MAX_WORDS);
}

/** Groups each paragraph that has a frame with those after it. The first group has no frame. */
function groupParagraphs(paragraphs: readonly Paragraph[]): Groups {
  const groups: Paragraph[][] = [[]];
  for (const paragraph of paragraphs) {
    if (paragraph.figure) groups.push([]);
    groups.at(-1)!.push(paragraph);
  }
  return groups;
}

/** Names each slide `scenario/frame`. A second slide with the same frame ends in `/2`. */
function listKeys(groups: Groups): readonly string[] {
  const names = groups.map(([passage]) => nameFrame(passage!));
  return names.map((name, i) => {
    const earlier = names.slice(0, i).filter((other) => other === name).length;
    return earlier > 0 ? `${name}/${earlier + 1}` : name;
  });
}

/** Creates a slide for each passage. `edits` has other headlines by key, or `false` to omit one. */
function generateSlides(
  groups: Groups,
  edits: Readonly<Record<string, string | false>>,
): readonly SlideContent[] {
  const keys = listKeys(groups);
  return groups.flatMap((group, i) => {
    const { figure, choices, answer, sentence } = group[0]!;
    const words = edits[keys[i]!] ?? sentence!;
    if (words === false) return [];
    const title = answer ? `Answer: ${answer} ${words}` : words;
    return { title, figure: figure!, notes: joinTexts(group), ...(choices && { choices }) };
  });
}

/** Returns the sentences of a section's first paragraph, without any about a block that no slide has. */
const selectOpening = ([first]: readonly Paragraph[]): readonly string[] =>
  fitSentences(splitSentences(first?.standalone ?? first?.text ?? ''));

const FIGURE = /\b(the) figure\b/gi;

/** Writes the notes of a slide without a figure, which can refer only to a later slide's. */
function joinTextNotes(paragraphs: readonly Paragraph[], hasLaterFigure: boolean): string {
  if (hasLaterFigure) return joinTexts(paragraphs).replaceAll(FIGURE, '$1 next figure');
  const omitFigure = ({ text }: Paragraph): Paragraph => {
    const first = splitSentences(text).find((sentence) => sentence.search(FIGURE) >= 0);
    return { text: first ? text.slice(0, text.indexOf(first)).trim() : text };
  };
  return joinTexts(paragraphs.map(omitFigure));
}

function createSectionSlides(
  source: Section,
  { data, locate }: LectureSource,
  findFigure: FindFigure,
): readonly Slide[] {
  const edited = data.lecture.sections[source.title] ?? {};
  const { opening, slides = {}, conclusion } = edited;
  const title = edited.title ?? (source.title === INTRODUCTION ? 'The problem' : source.title);
  const [lead = [], ...groups] = groupParagraphs(source.paragraphs);
  const contents: SlideContent[] = [];
  if (Array.isArray(slides)) {
    if (opening) contents.push({ title, points: opening });
    contents.push(...slides.map((slide) => createListedSlide(slide, groups, findFigure)));
  } else {
    for (const key of Object.keys(slides)) {
      const place = locate('lecture', 'sections', source.title, 'slides', key);
      checkName(place, 'slide of this section', key, listKeys(groups));
    }
    const points = opening ?? selectOpening(lead);
    if (points.length > 0 || source.anchor !== undefined) contents.push({ title, points });
    contents.push(...generateSlides(groups, slides));
  }
  if (conclusion)
    contents.push({ ...conclusion, notes: joinTextNotes(groups.at(-1) ?? lead, false) });
  const hasFigure = contents.some(({ figure }) => figure);
  const leadNotes = contents[0]?.figure ? joinTexts(lead) : joinTextNotes(lead, hasFigure);
  return contents.map((content, i) => ({
    ...extractTerms(content),
    section: title,
    anchor: source.anchor,
    ...(content.figure && { flaw: data.lecture.broken[content.figure.scenario] }),
    ...(i === 0 && { notes: [leadNotes, content.notes].filter(Boolean).join('\n\n') }),
  }));
}

/** Returns the author's summary: the paragraph “In summary”, or else the lesson and bold results. */
function findSummary(sections: readonly Section[], { data }: LectureSource): readonly string[] {
  const texts = sections.flatMap(({ paragraphs }) => paragraphs.map(({ text }) => text));
  const summary = texts.findLast((text) => /^(In summary|To summarize)/.test(text));
  if (summary) return fitSentences(splitSentences(summary));
  const results = [data.ending.lesson ?? [], ...sections.map(({ results }) => results)].flat();
  return results.length > 0 ? fitSentences([...new Set(results)]) : [data.description];
}

/** Creates the last slide, with the selected sources or else the first ones; none without sources. */
function createSourceSlides({ slug, data, locate }: LectureSource): readonly Slide[] {
  const works = [...data.sources, ...data.further];
  const titles =
    data.lecture.sources ?? data.sources.slice(0, MAX_POINTS).map(({ title }) => title);
  if (titles.length === 0) return [];
  const known = works.map(({ title }) => title);
  for (const [i, title] of titles.entries())
    checkName(locate('lecture', 'sources', i), 'title of a source', title, known);
  const mainOf = topicListings.find(({ article }) => article === slug);
  const cited = titles.map((title) => works[known.indexOf(title)]!);
  return [
    {
      title: 'Sources',
      section: 'Summary',
      points: cited.map(({ title, by }) => `${title} (${by})`),
      terms: titles,
      link: mainOf ? `/simulators/${mainOf.id}/` : `/articles/${slug}/`,
      notes: cited.map(({ title, url }) => `${title}: ${url}`).join('\n\n'),
    },
  ];
}

function checkHeadings(sections: readonly Section[], { data, locate }: LectureSource): void {
  const titles = sections.map(({ title }) => title);
  for (const title of Object.keys(data.lecture.sections))
    checkName(locate('lecture', 'sections', title), 'heading', title, titles);
}

function checkFlaws(
  shown: readonly Pick<Slide, 'figure'>[],
  { data, locate }: LectureSource,
): void {
  const scenarios = [...new Set(shown.flatMap(({ figure }) => figure?.scenario ?? []))];
  for (const name of Object.keys(data.lecture.broken))
    checkName(locate('lecture', 'broken', name), 'scenario of the lecture', name, scenarios);
}

/** Creates the lecture. Throws a `SourceError` if the field `lecture` names what the text lacks. */
export function createLecture(
  article: LectureSource,
  allSections: readonly Section[],
  findFigure: FindFigure,
): Talk {
  const end = allSections.findIndex(({ title }) => title === APPENDIX);
  const sections = end < 0 ? allSections : allSections.slice(0, end);
  checkHeadings(sections, article);
  const { title, description, standfirst, lecture } = article.data;
  const story = sections.flatMap((section) => createSectionSlides(section, article, findFigure));
  checkFlaws([...story, ...sections.flatMap(({ paragraphs }) => paragraphs)], article);
  const summary = lecture.summary ?? findSummary(sections, article);
  const { subtitle = standfirst || description } = lecture;
  const points = lecture.summary ? [subtitle] : [subtitle, GENERATED_NOTE];
  const slides: Slide[] = [
    { title, section: title, points, notes: description },
    ...story,
    extractTerms({ title: 'Summary', section: 'Summary', points: summary }),
    ...createSourceSlides(article),
  ];
  return { name: article.slug, title, home: `/articles/${article.slug}/`, slides };
}
