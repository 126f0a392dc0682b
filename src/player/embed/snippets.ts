/** State of a figure to embed. */
export interface FigureState {
  /** Origin of the site, without a trailing slash. */
  readonly origin: string;
  readonly topic: string;
  readonly scenario: string;
  readonly title: string;
  /** Link parameters: version `v`, frame `f` and encoded run `a`. */
  readonly parameters: URLSearchParams;
  /** Labels or indices of the further frames at which a slide stops; `null` for every frame. */
  readonly stops: readonly (string | number)[] | null;
  /** Height of the figure in a text column, in CSS pixels. */
  readonly height: number;
}

/** Embed code (`text`) for one kind of host, with its menu title. */
export interface Snippet {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

const getEmbedUrl = ({ origin, topic, scenario, parameters }: FigureState): string =>
  `${origin}/embed/${topic}/${scenario}/?${parameters}`;

/**
 * Permissions of the iframe, and the attribute that keeps Quarto from inlining it. Valid JSX too.
 */
const IFRAME_ATTRIBUTES =
  'data-external="1" allow="fullscreen; clipboard-write" sandbox="allow-scripts allow-popups allow-downloads"';

function formatIframe(figure: FigureState, suffix = '', height = figure.height): string {
  const source = escapeAttribute(`${getEmbedUrl(figure)}${suffix}`);
  return `<iframe src="${source}" title="${escapeAttribute(figure.title)}" width="100%" height="${height}" frameborder="0" loading="lazy" ${IFRAME_ATTRIBUTES}></iframe>`;
}

/** Formats the custom element of `src/embed/host.ts`. */
function formatElement({ topic, scenario, title, parameters }: FigureState, suffix = ''): string {
  const run = parameters.get('a');
  const state = `frame="${parameters.get('f')}"${run ? ` run="${run}"` : ''}`;
  return `<lockstep-figure topic="${topic}" scenario="${scenario}" ${state} title="${escapeAttribute(title)}"${suffix}></lockstep-figure>`;
}

const getHostScriptUrl = (origin: string): string => `${origin}/embed/host.js`;

function formatRevealSlide(figure: FigureState): string {
  const { origin, title, stops } = figure;
  const steps = stops === null ? ' steps' : ` steps data-stops="${stops.join(' ')}"`;
  return `<section>
  <h2>${escapeAttribute(title)}</h2>
  ${formatElement(figure, ` view="slide"${steps}`)}
</section>
<script type="module">
  // In a deck that imports Reveal, lockstep() goes among its plugins instead.
  import '${getHostScriptUrl(origin)}';
  import lockstep from '${origin}/embed/reveal.js';
  Reveal.registerPlugin(lockstep());
</script>`;
}

/**
 * Formats a Slidev slide of default size, with a click for each stop. The iframe is not lazy, since
 * clicks are registered only once the figure runs.
 */
function formatSlidevSlide(figure: FigureState): string {
  const source = escapeAttribute(`${getEmbedUrl(figure)}&view=slide&steps=1`);
  const title = escapeAttribute(figure.title);
  return `---

# ${title}

<iframe ref="figure" src="${source}" title="${title}" width="100%" height="390" frameborder="0" ${IFRAME_ATTRIBUTES}></iframe>

<script setup>
// What begins with a $ is there on every slide of Slidev.
import { onMounted, onUnmounted, ref, watch } from 'vue'

const figure = ref()
const stops = ${JSON.stringify(figure.stops)}
let first
function show() {
  figure.value.contentWindow.postMessage(
    { lockstep: 1, type: 'goto', f: stops?.[$clicks.value - 1] ?? first + $clicks.value }, '*')
}
function hear({ source, data }) {
  if (data?.lockstep !== 1 || source !== figure.value.contentWindow) return
  if (data.type === 'edge') $nav.value[data.dir + 'Slide']()
  if (data.type !== 'ready') return
  first = data.f
  $clicksContext.register(figure, { delta: 0, max: stops?.length ?? data.last - first })
  show()
}
onMounted(() => addEventListener('message', hear))
onUnmounted(() => removeEventListener('message', hear))
watch($clicks, show)
</script>
`;
}

/** Formats a Marp slide, which needs `marp --html`. */
function formatMarpSlide(figure: FigureState): string {
  const { stops } = figure;
  const named = stops === null ? '' : `&stops=${stops.join('+')}`;
  return `---

# ${figure.title}

<!-- marp --html deck.md -->
${formatIframe(figure, `&view=slide${stops?.length === 0 ? '' : `&steps=1${named}`}`, 480)}
`;
}

/** Creates the embed codes for all supported hosts. */
export function createSnippets(figure: FigureState): readonly Snippet[] {
  const { origin } = figure;
  return [
    {
      id: 'element',
      title: 'element, for a page of your own',
      text: `<script type="module" src="${getHostScriptUrl(origin)}"></script>\n${formatElement(figure)}`,
    },
    {
      id: 'iframe',
      title: 'iframe, where scripts are taken out',
      text: formatIframe(figure, '&view=fit'),
    },
    { id: 'reveal', title: 'reveal.js slide', text: formatRevealSlide(figure) },
    { id: 'slidev', title: 'Slidev slide', text: formatSlidevSlide(figure) },
    { id: 'marp', title: 'Marp slide', text: formatMarpSlide(figure) },
  ];
}
