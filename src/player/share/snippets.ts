/** Still of one moment, as an embed code carries it. */
export interface CodeStill {
  /** Address or data URL of the picture; `null` if it could not be drawn. */
  readonly source: string | null;
  readonly caption: string;
  /** Whether the caption is part of the picture. */
  readonly includesCaption?: true;
  readonly colours?: StillColours;
}

/** CSS colours of the picture's background, the caption's background and the caption's text. */
export type StillColours = Readonly<Record<'sheet' | 'band' | 'caption', string>>;

/** Files that a self-contained code includes, in place of addresses on the site. */
export interface IncludedFiles {
  /** The figure's Page. */
  readonly html: string;
  /** Data URLs of that Page after gzip, of `/embed/host.js` and of `/embed/reveal.js`. */
  readonly page: string;
  readonly host: string;
  readonly reveal: string;
}

/** State of a figure to embed. */
export interface FigureState {
  /** Origin of the site and its base path, if any, without a trailing slash. */
  readonly origin: string;
  readonly topic: string;
  readonly scenario: string;
  readonly title: string;
  /** Link parameters: version `v`, frame `f`, encoded run `a`, and those of a question. */
  readonly parameters: URLSearchParams;
  /** Label of the frame if a prerendered page shows this very state; else `null`. */
  readonly label: string | null;
  /** Labels or indices of the further frames at which a slide stops; `null` for every frame. */
  readonly stops: readonly string[] | null;
  /** Indices of the initial frame and of the last one that a slide steps to. */
  readonly range: { readonly first: number; readonly last: number };
  /** Height of the figure in a text column, in CSS pixels. */
  readonly height: number;
  /** Stills of the initial frame and, for a slide, of the further stops. */
  readonly stills: readonly CodeStill[];
  readonly included?: IncludedFiles | undefined;
}

/** State that the code of a plain element needs. */
type ElementState = Omit<FigureState, 'stops' | 'range' | 'height'>;

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '"': '&quot;', '<': '&lt;' };
const toEntity = (character: string): string =>
  ENTITIES[character] ?? `&#${character.codePointAt(0)};`;
const escapeAttribute = (text: string): string => text.replaceAll(/[&"<\n]/g, toEntity);
/** Escapes text for HTML, and for the Markdown, JSX and Vue templates that it may be pasted into. */
const escapeText = (text: string): string => text.replaceAll(/[&"<>\n{}*_`[\]\\$~^@]/g, toEntity);

const formatAttributes = (attributes: Readonly<Record<string, string>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${escapeAttribute(value)}"`)
    .join('');

const getEmbedUrl = ({ origin, topic, scenario, label, parameters }: ElementState): string =>
  `${origin}/embed/${topic}/${scenario}/${label ? `${label}/` : ''}?${parameters}`;

const getScriptUrl = ({ origin, included }: ElementState, name: 'host' | 'reveal'): string =>
  included?.[name] ?? `${origin}/embed/${name}.js`;

/** Attributes of the element by URL parameter, where their names differ. */
const ATTRIBUTE_NAMES: Readonly<Record<string, string>> = { f: 'frame', a: 'run' };

/** Returns the attributes of the custom element of `src/embed/host.ts`. */
function getElementAttributes(figure: ElementState): Record<string, string> {
  const { topic, scenario, title, parameters, included } = figure;
  const state = [...parameters]
    .filter(([name]) => name !== 'v')
    .map(([name, value]) => [ATTRIBUTE_NAMES[name] ?? name, value]);
  return {
    topic,
    scenario,
    ...Object.fromEntries(state),
    title,
    ...(included && { src: included.page }),
  };
}

/** React runs a script of a page that it renders only if it is `async`. */
const formatHostScript = (figure: ElementState): string =>
  `<script type="module" async src="${getScriptUrl(figure, 'host')}"></script>`;

/** Formats the first still for a column of text: one line of inline HTML that is valid JSX too. */
function formatPageStill(figure: ElementState): string {
  const [still] = figure.stills;
  if (!still) return '';
  const { source, caption, includesCaption } = still;
  const alt = includesCaption ? caption : figure.title;
  const image = source && `<img width="100%"${formatAttributes({ alt, src: source })} />`;
  const content = image ?? escapeText(figure.title);
  const link = figure.included
    ? content
    : `<a href="${escapeAttribute(getEmbedUrl(figure))}">${content}</a>`;
  return includesCaption ? link : `${link}<br /><span>${escapeText(caption)}</span>`;
}

/** Formats a still that fills its box on a slide. `attributes` are the deck's own. */
function formatSlideStill(still: CodeStill, attributes: string, area: string): string {
  const { source, caption, colours } = still;
  const theme = colours ? `;background:${colours.sheet}` : '';
  const band = colours ? `;background:${colours.band};color:${colours.caption}` : '';
  const image =
    source &&
    `<img alt="" style="min-height:0;width:100%;height:100%;max-width:none;max-height:none;margin:0;object-fit:contain" src="${source}" />`;
  return (
    `<figure${attributes} style="grid-area:${area};grid-template:minmax(0,1fr) auto/100%;display:grid;container-type:size;print-color-adjust:exact;margin:0${theme}">${image ?? ''}` +
    `<figcaption style="padding:.5cqw 2cqw;font:max(15px,2cqw)/1.25 sans-serif;text-align:left${band}">${escapeText(caption)}</figcaption></figure>`
  );
}

/** Formats a slide's stills, on top of each other unless `columns` is given. */
function formatSlideStills(
  { stills }: FigureState,
  getAttributes: (index: number) => string,
  columns?: number,
): string {
  const layout = columns ? `grid:auto-flow 1fr/repeat(${columns},1fr);gap:8px` : 'grid:100%/100%';
  const area = columns ? 'auto' : '1/1';
  const figures = stills.map((still, i) => formatSlideStill(still, getAttributes(i), area));
  return `<div style="position:absolute;inset:0;display:grid;${layout}">${figures.join('')}</div>`;
}

export const formatElement = (figure: ElementState, script = formatHostScript(figure)): string =>
  `${script}\n<lockstep-figure${formatAttributes(getElementAttributes(figure))} isolated>${formatPageStill(figure)}</lockstep-figure>`;

/** Hides the iframes that have no picture without scripts. The braces of a `style` are not JSX. */
const HIDE_EMPTY_IFRAMES = `<link rel="stylesheet" media="(scripting: none)" href="data:text/css,${encodeURIComponent('iframe[src$="#chosen"]{display:none!important}')}" />`;

/**
 * Formats a plain iframe. It is not lazy, since Firefox prints a lazy one blank. A label's page is
 * a still by itself; any other state needs scripts, so its still replaces the iframe without them.
 */
function formatIframe(figure: FigureState): string {
  const { label, title, height, included, parameters } = figure;
  const src = `${getEmbedUrl(figure)}&view=fit${label ? '' : '#chosen'}`;
  const query = formatAttributes({ 'data-query': `${parameters}&view=fit` });
  const source: Record<string, string> = included
    ? { srcdoc: included.html.replace('<html', (tag) => tag + query) }
    : { src };
  const iframe = `<iframe${formatAttributes({ ...source, title })} width="100%" height="${height}" frameborder="0" data-external="1" allow="fullscreen; clipboard-write" sandbox="allow-scripts allow-popups allow-downloads"></iframe>`;
  if (label || included) return iframe;
  return `${iframe}\n<noscript>${HIDE_EMPTY_IFRAMES}${formatPageStill(figure)}</noscript>`;
}

const SLIDE_STYLE = 'display:block;position:relative';
/**
 * Widens a figure from the deck's nominal width, which is 4:3 by default, to that of the window.
 * A fragment's default transition includes its height, which `r-stretch` would then measure as 0.
 */
const REVEAL_STYLE = `${SLIDE_STYLE};min-width:min(100vw / var(--slide-scale),136%);left:50%;translate:-50%;transition-property:opacity,visibility`;

/** Formats the rules by which a figure fills what a speaker's own words leave of a slide. */
const formatColumnStyle = (slide: string): string =>
  `${slide} { display: flex; flex-direction: column; height: 100%; padding: 12px 0 0 } ${slide} > :not(lockstep-figure) { margin: 0 40px 8px }`;

/**
 * Formats an element that loads the scripts of a slide in a Markdown file. reveal.js inserts such a
 * slide as `innerHTML`, which runs event handlers but no script elements.
 */
const formatMarkdownLoader = (figure: FigureState): string =>
  `<img hidden alt="" src="data:," onerror="if (this.closest('[data-markdown]')) import('${getScriptUrl(figure, 'host')}').then(() => import('${getScriptUrl(figure, 'reveal')}')).then((plugin) => Reveal.registerPlugin(plugin.default()))" />`;

/**
 * Formats the figure of a reveal.js slide. Its fragments exist before any script of the site has
 * loaded: they are the stills of the further stops, or else one empty element for each frame.
 */
function formatRevealFigure(figure: FigureState): string {
  const { stops, range } = figure;
  const attributes = formatAttributes({
    class: 'r-stretch',
    style: REVEAL_STYLE,
    ...getElementAttributes(figure),
    view: 'slide',
  });
  const steps = stops ? ` steps data-stops="${stops.join(' ')}"` : ' steps';
  const stills = formatSlideStills(figure, (i) => (i > 0 ? ' class="fragment"' : ''));
  const fragments = `
    <datalist></datalist>
    <script>
      // One step for each frame, so that presses count while the figure loads.
      if (!location.search.includes('print'))
        document.currentScript.previousElementSibling.innerHTML = '<i class="fragment"></i>'.repeat(${range.last - range.first});
    </script>`;
  return `<lockstep-figure${attributes}${steps}>${stops ? '' : fragments}
    ${stills}
  </lockstep-figure>`;
}

const formatRevealScript = (figure: FigureState): string =>
  `<script type="module" onerror="for (const steps of document.querySelectorAll('lockstep-figure datalist')) steps.remove()">
  // In a deck that imports Reveal, lockstep() goes among its plugins instead.
  import '${getScriptUrl(figure, 'host')}';
  import lockstep from '${getScriptUrl(figure, 'reveal')}';
  Reveal.registerPlugin(lockstep());
</script>`;

const formatRevealSlide = (figure: FigureState): string => `<section>
  <h2 style="margin-bottom:0.15em;font-size:0.8em">${escapeText(figure.title)}</h2>
  ${formatRevealFigure(figure)}
  ${formatMarkdownLoader(figure)}
</section>
${formatRevealScript(figure)}
`;

/**
 * Formats the element for Quarto's web pages, a stepped figure for its reveal.js slides, and the
 * stills for its other formats. The author's own heading begins the slide.
 */
function formatQuarto(figure: FigureState): string {
  const pictures = figure.stills.map(({ source, caption }) =>
    source ? `![${escapeText(caption)}](${source}){width=100%}` : escapeText(caption),
  );
  // With `embed-resources`, Quarto takes the `src` of any module for a local file.
  const script = `<script type="module">import '${getScriptUrl(figure, 'host')}';</script>`;
  const parameters = new URLSearchParams(figure.parameters);
  if (!figure.stops) parameters.set('to', String(figure.range.last));
  return `::: {.content-visible when-format="html:js" unless-format="revealjs"}
\`\`\`{=html}
${formatElement(figure, script)}
\`\`\`
:::

::: {.content-visible when-format="revealjs"}
\`\`\`{=html}
${formatRevealFigure({ ...figure, parameters })}
${formatRevealScript(figure)}
\`\`\`
:::

::: {.content-hidden when-format="html:js"}
${pictures.join('\n\n')}
:::

`;
}

/**
 * Formats a Slidev slide with a click for each stop. The figure has no stops of its own, so it
 * passes every step on to the deck, whose clicks select the frame.
 */
function formatSlidevSlide(figure: FigureState): string {
  const { title, stops, range } = figure;
  const { frame, ...state } = getElementAttributes(figure);
  const frames = [frame, ...(stops ?? [])].map((stop) => `'${stop}'`).join(', ');
  const attributes = formatAttributes({
    style: `${SLIDE_STYLE};flex:1;min-height:0`,
    ':frame': stops
      ? `[${frames}][$clicks] ?? '${stops.at(-1) ?? frame}'`
      : `${range.first} + $clicks`,
    ...state,
    view: 'slide',
    stops: '',
  });
  const stills = formatSlideStills(figure, (i) => (i > 0 ? ` v-if="$clicks >= ${i}"` : ''));
  return `---
clicks: ${stops?.length ?? range.last - range.first}
---

### ${escapeText(title)}

<component is="lockstep-figure"${attributes} steps edge-keys>
${stills}
</component>

<style>
${formatColumnStyle('.slidev-layout')}
</style>

<script setup>
// An export has the stills.
if (!$nav.value.isPrintMode) import(/* @vite-ignore */ '${getScriptUrl(figure, 'host')}')
</script>

`;
}

/** Formats a Marp slide, which needs `marp --html`. The final empty line ends its HTML block. */
function formatMarpSlide(figure: FigureState): string {
  const { title, stops, stills, parameters } = figure;
  const attributes = formatAttributes({
    style: `${SLIDE_STYLE};flex:1;min-height:0`,
    ...getElementAttributes(figure),
    view: 'slide',
    ...(stops && { stops: [parameters.get('f'), ...stops].join(' ') }),
  });
  // A slide has one page in an export, which must not show a question's answer.
  const shown = parameters.has('ask') ? stills.slice(0, 1) : stills;
  const columns = Math.ceil(Math.sqrt(shown.length));
  return `---

<style scoped>${formatColumnStyle('section')}</style>

### ${escapeText(title)}

<!-- marp --html deck.md -->
${formatHostScript(figure)}

<lockstep-figure${attributes} steps edge-keys>
${formatSlideStills({ ...figure, stills: shown }, () => '', columns)}
</lockstep-figure>

`;
}

/** Kind of embed code. */
interface Form {
  /** Entry in the menu. */
  readonly title: string;
  readonly isSlide?: true;
  /** Whether a still at an address of the site replaces the inline one. */
  readonly usesReleasedStill?: true;
  /** Format of inline stills. LaTeX and Word do not take WebP. */
  readonly imageFormat: 'webp' | 'png';
  format(figure: FigureState): string;
}

export type FormId = 'element' | 'iframe' | 'reveal' | 'slidev' | 'marp' | 'quarto';

export const FORMS: Readonly<Record<FormId, Form>> = {
  element: {
    title: 'HTML for a web page',
    usesReleasedStill: true,
    imageFormat: 'webp',
    format: formatElement,
  },
  iframe: {
    title: 'iframe, where scripts are not allowed',
    imageFormat: 'webp',
    format: formatIframe,
  },
  reveal: {
    title: 'reveal.js slide',
    isSlide: true,
    imageFormat: 'webp',
    format: formatRevealSlide,
  },
  slidev: { title: 'Slidev slide', isSlide: true, imageFormat: 'webp', format: formatSlidevSlide },
  marp: { title: 'Marp slide', isSlide: true, imageFormat: 'webp', format: formatMarpSlide },
  quarto: {
    title: 'Quarto, for slides, HTML, PDF and Word',
    imageFormat: 'png',
    format: formatQuarto,
  },
};
