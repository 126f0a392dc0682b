/** `lockstep`: the topics with their scenarios and engines, and the functions that compute runs. */

export { topics } from '#catalog/topics.ts';
export type { CliCommand, CommandContext, CommandInput, CommandResult } from '#core/command.ts';
export {
  type AnyScenario,
  type CourseContext,
  type Engine,
  type Frame,
  findViolation,
  IllegalAction,
  type InvariantViolation,
  type LabEvent,
  loadConfig,
  type PlayableEngine,
  type Scenario,
  type Step,
} from '#core/engine.ts';
export { createLinkParameters, encodeRun, type OpenedLink, openLink } from '#core/link.ts';
export { openRunFile, parseRunFile, type RunFile } from '#core/run-file.ts';
export {
  type AnyFrame,
  type Branch,
  closeBranch,
  computeFrames,
  createMainRun,
  type Deviation,
  forkBranch,
  getBranch,
  labelFrames,
  openRun,
  openTimeline,
  type Run,
  resolveFrame,
  type Timeline,
  takeAction,
} from '#core/timeline.ts';
export type { Topic } from '#core/topic.ts';
