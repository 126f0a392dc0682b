import type * as v from 'valibot';
import type { ActionIn, ActionRow, FieldsOf, Legality } from './engine-tables.ts';

/** Precondition of an action. Texts are lazy, since searches evaluate millions of conditions. */
export interface Condition<Place = never> {
  readonly holds: boolean;
  /** Whether the condition is ignored, because its rule is switched off or does not apply yet. */
  readonly isDisabled?: boolean;
  /** Condition in a notation like TLA+; absent if the formal view omits it. */
  readonly formula?: () => string;
  /** Rule as an imperative sentence. */
  readonly rule: string;
  /** Explains why the condition fails: one text, or several reasons with their own places. */
  readonly explainFailure: () => string | readonly Reason<Place>[];
  /** Places of the picture to highlight if the condition fails. */
  readonly places?: readonly Place[];
}

export interface Reason<Place> {
  readonly text: string;
  /** Places of the picture to highlight; may be empty. */
  readonly cells: readonly Place[];
}

/** Explanation of an illegal action: the broken rule and the reasons. */
export interface Refusal<Place> {
  /** Heading, such as `R1 may not propose blue`. */
  readonly title: string;
  /** Broken rule as an imperative sentence. */
  readonly rule: string;
  readonly reasons: readonly Reason<Place>[];
}

/** Condition as the formal view shows it. */
export interface Conjunct {
  readonly formula: string;
  readonly holds: boolean;
  readonly isDisabled: boolean;
}

/** Definition of one type of action, with its rules as conditions. */
interface RuleRow<State, Event, Fields, Place>
  extends Omit<ActionRow<State, Event, Fields>, 'candidates' | 'refusal'> {
  /** Title of a refusal: `R1 may not propose blue`. */
  title(state: State, fields: Fields): string;
  /** Preconditions of the action. A refusal names the first that fails. */
  conditions(state: State, fields: Fields): Iterable<Condition<Place>>;
}

/** Queries derived from the conditions of all actions. */
interface Rules<State, Action, Place> extends Legality<State, Action> {
  /** Returns `null` if the action is legal. */
  getRefusal(state: State, action: Action): Refusal<Place> | null;
  /** Lists the conditions that have a formula. */
  listConjuncts(state: State, action: Action): readonly Conjunct[];
}

/** Returns the first enabled condition that fails, or `null`. */
function findFailed<Place>(checks: Iterable<Condition<Place>>): Condition<Place> | null {
  for (const check of checks) {
    if (!check.holds && !check.isDisabled) return check;
  }
  return null;
}

export const allHold = (checks: Iterable<Condition<unknown>>): boolean =>
  findFailed(checks) === null;

export const formatRefusal = (title: string, rule: string, reason: string): string =>
  `${title}. The rule: ${rule} ${reason}`;

/** Returns the builders for an action table whose rules are drawn or shown as formulas. */
export function createRuleTables<State, Event, Place = never>() {
  // biome-ignore lint/suspicious/noExplicitAny: each row has fields of its own
  type AnyRow = RuleRow<State, Event, any, Place>;

  const row = <Entries extends v.ObjectEntries>(
    fields: Entries,
    rest: Omit<RuleRow<State, Event, FieldsOf<Entries>, Place>, 'fields'>,
  ) => ({ fields, ...rest });

  /**
   * Derives the queries from the rows. `ranges` has a check for each index field, which returns the
   * failed condition or `null`. Range checks run first, since an action's conditions index the
   * state.
   */
  function deriveRules<Rows extends Record<string, AnyRow>>(
    rows: Rows,
    ranges: Readonly<Record<string, (state: State, value: number) => Condition<Place> | null>> = {},
  ): Rules<State, ActionIn<Rows>, Place> {
    type Action = ActionIn<Rows>;
    const rangeChecks = new Map(
      Object.entries(rows).map(([type, { fields = {} }]) => [
        type,
        Object.entries(ranges).filter(([field]) => field in fields),
      ]),
    );
    const listConditions = (state: State, action: Action): Iterable<Condition<Place>> => {
      for (const [field, range] of rangeChecks.get(action.type)!) {
        const failed = range(state, (action as unknown as Record<string, number>)[field]!);
        if (failed) return [failed];
      }
      return rows[action.type]!.conditions(state, action);
    };
    const getRefusal = (state: State, action: Action): Refusal<Place> | null => {
      const failed = findFailed(listConditions(state, action));
      if (!failed) return null;
      const { rule, places = [] } = failed;
      const explanation = failed.explainFailure();
      const reasons =
        typeof explanation === 'string' ? [{ text: explanation, cells: places }] : explanation;
      return { title: rows[action.type]!.title(state, action), rule, reasons };
    };
    return {
      isLegal: (state, action) => allHold(listConditions(state, action)),
      getRefusal,
      refusalReason(state, action) {
        const refusal = getRefusal(state, action);
        if (!refusal) return null;
        const { title, rule, reasons } = refusal;
        return formatRefusal(title, rule, reasons.map(({ text }) => text).join(' '));
      },
      listConjuncts: (state, action) =>
        Array.from(listConditions(state, action)).flatMap(
          ({ formula, holds, isDisabled = false }) =>
            formula ? [{ formula: formula(), holds, isDisabled }] : [],
        ),
    };
  }
  return { row, rulesOf: deriveRules };
}
