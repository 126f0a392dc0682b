import { findSpec } from '../components/figure-registry.ts';
import { withCustomConfig } from '../lab/engine.ts';
import type { TaskOptions } from '../lab/slices.ts';
import { Player } from '../player/player.svelte.ts';
import type { FigureSpec } from '../player/stage.ts';
import type { TextAnalysis } from '../reading/read-text.ts';
import type { Answer } from '../reading/reading.ts';
import { readAnyText } from '../readings.ts';
import { KINDS, type Kind } from './kinds.ts';

/** A figure that shows a case, without the controls that its own page has. */
export interface CaseFigure {
  readonly name: string;
  readonly spec: FigureSpec;
  readonly player: Player;
}

export interface CaseAnswer extends TextAnalysis {
  readonly kind: Kind;
  readonly figure: CaseFigure | null;
}

export interface FoundAnswer {
  /** The kinds that know lines of the text, the most probable first. */
  readonly kinds: readonly Kind[];
  /** `null` until a kind is clear. */
  readonly answered: CaseAnswer | null;
}

const kindOf = (wanted: string): Kind => KINDS.find(({ id }) => id === wanted)!;

async function figureOf(kind: Kind, { visualization }: Answer): Promise<CaseFigure | null> {
  if (!visualization) return null;
  const { controls: _, ...spec } = await findSpec(kind.id, kind.figure);
  const scenario = spec.scenarios.find(({ id }) => id === visualization.scenario);
  if (!scenario) return null;
  const player = new Player({
    scenario: withCustomConfig(scenario, visualization.config),
    frame: visualization.frame,
  });
  return { name: kind.figure, spec, player };
}

export async function findAnswer(
  text: string,
  as: string | null,
  options: TaskOptions<number>,
): Promise<FoundAnswer> {
  const { kinds, analysis } = await readAnyText(text, as, options);
  if (!analysis) return { kinds: kinds.map(kindOf), answered: null };
  const kind = kindOf(analysis.kind);
  const answered = { ...analysis, kind, figure: await figureOf(kind, analysis.answer) };
  return { kinds: kinds.map(kindOf), answered };
}
