import { assignFigureIds } from './figure-ids.ts';

interface FigureTag {
  /** Element ID. */
  readonly id: string;
  readonly topic: string | undefined;
  readonly scenario: string | undefined;
  /** Whether it shows an author's run, which has no preview picture. */
  readonly hasRun: boolean;
  /** Line in the source, from 1. */
  readonly line: number;
}

/** Structure of an article, derived from its MDX source. */
export interface Outline {
  /** Figures in reading order, the opening figure first. */
  readonly figures: readonly FigureTag[];
  /** Those of the main story. */
  readonly storyFigures: readonly FigureTag[];
  /** IDs of the linked pieces, by the heading of their section. */
  readonly pieces: Readonly<Record<string, readonly string[]>>;
  /** Reading time of the main story. */
  readonly minutes: number;
}

/** Heading before which an article's main story ends. */
export const APPENDIX = 'Going further';

const WORDS_PER_MINUTE = 220;
const MINUTES_PER_FIGURE = 1;
const CODE_OR_COMMENT = /(`{3,}|~{3,}).*?\1|(`{1,2})[^\n]+?\2|\{\s*\/\*.*?\*\/\s*\}/gs;
const FIGURE = /<Figure\b(?:"[^"]*"|'[^']*'|[^>"'])*>/g;
const ATTRIBUTE = /(\w+)\s*=\s*(["'])(.*?)\2/gs;

/** Disables the tags in code and comments, which a page does not render. No line moves. */
export const maskExamples = (body: string): string =>
  body.replaceAll(CODE_OR_COMMENT, (code) => code.replaceAll(/<(?=[A-Z])/g, '&lt;'));

/** Estimates the reading time of an MDX source. */
export function estimateMinutes(body: string, figureCount: number): number {
  const words = body.replaceAll(/<[^>]+>|^(import|export) .*$/gm, ' ').split(/\s+/).length;
  return Math.max(1, Math.round(words / WORDS_PER_MINUTE + figureCount * MINUTES_PER_FIGURE));
}

function listFigures(text: string): readonly FigureTag[] {
  const tags = [...text.matchAll(FIGURE)].map(({ 0: tag, index }) => {
    const pairs = [...tag.matchAll(ATTRIBUTE)].map(([, name, , value]) => [name!, value] as const);
    const { id, topic, scenario, run } = Object.fromEntries(pairs);
    const line = text.slice(0, index).split('\n').length;
    return { id, topic, scenario, hasRun: run !== undefined, line };
  });
  return assignFigureIds(tags).map((id, i) => ({ ...tags[i]!, id }));
}

export function parseOutline(body: string): Outline {
  const text = maskExamples(body);
  const figures = listFigures(text);
  const sections = `\n${text}`.split(/^## /m).map((section) => {
    const ids = [...section.matchAll(/<Piece id="([^"]+)"/g)].map(([, id]) => id!);
    return [section.split('\n', 1)[0]!, ids] as const;
  });
  const story = text.split(new RegExp(`^## +${APPENDIX} *$`, 'm'))[0]!;
  const storyFigures = listFigures(story);
  return {
    figures,
    storyFigures,
    pieces: Object.fromEntries(sections),
    // The opening figure is not counted.
    minutes: estimateMinutes(story.trim(), Math.max(0, storyFigures.length - 1)),
  };
}
