/** The lines that put a slide file on a slide, for each tool. */

interface SlideTool {
  /** Entry in the menu. */
  readonly title: string;
  /** What the tool needs besides the lines. Backticks enclose code. */
  readonly hint: string;
  /** `name` is that of the file without `.js`, and `stops` are frame numbers. */
  format(name: string, stops: readonly number[]): string;
}

/** The tag has only the hash that ends a file's name, so that the file can be renamed. */
export const getSlideTag = (name: string): string => `lockstep-${name.split('-').at(-1)}`;

/** The start tag has a line to itself, so that Markdown takes the element as a block of HTML. */
const formatHtml: SlideTool['format'] = (name, stops) => `<script src="${name}.js"></script>
<${getSlideTag(name)} stops="${stops.join(' ')}">
Needs ${name}.js beside the deck, under that name</${getSlideTag(name)}>`;

/** A slide of Slidev can have only one `<script setup>`, so each figure imports its file itself. */
const formatVue: SlideTool['format'] = (name, stops) =>
  `<component is="${getSlideTag(name)}" stops="${stops.join(' ')}" @vue:mounted="import('./${name}.js')">
<i v-for="stop in ${stops.length - 1}" v-click />
</component>`;

export const SLIDE_TOOLS = {
  reveal: {
    title: 'reveal.js',
    hint: 'With Markdown slides, move line 1 into the deck’s HTML. For a PDF, add `?print-pdf` to its URL.',
    format: formatHtml,
  },
  quarto: {
    title: 'Quarto',
    hint: 'Use `format: revealjs`. For a PDF, add `?print-pdf` to the deck’s URL.',
    format: formatHtml,
  },
  marp: {
    title: 'Marp',
    hint: 'Build with `marp --html`, and for a PDF add `--pdf --allow-local-files`. In VS Code, set `markdown.marp.html` to `all` and export, since its preview blocks scripts.',
    format: formatHtml,
  },
  slidev: {
    title: 'Slidev',
    hint: 'For a PDF with every stop, export with `--with-clicks`.',
    format: formatVue,
  },
} as const satisfies Record<string, SlideTool>;

export type SlideToolId = keyof typeof SLIDE_TOOLS;
