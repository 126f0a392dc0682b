import { findSpec } from '#catalog/figures.ts';
import { readAnyText } from '#catalog/grammars.ts';
import { type ListedTextKind, TEXT_KINDS } from '#catalog/text-kinds.ts';
import { type AnyScenario, withCustomConfig } from '#core/engine.ts';
import type { TaskOptions } from '#core/slices.ts';
import { createMainRun, openRun, openTimeline, resolveFrame } from '#core/timeline.ts';
import type { TextAnalysis } from '#paste/read-text.ts';
import type { Answer, Visualization } from '#paste/reading.ts';
import { Player } from '#player/player.svelte.ts';
import type { FigureSpec } from '#player/stage.ts';
import { isPlainSentence } from './phrase.ts';

/** A figure that shows a case, without the controls that its own page has. */
export interface CaseFigure {
  readonly name: string;
  readonly spec: FigureSpec;
  readonly player: Player;
}

export interface CaseAnswer extends TextAnalysis {
  readonly kind: ListedTextKind;
  readonly figure: CaseFigure | null;
}

export interface CaseResult {
  /** Kinds whose grammar matches some line, most probable first. */
  readonly kinds: readonly ListedTextKind[];
  /** Analysis with its figure; `null` if no kind dominates. */
  readonly caseAnswer: CaseAnswer | null;
}

const getKind = (kindId: string): ListedTextKind => TEXT_KINDS.find(({ id }) => id === kindId)!;

function createPlayer(base: AnyScenario, { config, frame, deviations }: Visualization): Player {
  const scenario = config === base.config ? base : withCustomConfig(base, config);
  if (!deviations) return new Player({ scenario, frame });
  const timeline = openRun(openTimeline(scenario), { ...createMainRun(scenario), deviations });
  const branch = timeline.nextId - 1;
  return new Player({
    scenario,
    opened: {
      timeline,
      branch,
      frame: resolveFrame(timeline, branch, String(frame)),
      notice: null,
    },
  });
}

async function createFigure(
  kind: ListedTextKind,
  { visualization }: Answer,
): Promise<CaseFigure | null> {
  if (!visualization) return null;
  const { controls: _, loadMoreControls: __, ...spec } = await findSpec(kind.topic, kind.figure);
  const scenario = spec.scenarios.find(({ id }) => id === visualization.scenario);
  if (!scenario) return null;
  return { name: kind.figure, spec, player: createPlayer(scenario, visualization) };
}

export async function findAnswer(
  text: string,
  forcedKind: string | null,
  options: TaskOptions<number>,
): Promise<CaseResult> {
  const { kinds, analysis } = await readAnyText(text, forcedKind, options);
  if (!analysis) return { kinds: kinds.map(getKind), caseAnswer: null };
  const kind = getKind(analysis.kind);
  if (kind.hasCommonKeywords && !forcedKind && isPlainSentence(text))
    return { kinds: [], caseAnswer: null };
  const caseAnswer = { ...analysis, kind, figure: await createFigure(kind, analysis.answer) };
  return { kinds: kinds.map(getKind), caseAnswer };
}
