/** Input and clock of a command, injected so that commands import no Node module. */
export interface CommandContext {
  /**
   * Reads a file, or standard input for `-`. Rejects with an `Error` that names the path, also if
   * the file is larger than `maxBytes`.
   */
  readFile(path: string, maxBytes?: number): Promise<Uint8Array>;
  /** Names of the files in a directory, not of its folders. */
  listFiles(path: string): Promise<readonly string[]>;
  /** Monotonic clock, in milliseconds. */
  now(): number;
}

export interface CommandOption {
  /** Flag with its dashes: `--operations`. */
  readonly flag: string;
  /** Name of the value in the help, in brackets if it is optional; `null` for a switch. */
  readonly value: string | null;
  readonly summary: string;
}

export interface CommandArgument {
  readonly name: string;
  readonly summary: string;
  /** Whether the argument may be omitted; its value is then empty. */
  readonly optional?: true;
}

export interface CommandInput {
  /** Arguments by name. */
  readonly arguments: Readonly<Record<string, string>>;
  /** Options by flag without dashes, as typed; a switch is `true`. */
  readonly options: Readonly<Record<string, string | true | undefined>>;
}

/** Result of a command: `output` is printed as JSON, and the exit status is 1 unless `passed`. */
export interface CommandResult {
  readonly output: unknown;
  readonly passed: boolean;
}

export interface CliCommand {
  readonly name: string;
  readonly summary: string;
  /** Preformatted text at the end of the command's help. */
  readonly helpFooter?: string;
  readonly arguments: readonly CommandArgument[];
  readonly options: readonly CommandOption[];
  /** Throws `BadInput` where an argument or a file is wrong. */
  run(input: CommandInput, context: CommandContext): Promise<CommandResult>;
}

/** Invalid argument or file, reported with exit status 2. */
export class BadInput extends Error {
  override readonly name = 'BadInput';
}

/** Reads a whole number from an option. Throws `BadInput` naming the option. */
export function parseIntegerOption(
  input: CommandInput,
  name: string,
  fallback: number,
  range: { readonly min: number; readonly max: number },
): number {
  const text = input.options[name];
  if (text === undefined) return fallback;
  const value = Number(text);
  if (text === true || !Number.isInteger(value) || value < range.min || value > range.max) {
    throw new BadInput(
      `--${name} takes a whole number from ${range.min} to ${range.max}, not ${JSON.stringify(text)}.`,
    );
  }
  return value;
}

/** Reads one of some names from an option, or `null`. Throws `BadInput` listing them. */
export function parseChoiceOption<Choice extends string>(
  input: CommandInput,
  name: string,
  choices: readonly Choice[],
): Choice | null {
  const text = input.options[name];
  if (text === undefined) return null;
  const match = choices.find((choice) => choice === text);
  if (match !== undefined) return match;
  throw new BadInput(`--${name} takes ${choices.join(', ')}, not ${JSON.stringify(text)}.`);
}
