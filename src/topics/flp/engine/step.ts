import {
  type Envelope,
  type LocalState,
  type Protocol,
  ProtocolError,
  type StepContext,
} from './protocol.ts';

/** Result of one step of one process. */
export interface StepOutcome {
  readonly nextState: LocalState;
  /** Messages sent, in order. */
  readonly sends: readonly Envelope[];
  /** Results of the coin tosses, as `0` and `1` in order. */
  readonly coins: string;
}

/** Runs one step of process p. `coins` fixes the toss results; further tosses give 0. */
export function takeStep(
  protocol: Protocol,
  p: number,
  before: LocalState,
  message: string | null,
  coins = '',
): StepOutcome {
  const { processes } = protocol;
  const sends: Envelope[] = [];
  let tosses = '';
  const send = (to: number, text: string) => {
    if (!Number.isInteger(to) || to < 0 || to >= processes) {
      throw new ProtocolError(`p${p} sends ${text} to p${to}, which does not exist.`);
    }
    sends.push({ to, message: text });
  };
  const me: StepContext<unknown> & { output: LocalState['output'] } = {
    p,
    processes,
    input: before.input,
    output: before.output,
    data: before.data,
    send,
    broadcast(text) {
      for (let to = 0; to < processes; to += 1) if (to !== p) send(to, text);
    },
    decide(value) {
      if (me.output !== null && me.output !== value) {
        throw new ProtocolError(`p${p} decides ${value} after ${me.output}.`);
      }
      me.output = value;
    },
    coin() {
      const bit = coins[tosses.length] === '1' ? 1 : 0;
      tosses += bit;
      return bit;
    },
  };
  protocol.step(me, message);
  return {
    nextState: { input: before.input, output: me.output, data: me.data },
    sends,
    coins: tosses,
  };
}

/** Lists the step's outcome for every sequence of coin results; just one if it tosses none. */
export function listStepOutcomes(
  protocol: Protocol,
  p: number,
  before: LocalState,
  message: string | null,
): readonly StepOutcome[] {
  const outcomes: StepOutcome[] = [];
  const prefixes = [''];
  for (const prefix of prefixes) {
    const outcome = takeStep(protocol, p, before, message, prefix);
    outcomes.push(outcome);
    for (let toss = prefix.length; toss < outcome.coins.length; toss += 1) {
      prefixes.push(`${outcome.coins.slice(0, toss)}1`);
    }
  }
  return outcomes;
}
