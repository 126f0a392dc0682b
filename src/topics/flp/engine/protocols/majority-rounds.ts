import type { Bit, LocalState, Protocol, Quotient, StepContext } from '../protocol.ts';

/** Rules for the estimate after a round without a proposed value: 1, unchanged, or a coin toss. */
export const TIE_RULES = ['one', 'keep', 'coin'] as const;
export type TieRule = (typeof TIE_RULES)[number];

export interface RoundsData {
  /**
   * Number of finished phases, two per round; -1 before the first step. The process waits for a
   * report in an even phase, and for a proposal in an odd one.
   */
  readonly phase: number;
  /** Current estimate of the decision value. */
  readonly x: Bit;
  /**
   * The process's own proposal in an odd phase, where `null` is ⊥; always `null` in an even one.
   */
  readonly proposal: Bit | null;
  /** First message received for each future phase, sorted by phase. */
  readonly early: readonly RoundMessage[];
}

/** Report of an estimate (even phase) or proposal (odd phase); a `null` value is ⊥. */
export interface RoundMessage {
  readonly phase: number;
  readonly value: Bit | null;
}

export interface RoundsOptions {
  readonly tie: TieRule;
  /** Maximum phases between the fastest and the slowest process during exploration. */
  readonly lead?: number;
}

/** Rounds are counted from 1; before its first step a process is in round 0. */
export const phaseToRound = (phase: number): number => Math.floor(phase / 2) + 1;

/** Returns the wire format: `R1 0` reports 0 in round 1, `P1 ⊥` proposes no value. */
export function formatMessage({ phase, value }: RoundMessage): string {
  return `${phase % 2 === 0 ? 'R' : 'P'}${phaseToRound(phase)} ${value ?? '⊥'}`;
}

export function parseMessage(message: string): RoundMessage {
  const [round, value] = message.slice(1).split(' ');
  const phase = 2 * (Number(round) - 1) + (message.startsWith('P') ? 1 : 0);
  return { phase, value: value === '⊥' ? null : value === '1' ? 1 : 0 };
}

/**
 * Consensus of three processes, one of which may stop, in rounds of two phases. Report the
 * estimate; propose it if the first other report agrees, else ⊥. Decide a value proposed twice,
 * adopt one proposed once, and otherwise apply the tie rule. Processes continue after deciding.
 * With the coin this is Ben-Or's protocol ("Another Advantage of Free Choice", 1983) for three;
 * with the other rules it is deterministic, so the FLP theorem applies.
 */
export function majorityRounds({ tie, lead = 2 }: RoundsOptions): Protocol<RoundsData> {
  return {
    id: `rounds-${tie}`,
    processes: 3,
    isBounded: true,
    quotient: createQuotient(lead),
    init: (_, x) => ({ phase: -1, x, proposal: null, early: [] }),
    step(me, message) {
      if (me.data.phase < 0) enterPhase(me, 0, me.data.x, null);
      if (message !== null)
        me.data = { ...me.data, early: bufferMessage(me.data, parseMessage(message)) };
      for (
        let [next] = me.data.early;
        next && next.phase === me.data.phase;
        [next] = me.data.early
      ) {
        me.data = { ...me.data, early: me.data.early.slice(1) };
        if (next.phase % 2 === 0) receiveReport(me, next.value);
        else receiveProposal(me, next.value, tie);
      }
    },
  };
}

function receiveReport(me: StepContext<RoundsData>, value: Bit | null): void {
  const { phase, x } = me.data;
  enterPhase(me, phase + 1, x, value === x ? x : null);
}

function receiveProposal(me: StepContext<RoundsData>, value: Bit | null, tie: TieRule): void {
  const { phase, x, proposal } = me.data;
  if (proposal !== null && proposal === value) me.decide(value);
  enterPhase(me, phase + 1, proposal ?? value ?? breakTie(me, x, tie), null);
}

function breakTie(me: StepContext<RoundsData>, x: Bit, tie: TieRule): Bit {
  if (tie === 'coin') return me.coin();
  return tie === 'one' ? 1 : x;
}

function enterPhase(
  me: StepContext<RoundsData>,
  phase: number,
  x: Bit,
  proposal: Bit | null,
): void {
  me.data = { phase, x, proposal, early: me.data.early };
  me.broadcast(formatMessage({ phase, value: phase % 2 === 0 ? x : proposal }));
}

/** Whether a process can still make use of a message: its phase is not over, and none came for it. */
function isRelevant({ phase, early }: RoundsData, received: RoundMessage): boolean {
  return received.phase >= phase && early.every((other) => other.phase !== received.phase);
}

function bufferMessage(data: RoundsData, received: RoundMessage): readonly RoundMessage[] {
  if (!isRelevant(data, received)) return data.early;
  return [...data.early, received].sort((a, b) => a.phase - b.phase);
}

/**
 * Merges configurations that differ only by a round offset, and drops stale messages. The input
 * register is not read after the first step, so the estimate replaces it. The result is finite if
 * no process is more than `lead` phases ahead of the slowest; one that has not started counts as in
 * the first phase.
 */
function createQuotient(lead: number): Quotient<RoundsData> {
  return {
    getPhase: ({ data }) => Math.max(data.phase, 0),
    phasesPerRound: 2,
    lead,
    isRelevant: ({ data }, message) => isRelevant(data, parseMessage(message)),
    shiftState,
    shiftMessage,
  };
}

function shiftMessage(message: string, rounds: number): string {
  const { phase, value } = parseMessage(message);
  return formatMessage({ phase: phase + 2 * rounds, value });
}

function shiftState(
  { output, data }: LocalState<RoundsData>,
  rounds: number,
): LocalState<RoundsData> {
  const offset = 2 * rounds;
  return {
    input: data.x,
    output,
    data: {
      phase: data.phase < 0 ? data.phase : data.phase + offset,
      x: data.x,
      proposal: data.proposal,
      early: data.early.map(({ phase, value }) => ({ phase: phase + offset, value })),
    },
  };
}
