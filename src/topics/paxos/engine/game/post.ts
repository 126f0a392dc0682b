import { outcomes, whereabouts } from './arrivals.ts';
import { type Checks, happened, isPresent, row } from './checks.ts';
import { message } from './fields.ts';
import { effectOf, formalRules, perform } from './formal.ts';
import { findMessage, leaderOf, readerOf, withMessage } from './messages.ts';
import { memberName, valueName } from './names.ts';
import type { GameEvent, GameState, MessageName, SentMessage } from './types.ts';

/** A message in words: “R3’s message that asks R1 to promise 3”. */
export function messageWords(state: GameState, name: MessageName): string {
  const { kind, ballot, member, value } = name;
  const leader = memberName(leaderOf(state, ballot));
  const a = memberName(member);
  switch (kind) {
    case '1a':
      return `${leader}’s message that asks ${a} to promise ${ballot}`;
    case '1b':
      return `${a}’s promise of ballot ${ballot}`;
    case '2a':
      return `${leader}’s message that asks ${a} to vote ${valueName(value)} in ${ballot}`;
    case '2b':
      return `${a}’s vote for ${valueName(value)} in ${ballot}`;
  }
}

const title = () => 'That message cannot do this';
const isUnderWay = ({ waiting, held }: SentMessage) => waiting > 0 && !held;

function* messageChecks(
  state: GameState,
  name: MessageName,
  rule: string,
  may: (message: SentMessage) => boolean,
): Checks {
  const message = findMessage(state, name);
  yield {
    holds: message !== null,
    rule: 'Only a message that was sent can travel.',
    explainFailure: () => 'No such message was sent.',
  };
  yield {
    holds: message !== null && may(message),
    rule,
    explainFailure: () => whereabouts(state, name),
    places: [{ member: name.member, ballot: name.ballot }],
  };
}

/** A message arrives, whatever comes of it: a refusal needs no answer. */
const deliver = row(message, {
  label: (state, name) => `Deliver ${messageWords(state, name)}`,
  title,
  *conditions(state, name) {
    yield* messageChecks(state, name, 'Only a message on its way arrives.', isUnderWay);
    yield isPresent(state, readerOf(state, name));
  },
  apply(state, name) {
    const effect = effectOf(name);
    if (effect && formalRules.isLegal(state, effect)) return perform(state, effect);
    const { waiting, arrived } = findMessage(state, name)!;
    const change = { waiting: waiting - 1, arrived: arrived + 1 };
    const after = { ...state, post: withMessage(state.post, name, change) };
    const kind = effect || arrived > 0 ? 'ignore' : 'hear';
    return { state: after, events: [about(kind, name), ...outcomes(state, after)] };
  },
});

const about = (event: GameEvent['kind'], { kind, ...where }: MessageName) =>
  happened(event, { ...where, message: kind });

/** What the network does to one message on its way. */
const handling = (
  event: GameEvent['kind'],
  verb: string,
  rule: string,
  may: (message: SentMessage) => boolean,
  change: (message: SentMessage) => Partial<SentMessage>,
) =>
  row(message, {
    label: (state, name) => `${verb} ${messageWords(state, name)}`,
    title,
    conditions: (state, name) => messageChecks(state, name, rule, may),
    apply: (state, name) => ({
      state: {
        ...state,
        post: withMessage(state.post, name, change(findMessage(state, name)!)),
      },
      events: [about(event, name)],
    }),
  });

export const postActions = {
  deliver,
  hold: handling('hold', 'Hold', 'Only a message on its way can be held.', isUnderWay, () => ({
    held: true,
  })),
  release: handling(
    'release',
    'Let go',
    'Only a held message can be let go.',
    ({ held }) => held,
    () => ({ held: false }),
  ),
  drop: handling(
    'drop',
    'Lose',
    'Only a message on its way can be lost.',
    ({ waiting }) => waiting > 0,
    () => ({ waiting: 0, held: false, dropped: true }),
  ),
  duplicate: handling(
    'duplicate',
    'Copy',
    'A lost message cannot be copied.',
    ({ dropped }) => !dropped,
    ({ waiting }) => ({ waiting: waiting + 1 }),
  ),
};
