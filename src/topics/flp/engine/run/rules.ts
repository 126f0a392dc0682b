import { formatRefusal } from '../../../../lab/rules.ts';
import type { FlpEvent, Protocol } from '../protocol.ts';
import { type Choice, protocolOf } from '../protocols/index.ts';
import { everyOutcome, type Outcome } from '../step.ts';
import { hatchRefusal } from './hatches.ts';
import type { FlpState } from './types.ts';

const protocols = new Map<string, Protocol>();

/** The protocol of a choice, made once. */
export function protocolFor(choice: Choice): Protocol {
  const key = JSON.stringify(choice);
  const known = protocols.get(key);
  if (known) return known;
  const protocol = protocolOf(choice);
  protocols.set(key, protocol);
  return protocol;
}

/** Every way in which a step can come out: more than one where coins are tossed. */
export function outcomesOf(state: FlpState, p: number, message: string | null): readonly Outcome[] {
  return everyOutcome(protocolFor(state.config.protocol), p, state.locals[p]!, message);
}

export const processName = (p: number): string => `p${p}`;

/** The rule that a step breaks, or `null` if it may be taken. */
export function stepRefusal(state: FlpState, { p, message, coins = '' }: FlpEvent): string | null {
  const missing = unknownProcess(state, p);
  if (missing) return missing;
  const name = processName(p);
  if (state.stopped[p]) {
    return formatRefusal(
      `${name} may not take a step`,
      'Who has stopped is never scheduled again.',
      `${name} was stopped.`,
    );
  }
  if (message === null || state.buffer.some((m) => m.to === p && m.message === message)) {
    const tosses = chosenTosses(state, p, message);
    if (tosses.includes(coins)) {
      return hatchRefusal(state, p, message, outcomesOf(state, p, message)[0]!.local);
    }
    return formatRefusal(
      `${name} may not toss ${coins === '' ? 'no coin' : coins}`,
      'Say how each coin falls that a step tosses.',
      `This step tosses ${tosses[0] === '' ? 'none' : tosses.join(' or ')}.`,
    );
  }
  return formatRefusal(
    `${name} may not receive ${message}`,
    'Receive what was sent and is still in the buffer.',
    `There is no ${message} for ${name} in it.`,
  );
}

/** How the scheduler may say that coins fall: only as they do by themselves, if they are fair. */
function chosenTosses(state: FlpState, p: number, message: string | null): readonly string[] {
  if (state.config.hatch === 'fair-coin') return [''];
  return outcomesOf(state, p, message).map((outcome) => outcome.coins);
}

export function stopRefusal(state: FlpState, { p }: { readonly p: number }): string | null {
  const missing = unknownProcess(state, p);
  if (missing) return missing;
  const title = `${processName(p)} may not be stopped`;
  if (state.stopped[p]) {
    return formatRefusal(title, 'Stop a process once.', `${processName(p)} was stopped before.`);
  }
  const { faults } = state.config;
  const stopped = state.stopped.filter(Boolean).length;
  if (stopped < faults) return null;
  return formatRefusal(
    title,
    faults === 1 ? 'Stop one process at most.' : `Stop ${faults} processes at most.`,
    faults === 0 ? 'Nobody may stop here.' : 'That many have been stopped already.',
  );
}

export function setUpRefusal(state: FlpState, { inputs }: Pick<FlpState, 'inputs'>): string | null {
  const title = 'The inputs may not be changed';
  const { processes } = state.config.protocol;
  if (inputs.length !== processes) {
    return formatRefusal(
      title,
      'Give every process one input.',
      `There are ${processes} processes and ${inputs.length} inputs.`,
    );
  }
  if (state.steps === 0 && !state.stopped.some(Boolean)) return null;
  return formatRefusal(
    title,
    'Set the inputs before the first step.',
    'Steps have been taken already.',
  );
}

function unknownProcess(state: FlpState, p: number): string | null {
  if (Number.isInteger(p) && p >= 0 && p < state.locals.length) return null;
  return formatRefusal(
    'That is no process',
    `Schedule p0 to p${state.locals.length - 1}.`,
    `There is no p${p}.`,
  );
}
