import * as v from 'valibot';
import { actionSchema, type Immutable } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { formatList } from '../../../../lab/format.ts';
import { ANOMALIES } from '../formal/anomalies.ts';
import { explained } from '../formal/explanation.ts';
import { type Axiom, MODELS, type Model } from '../formal/models.ts';

/** The weakest first. */
export const AXIOMS = ['TRANSVIS', 'PREFIX', 'NOCONFLICT', 'TOTALVIS'] as const satisfies Axiom[];

const actions = v.variant('type', [
  actionSchema('switch', { axiom: v.picklist(AXIOMS), on: v.boolean() }),
]);
export type ModelsAction = Immutable<v.InferOutput<typeof actions>>;

/** The axioms that hold. */
export interface ModelsState {
  readonly axioms: readonly Axiom[];
}

type ModelsEvent = { readonly kind: 'stricter' | 'looser' };

/** What else holds where an axiom does. */
const IMPLIED: Readonly<Record<Axiom, readonly Axiom[]>> = {
  TRANSVIS: ['TRANSVIS'],
  PREFIX: ['PREFIX', 'TRANSVIS'],
  NOCONFLICT: ['NOCONFLICT'],
  TOTALVIS: AXIOMS,
};

function switched({ axioms }: ModelsState, { axiom, on }: ModelsAction): ModelsState {
  const next = on
    ? [...axioms, ...IMPLIED[axiom]]
    : axioms.filter((each) => !IMPLIED[each].includes(axiom));
  return { axioms: AXIOMS.filter((each) => next.includes(each)) };
}

/** The model that has just these axioms, if it is one of the six. */
export function modelOf({ axioms }: ModelsState): Model | undefined {
  const all = (of: readonly Axiom[]) =>
    AXIOMS.filter((each) => of.some((axiom) => IMPLIED[axiom].includes(each)));
  return MODELS.find((model) => `${all(model.axioms)}` === `${axioms}`);
}

/** The anomalies that the axioms let happen. */
export const allowedBy = ({ axioms }: ModelsState): readonly string[] =>
  ANOMALIES.filter(({ history }) => explained(history, axioms)).map(({ id }) => id);

const titles = (ids: readonly string[]): string =>
  formatList(
    ANOMALIES.filter(({ id }) => ids.includes(id)).map(({ title }) => title.toLowerCase()),
  );

/** What a database promises of whom a transaction sees, rule by rule. */
export const modelsEngine = defineEngine<ModelsState, ModelsState, ModelsAction, ModelsEvent>({
  actions,
  init: (config) => config,
  enabled: ({ axioms }) =>
    AXIOMS.map((axiom) => ({ type: 'switch', axiom, on: !axioms.includes(axiom) }) as const),
  refusalReason: ({ axioms }, { axiom, on }) =>
    axioms.includes(axiom) === on ? `${axiom} is ${on ? 'on' : 'off'} already.` : null,
  step: (state, wanted) => ({
    state: switched(state, wanted),
    events: [{ kind: wanted.on ? 'stricter' : 'looser' }],
  }),
  caption(state) {
    const allowed = allowedBy(state);
    const model = modelOf(state)?.title;
    const name = model
      ? `This is ${model.toLowerCase()}.`
      : 'None of the six models has just these rules.';
    if (allowed.length === 0) return `${name} None of the six accidents can happen.`;
    return `${name} What can happen: ${titles(allowed)}.`;
  },
  describe: (_, { axiom, on }) => `${axiom} ${on ? 'on' : 'off'}`,
  invariants: {},
  markKinds: [
    { id: 'looser', label: 'a rule less', tone: 'danger' },
    { id: 'stricter', label: 'a rule more', tone: 'fresh' },
  ],
  markKind: ([event]) => event?.kind ?? null,
  stepSizes: [{ id: 'rule', label: 'Rule' }],
  stepSize: () => 0,
});
