import * as v from 'valibot';
import type { ScenarioOf } from '#core/engine.ts';
import { isSameValue } from '#core/timeline.ts';
import {
  type BoardAction,
  boardEngine,
  createBoardCourse,
  cutsSchema,
  explainFix,
  FIX_NAMES,
} from '../engine/board.ts';
import {
  type BoardConfig,
  type BoardState,
  findExample,
  moveCuts,
  type Subject,
} from '../engine/board-state.ts';
import type { Cut } from '../engine/failures.ts';
import { FIXES, hasFix, toggleFix } from '../engine/fixes.ts';
import { FAULTS } from '../engine/handler.ts';
import { getBaseLine, programSchema } from '../engine/program.ts';
import { listLines, type RunStep } from '../engine/run.ts';

/** How the failures of a run are repeated with other code, fixes or retries. */

export const settingsEntries = {
  program: programSchema,
  relay: v.optional(v.strictTuple([v.picklist(['charge', 'charge!']), v.literal('answer')])),
  client: v.picklist(['repeats', 'once']),
  faults: v.pipe(
    v.array(v.picklist(FAULTS)),
    v.check((faults) => ['xz', 'xzh'].includes(faults.join(''))),
  ),
  isHidden: v.exactOptional(v.boolean()),
  hasOwnSettings: v.exactOptional(v.literal(true)),
};

const configSchema: v.GenericSchema<unknown, BoardConfig> = v.pipe(
  v.strictObject({
    ...settingsEntries,
    hasOwnSettings: v.literal(true),
    isRelay: v.exactOptional(v.boolean()),
    plannedCuts: v.exactOptional(cutsSchema),
  }),
  v.check((config) =>
    (config.plannedCuts ?? []).every(({ after }) => after < listLines(config).length),
  ),
);

const translateCuts = (cuts: readonly Cut[], from: Subject, to: Subject): readonly Cut[] =>
  moveCuts(cuts, from, to) ?? findExample(to);

const pickSettings = ({ program, relay, client, faults }: Subject): Subject => ({
  program,
  relay,
  client,
  faults,
});

function toConfig(preset: BoardConfig, { config, subject }: BoardState): BoardConfig {
  const { plannedCuts } = preset;
  const settings = pickSettings(subject);
  if (plannedCuts && isSameValue(settings, pickSettings(preset))) return preset;
  // The introduction, and the printed fix of pasted code, are about the earlier code.
  const { intro: _intro, fix, ...rest }: BoardConfig & { readonly fix?: unknown } = config;
  return {
    ...rest,
    ...settings,
    ...(fix !== undefined && isSameValue(config.program, subject.program) && { fix }),
    ...(plannedCuts && { plannedCuts: translateCuts(plannedCuts, preset, subject) }),
    hasOwnSettings: true,
  };
}

const describeSwitches = (config: BoardConfig): readonly string[] => [
  ...FIXES.map((fix) =>
    hasFix(config, fix) ? FIX_NAMES[fix] : `No ${FIX_NAMES[fix].toLowerCase()}`,
  ),
  config.client === 'once' ? 'No retries' : 'Client retries',
  config.faults.includes('h') ? 'Lost connections' : 'No lost connections',
];

/** Tests whether a run has taken the latest step of an earlier one, or no longer has its line. */
function hasTakenStep({ subject, run }: BoardState, earlier: BoardState): boolean | null {
  const getLine = ({ transition, line }: RunStep) =>
    transition.kind === 'line' ? getBaseLine(line) : null;
  const step = earlier.run!.history.at(-1)!;
  const line = getLine(step);
  if (!run) return null;
  if (line && !listLines(subject).map(getBaseLine).includes(line)) return true;
  return run.history.some(
    (each) =>
      each.actor === step.actor &&
      isSameValue(each.transition, step.transition) &&
      getLine(each) === line,
  );
}

export const defineBoardSettings = (
  preset: BoardConfig,
  script: readonly BoardAction[] = [],
): Partial<ScenarioOf<typeof boardEngine>> => ({
  configSchema,
  selectCourse(config) {
    if (!config.hasOwnSettings) return null;
    const start = boardEngine.init(config, 1);
    const tables = script.filter(
      (action) => action.type === 'tiles' && boardEngine.refusalReason(start, action) === null,
    );
    if (config.isHidden || tables.length > 0) return createBoardCourse(tables);
    return createBoardCourse([{ type: 'watch', cuts: config.plannedCuts ?? findExample(config) }]);
  },
  describeSettings(config) {
    const hasSameFixes = FIXES.every((fix) => hasFix(config, fix) === hasFix(preset, fix));
    const isEdited = hasSameFixes && !isSameValue(config.program, preset.program);
    return [...describeSwitches(config), isEdited ? 'Edited code' : 'Unedited code'];
  },
  settingActions: {
    types: ['fix', 'client', 'hang-up', 'edit'],
    toConfig: (state) => toConfig(preset, state),
    explain: ({ subject }, action) =>
      action.type === 'fix' ? explainFix(toggleFix(subject, action.fix), action.fix) : null,
  },
  translateAction: (action, from, to) =>
    action.type === 'watch'
      ? { ...action, cuts: translateCuts(action.cuts, from.subject, to.subject) }
      : action,
  hasReached: (state, frame) =>
    frame.action?.type === 'advance' ? hasTakenStep(state, frame.state) : null,
});
