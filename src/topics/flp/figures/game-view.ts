import { playStage } from '../engine/adversary.ts';
import type { Analysis } from '../engine/analysis.ts';
import { applyEvent, createInitialConfiguration } from '../engine/exact-configuration.ts';
import { describeViolation, findLasso, type Lasso } from '../engine/lasso.ts';
import type { FlpEvent, Protocol } from '../engine/protocol.ts';
import { getStateValency } from '../engine/run/analysis-queries.ts';
import { formatEvent, getValueFormat } from '../engine/run/captions.ts';
import { formatProcess, getProtocol } from '../engine/run/rules.ts';
import type { FlpAction, FlpState } from '../engine/run/types.ts';
import type { Valency } from '../engine/valency.ts';

/** Status panel of the game, which the reader wins by preventing every decision. */
export interface GameView {
  /** `null` while the analysis is running, or outside the explored graph. */
  readonly valency: Valency | null;
  readonly title: string;
  readonly tone: 'open' | 'won' | 'lost';
  /** Sentences that follow the title. */
  readonly lines: readonly string[];
  /** The steps of the loop that has been closed, if there is one. */
  readonly loop: readonly string[];
  /** Steps of the proof adversary's next stage; `null` if it has none. */
  readonly adversaryActions: readonly FlpAction[] | null;
}

/**
 * Evaluates the game: lost at a decision, won if a crash blocks all processes or a fair loop is
 * closed.
 */
export function createGameView(state: FlpState, analysis: Analysis | null): GameView {
  const events = listEvents(state);
  const protocol = getProtocol(state.config.protocol);
  const decidedProcess = state.localStates.findIndex((l) => l.output !== null);
  const lasso = decidedProcess < 0 ? findProgressLoop(protocol, state, events) : null;
  const valency = analysis && getStateValency(analysis, state);
  return {
    valency,
    ...getStatus(state, valency, lasso, decidedProcess),
    loop: lasso
      ? lasso.loop.map(({ p, message }) => formatEvent(state, p, message).slice(1, -1))
      : [],
    adversaryActions:
      protocol.quotient && analysis && valency === 'bivalent' && !state.stopped.includes(true)
        ? planAdversaryStage(state, analysis)
        : null,
  };
}

function listEvents(state: FlpState): readonly FlpEvent[] {
  const events: FlpEvent[] = [];
  for (let at = state.history; at; at = at.previous) {
    events.push({ p: at.p, message: at.message, ...(at.coins && { coins: at.coins }) });
  }
  return events.reverse();
}

/** Finds a loop in which some process's state changes; a loop of no-ops does not count. */
function findProgressLoop(
  protocol: Protocol,
  state: FlpState,
  events: readonly FlpEvent[],
): Lasso | null {
  const stoppedProcesses = state.stopped.flatMap((stopped, p) => (stopped ? [p] : []));
  const lasso = findLasso(protocol, state.inputs, events, stoppedProcesses);
  if (!lasso) return null;
  let configuration = createInitialConfiguration(protocol, state.inputs);
  for (const [i, event] of events.entries()) {
    const after = applyEvent(protocol, configuration, event);
    const hasChanged =
      JSON.stringify(after.localStates) !== JSON.stringify(configuration.localStates);
    if (i >= lasso.stemLength && hasChanged) return lasso;
    configuration = after;
  }
  return null;
}

/** The process that has waited longest for its oldest message comes first. */
function planAdversaryStage(state: FlpState, analysis: Analysis): readonly FlpAction[] | null {
  const [first] = state.lastServedStep
    .map((_, p) => p)
    .sort((a, b) => state.lastServedStep[a]! - state.lastServedStep[b]! || a - b);
  const stage = playStage(analysis, state, first!);
  if (!stage) return null;
  return stage.events.map(
    ({ coins, ...event }): FlpAction => ({ type: 'step', ...event, ...(coins && { coins }) }),
  );
}

type GameStatus = Pick<GameView, 'title' | 'tone' | 'lines'>;

function getStatus(
  state: FlpState,
  valency: Valency | null,
  lasso: Lasso | null,
  decidedProcess: number,
): GameStatus {
  if (decidedProcess >= 0) {
    const value = getValueFormat(state.config.protocol).output(
      state.localStates[decidedProcess]!.output!,
    );
    return {
      title: `${formatProcess(decidedProcess)} has decided: ${value}`,
      tone: 'lost',
      lines: [],
    };
  }
  const stoppedProcess = state.stopped.indexOf(true);
  if (valency === 'blocked' && stoppedProcess >= 0) {
    const name = formatProcess(stoppedProcess);
    return {
      title: `All wait for ${name}`,
      tone: 'won',
      lines: [
        `Nobody will ever decide, for as long as ${name} is silent. It may be dead, or only slow.`,
      ],
    };
  }
  if (lasso) return getLoopStatus(lasso);
  return { title: 'Nobody has decided', tone: 'open', lines: [] };
}

function getLoopStatus(lasso: Lasso): GameStatus {
  const roundsNote =
    lasso.rounds === 0 ? '' : lasso.rounds === 1 ? ', one round on' : `, ${lasso.rounds} rounds on`;
  const recurrenceNote = `Everything is as it was after step ${lasso.stemLength}${roundsNote}.`;
  if (lasso.violations.length === 0) {
    return {
      title: 'A fair loop: nobody ever decides',
      tone: 'won',
      lines: [
        `${recurrenceNote} These ${lasso.loop.length} steps may be repeated for ever. Everybody moves, and every message arrives.`,
      ],
    };
  }
  return {
    title: 'A loop, and not a fair one',
    tone: 'open',
    lines: [`${recurrenceNote} Repeated for ever:`, ...lasso.violations.map(describeViolation)],
  };
}
