import * as v from 'valibot';
import { actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import type { Script } from '../script.ts';
import { type Card, cardOf } from './cards.ts';
import { answersTo, apart, verdictOn } from './judge.ts';
import { ownCase } from './own.ts';
import type { ComplaintConfig, ComplaintState } from './types.ts';
import { captionOf } from './words.ts';

const actions = v.variant('type', [actionSchema('merge'), actionSchema('judge')]);
export type ComplaintAction = { readonly type: 'merge' | 'judge' };
interface ComplaintEvent {
  readonly kind: 'merged' | 'judged';
}

/** Of a card, with the steps behind the text that both had. */
function scriptOf({ common, people, told = [] }: Card): Script {
  if (people) return { replicas: people, steps: told };
  const { replicas, steps } = apart(common, [], []);
  return { replicas, steps: [...steps, ...told] };
}

function begun(config: ComplaintConfig): ComplaintState {
  const card = cardOf(config.card);
  if (!card) return { config, shown: 'wishes', ...ownCase(config.own!, config.guess) };
  const { common, ada, ben, hoped, told, meant } = card;
  const wished = apart(common, ada.moves, ben.moves);
  const answers = answersTo(told ? scriptOf(card) : wished);
  const otherwise = told && answersTo(meant ? scriptOf({ ...card, told: meant }) : wished);
  return {
    config,
    common,
    wishes: [ada.moves, ben.moves],
    wanted: config.guess ?? hoped[0]!,
    answers,
    otherwise: otherwise ?? null,
    verdict: verdictOn(hoped, answers, otherwise ?? null),
    shown: 'wishes',
  };
}

/** What comes next; `null` at the end, and where there is no case. */
export function nextOf({ shown, answers, verdict }: ComplaintState): ComplaintAction | null {
  if (answers.length === 0) return null;
  if (shown === 'wishes') return { type: 'merge' };
  return shown === 'answers' && verdict ? { type: 'judge' } : null;
}

/** A merge that somebody complains of: what two people want, what comes of it, and whose fault that is. */
export const complaintEngine = defineEngine<
  ComplaintConfig,
  ComplaintState,
  ComplaintAction,
  ComplaintEvent
>({
  actions,
  init: begun,
  enabled: (state) => [nextOf(state)].filter((next) => next !== null),
  refusalReason(state, { type }) {
    const next = nextOf(state);
    if (next?.type === type) return null;
    return next ? `It is time to ${next.type}.` : 'There is nothing left to do here.';
  },
  step: (state, { type }) =>
    type === 'merge'
      ? { state: { ...state, shown: 'answers' }, events: [{ kind: 'merged' }] }
      : { state: { ...state, shown: 'verdict' }, events: [{ kind: 'judged' }] },
  caption: captionOf,
  describe: (_, { type }) => (type === 'merge' ? 'Merge them' : 'Say whose fault it is'),
  invariants: {},
  markKinds: [{ id: 'verdict', label: 'The verdict', tone: 'active' }],
  markKind: ([event]) => (event?.kind === 'judged' ? 'verdict' : null),
  stepSizes: [{ id: 'step', label: 'Step' }],
  stepSize: () => 0,
});
