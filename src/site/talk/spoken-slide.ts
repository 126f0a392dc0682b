import { describeFlaw, type Slide } from '#player/talk/talk.ts';

const endSentence = (text: string): string => (/[.?!:]["”)]?$/.test(text) ? text : `${text}.`);

/** Returns a slide's own words in reading order, with each cell of a table after its heading. */
export function formatSpokenSlide({ title, flaw, choices, table, points }: Slide): string {
  const [headings, ...rows] = table ?? [];
  const cells = rows.flatMap((row) =>
    row.map((cell, i) => (i > 0 && headings![i] ? `${headings![i]}: ${cell}` : cell)),
  );
  return [title, flaw && describeFlaw(flaw), ...(choices ?? []), ...cells, ...(points ?? [])]
    .flatMap((part) => (part ? endSentence(part) : []))
    .join(' ');
}
