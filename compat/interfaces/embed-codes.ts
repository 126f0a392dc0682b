import { topics } from '#catalog/topics.ts';
import { createLinkParameters } from '#core/link.ts';
import { forkBranch, labelFrames, openTimeline, resolveFrame } from '#core/timeline.ts';
import { formatQuestion } from '#player/ask/question.ts';
import { type FigureState, FORMS } from '#player/share/snippets.ts';
import { ROOT, readFile } from '../built-site.ts';
import { createQuestionPlayer } from '../question-player.ts';

/** A code of the Embed panel or of oEmbed, and the run that it shows. */
export interface RecordedCode {
  readonly form: 'element' | 'iframe' | 'quarto' | 'oembed';
  /** The site's origin in it is `CODE_ORIGIN`. */
  readonly code: string;
  /** As `topic/scenario`. */
  readonly scenario: string;
  /** The link parameters `v`, `f` and `a`. */
  readonly link: string;
  /** Index of the frame `f`; absent if the code names none, and so opens at the figure's invitation. */
  readonly frame?: number;
  /** Text of the question that replaces the caption. */
  readonly question?: string;
  readonly theme?: string;
  /** View that is open instead of the picture. */
  readonly show?: string;
  /** Choices of how the run is drawn. */
  readonly display?: string;
}

/** By form and example. */
export type CodesSnapshot = Readonly<Record<string, RecordedCode>>;

export const CODE_ORIGIN = 'https://lockstep.example';
/** A slide file needs no snapshot, since it contains all that it uses. */
const FORM_IDS = ['element', 'iframe', 'quarto'] as const;
const QUESTION = 'Who decides, and “why”?';

/** Choices in the Embed panel. Each is recorded in every form. */
const EXAMPLES = [
  { name: 'stops', scenario: 'nat/two-cones', label: 'dies' },
  { name: 'what-if', scenario: 'pieces/two-phase-commit', deviateAt: 2, theme: 'dark' },
  { name: 'question', scenario: 'sync/rebase', question: QUESTION },
  { name: 'view', scenario: 'paxos/second-proposer', show: 'timeline' },
  { name: 'display', scenario: 'crdt/backward', display: 'compared:rga' },
] as const;

interface Example {
  readonly scenario: string;
  readonly label?: string;
  readonly deviateAt?: number;
  readonly theme?: string;
  readonly question?: string;
  readonly show?: string;
  readonly display?: string;
}

const OEMBED_FILES = ['pieces/token-bucket', 'nat/two-cones/dies', 'articles/nat-traversal'];

const readOEmbed = (name: string): { html: string; height: number } =>
  JSON.parse(readFile(ROOT, `oembed/${name}.json`));

function openPlayer(key: string) {
  const [topic, id] = key.split('/') as [string, string];
  const scenario = topics.find((t) => t.id === topic)!.scenarios.find((s) => s.id === id)!;
  return { topic, scenario, player: createQuestionPlayer({ openTimeline, labelFrames }, scenario) };
}

/** Formats an example in every form, from the state that `WebCode.svelte` would assemble. */
function recordExample(example: Example): readonly RecordedCode[] {
  const { label, deviateAt, theme, question, show, display } = example;
  const { topic, scenario, player } = openPlayer(example.scenario);
  let { branch } = player;
  if (deviateAt !== undefined) {
    const action = scenario.engine.enabled(branch.frames[deviateAt]!.state).at(-1);
    branch = forkBranch(player.timeline, 0, deviateAt, action).branches.at(-1)!;
  }
  const first = label ? player.labels[label]! : (deviateAt ?? 1);
  const parameters = createLinkParameters(branch, first, scenario.seed);
  if (label) parameters.set('f', label);
  const link = String(parameters);
  const posed = { at: first, reveal: first + 2, choices: ['A', 'B'], answer: 1, solution: 'B.' };
  const extra = {
    ...(question && formatQuestion(player, { ...posed, text: question })),
    ...(theme && { theme }),
    ...(show && { show }),
    ...(display && { display }),
  };
  for (const [name, value] of Object.entries(extra)) parameters.set(name, value);
  const state: FigureState = {
    origin: CODE_ORIGIN,
    topic,
    scenario: scenario.id,
    title: scenario.title,
    parameters,
    label: label ?? null,
    caption: `Frame ${first}`,
    pictureFile: 'figure.png',
    height: readOEmbed(example.scenario).height,
  };
  return FORM_IDS.map((form) => ({
    form,
    code: FORMS[form].format(state),
    scenario: example.scenario,
    link,
    frame: first,
    ...(question && { question }),
    ...(theme && { theme }),
    ...(show && { show }),
    ...(display && { display }),
  }));
}

function recordOEmbed(name: string): RecordedCode {
  const { html } = readOEmbed(name);
  const source = new URL(/<iframe src="([^"]+)"/.exec(html)![1]!);
  const key = source.pathname.split('/').slice(2, 4).join('/');
  const f = source.searchParams.get('f');
  return {
    form: 'oembed',
    code: html.replaceAll(source.origin, CODE_ORIGIN),
    scenario: key,
    link: String(source.searchParams),
    ...(f !== null && { frame: resolveFrame(openPlayer(key).player.timeline, 0, f) }),
  };
}

export async function observe(): Promise<CodesSnapshot> {
  const fromPanel = EXAMPLES.flatMap((example) =>
    recordExample(example).map((each) => [`${each.form} ${example.name}`, each]),
  );
  const fromOEmbed = OEMBED_FILES.map((name) => [`oembed ${name}`, recordOEmbed(name)]);
  return Object.fromEntries([...fromPanel, ...fromOEmbed]);
}
