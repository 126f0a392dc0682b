import type { BrokenRule } from '../types.ts';
import { createEnv, type InteractionEnv, runDirective } from './interaction-env.ts';
import { type Directive, readScript } from './script.ts';

/** An executed command, with this engine’s output in `found`. */
export interface DirectiveResult extends Directive {
  readonly found: readonly string[];
  /** Whether `found` equals `expected`, ignoring logger lines. */
  readonly isMatch: boolean;
  readonly env: InteractionEnv;
}

/** Lines of etcd’s logger. These describe its implementation and are not compared. */
const LOGGER_LINE = /^\s*(DEBUG|INFO|WARN|ERROR) /;

function matchesOutput(expected: readonly string[], found: readonly string[]): boolean {
  const kept = expected.filter((line) => !LOGGER_LINE.test(line)).join('\n');
  const own = found.join('\n');
  return kept === own || (own === 'ok' && kept === '');
}

/**
 * Runs a script command by command. `broken` disables a rule, to test whether the script detects
 * that.
 */
export function* replay(
  text: string,
  broken: BrokenRule | null = null,
): Generator<DirectiveResult> {
  let env: InteractionEnv = createEnv(broken);
  for (const directive of readScript(text)) {
    const result = runDirective(env, directive);
    env = result.env;
    const { lines: found } = result;
    yield { ...directive, found, isMatch: matchesOutput(directive.expected, found), env };
  }
}
