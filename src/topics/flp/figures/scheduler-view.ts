import type { Frame } from '#core/engine.ts';
import { type Analysis, findEdge, isCritical } from '../engine/analysis.ts';
import { locateInGraph } from '../engine/exact-configuration.ts';
import { toGraphEvent } from '../engine/quotient.ts';
import { getStoppedProcess, getValencyWithout } from '../engine/run/analysis-queries.ts';
import { formatEvent, getProtocolText, isNoOpStep, previewStep } from '../engine/run/captions.ts';
import { listPendingMessages, listStepActions } from '../engine/run/engine.ts';
import { findNode } from '../engine/run/graph-position.ts';
import type { StateField } from '../engine/run/protocol-text.ts';
import { formatProcess, getStepRefusal, listOutcomes } from '../engine/run/rules.ts';
import type { FlpAction, FlpState, RunEvent } from '../engine/run/types.ts';
import type { Valency } from '../engine/valency.ts';

export type FlpFrame = Frame<FlpState, FlpAction, RunEvent>;

/** An event that could happen next. */
export interface EventOption {
  readonly p: number;
  readonly message: string | null;
  /** Event in the paper's notation: `(p0, V1)`. */
  readonly name: string;
  /** Short text of the effect: `vote arrives`. */
  readonly description: string;
  readonly isNoOp: boolean;
  /** Whether the message arrives too late to have an effect. */
  readonly isStale: boolean;
  /** Whether a model extension forbids the event now. */
  readonly isForbidden: boolean;
  /** Valency after the event; `null` while unknown. */
  readonly valency: Valency | null;
  readonly action: Extract<FlpAction, { type: 'step' }>;
}

/** A buffered message, or `count` equal ones. */
export interface PendingMessage {
  readonly message: string;
  readonly shortText: string;
  readonly count: number;
  /** Sender, if the message was sent in this frame's step; otherwise `null`. */
  readonly freshFrom: number | null;
  /** Steps since the oldest copy was sent. */
  readonly age: number;
}

/** Display data of one process: registers, state, pending messages and possible steps. */
export interface ProcessRow {
  readonly p: number;
  readonly name: string;
  /** Text beside the name: the role, “just moved” or “stopped”. */
  readonly note: string;
  /** Whether the process took this frame's step. */
  readonly isActive: boolean;
  readonly stopped: boolean;
  readonly input: 0 | 1;
  readonly output: 0 | 1 | null;
  readonly fields: readonly StateField[];
  readonly status: string;
  readonly pendingMessages: readonly PendingMessage[];
  readonly options: readonly EventOption[];
  /** Steps of the run since the process's last one. */
  readonly idleSteps: number;
  readonly hasStepped: boolean;
  readonly canStop: boolean;
}

export interface SchedulerView {
  readonly rows: readonly ProcessRow[];
  readonly valency: Valency | null;
  readonly isCritical: boolean;
  /** Text on the model's guarantees for messages and processes in this run. */
  readonly fairnessNote: string;
}

/** `analysis` is `null` while it is being computed. */
export function createSchedulerView(frame: FlpFrame, analysis: Analysis | null): SchedulerView {
  const { state, events } = frame;
  const node = analysis ? findNode(analysis, state) : -1;
  const stoppedProcess = getStoppedProcess(state);
  const step = events.find((e) => e.kind === 'step');
  const activeProcess = step?.kind === 'step' ? step.p : null;
  const rows = state.localStates.map((local, p): ProcessRow => {
    const protocolText = getProtocolText(state.config.protocol);
    const stopped = state.stopped[p]!;
    return {
      p,
      name: formatProcess(p),
      note: stopped ? 'stopped' : p === activeProcess ? 'just moved' : protocolText.getRole(p),
      isActive: p === activeProcess,
      stopped,
      input: local.input,
      output: local.output,
      fields: protocolText.listFields(local, p, state.localStates.length),
      status: protocolText.describeStatus(local, p, state.localStates.length),
      pendingMessages: groupPendingMessages(frame, p),
      options: stopped ? [] : listEventOptions(state, p, analysis, node),
      idleSteps: state.steps - state.lastStep[p]!,
      hasStepped: state.lastStep[p]! > 0,
      canStop: !stopped && state.stopped.filter(Boolean).length < state.config.faults,
    };
  });
  return {
    rows,
    valency: analysis && getValencyWithout(analysis, node, stoppedProcess),
    isCritical:
      analysis !== null && node >= 0 && stoppedProcess === null && isCritical(analysis, node),
    fairnessNote: describeFairness(state),
  };
}

/** Lists p's stale messages except the first, which represents them all. */
function listCollapsedMessages(state: FlpState, p: number): readonly string[] {
  const stale = listPendingMessages(state, p).filter((message) => {
    const { before, after, sends } = previewStep(
      state,
      p,
      message,
      getDefaultCoins(state, p, message),
    );
    return before === after && sends.length === 0;
  });
  return stale.slice(1);
}

const getDefaultCoins = (state: FlpState, p: number, message: string) =>
  listOutcomes(state, p, message)[0]!.coins;

function groupPendingMessages({ state, events }: FlpFrame, p: number): readonly PendingMessage[] {
  const { abbreviate } = getProtocolText(state.config.protocol);
  const fresh = events.flatMap((e) => (e.kind === 'step' ? e.sends : []));
  const collapsed = listCollapsedMessages(state, p);
  const pendingMessages = listPendingMessages(state, p).filter(
    (message) => !collapsed.includes(message),
  );
  return pendingMessages.map((message) => {
    const equal = state.buffer.filter((m) => m.to === p && m.message === message);
    const sent = fresh.find((m) => m.to === p && m.message === message);
    return {
      message,
      shortText: abbreviate(message),
      count: equal.length,
      freshFrom: sent?.from ?? null,
      age: state.steps - equal[0]!.sent,
    };
  });
}

function listEventOptions(
  state: FlpState,
  p: number,
  analysis: Analysis | null,
  node: number,
): readonly EventOption[] {
  const protocolText = getProtocolText(state.config.protocol);
  const collapsed = listCollapsedMessages(state, p);
  const steps = listStepActions(state, p).filter(
    ({ message }) => message === null || !collapsed.includes(message),
  );
  return steps.map((action) => {
    const { message, coins } = action;
    const step = previewStep(state, p, message, coins);
    const isNoOp = isNoOpStep(step);
    const isStale = message !== null && step.before === step.after && step.sends.length === 0;
    const more = isStale && collapsed.length > 0 ? `, +${collapsed.length} more` : '';
    const isForbidden = getStepRefusal(state, action) !== null;
    const description = isForbidden
      ? 'not allowed now'
      : isNoOp
        ? 'no change'
        : more
          ? `too late${more}`
          : protocolText.describeNext(step);
    return {
      p,
      message,
      name: formatEvent(state, p, message),
      description: coins ? `the coin falls ${coins}` : description,
      isNoOp,
      isStale,
      isForbidden,
      valency: analysis && getValencyAfter(analysis, node, state, action),
      action,
    };
  });
}

/** Returns `null` if the step's result is outside the explored graph. */
function getValencyAfter(
  analysis: Analysis,
  node: number,
  state: FlpState,
  { p, message, coins }: Extract<FlpAction, { type: 'step' }>,
): Valency | null {
  if (node < 0) return null;
  const { graph } = analysis;
  const { rounds } = locateInGraph(graph, state);
  const delivery = toGraphEvent(graph, node, rounds, { p, message });
  const event =
    coins && delivery >= 0
      ? graph.system.internEvent({ ...graph.system.getEvent(delivery), coins })
      : delivery;
  const edge = event < 0 ? -1 : findEdge(graph, node, event);
  const isDeferred = edge < 0 && message !== null && delivery >= 0;
  // A step that exceeds the lead is not explored; a stale message changes nothing.
  if (isDeferred) return null;
  return getValencyWithout(
    analysis,
    edge < 0 ? node : graph.targets[edge]!,
    getStoppedProcess(state),
  );
}

function describeFairness(state: FlpState): string {
  const stoppedProcess = getStoppedProcess(state);
  if (stoppedProcess === null)
    return 'No process is starved and no message is lost. Nobody has crashed.';
  const detectionNote =
    state.config.hatch === 'detector' ? 'The detector says so.' : 'Nobody is told.';
  return `${formatProcess(stoppedProcess)} has crashed: it is never scheduled again. ${detectionNote}`;
}
