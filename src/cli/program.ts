import { Command as Program } from 'commander';
import { BadInput, type CliCommand, type CommandContext } from '#core/command.ts';
import manifest from '../../package.json' with { type: 'json' };
import { nodeContext } from './context.ts';
import { addExport } from './export.ts';
import { formatExamples } from './help.ts';
import { type Commands, loadCommands } from './load-commands.ts';
import { addServe } from './serve.ts';

const EXIT_SUCCESS = 0;
const EXIT_CHECK_FAILED = 1;
const EXIT_BAD_INPUT = 2;
export const EXIT_UNEXPECTED = 3;

/** Formats an error that no command expects as one line, without a stack trace. */
export const describeUnexpectedError = (error: unknown): string =>
  `Unexpected error: ${String(error instanceof Error ? error.message : error).split('\n')[0]}\n`;

/** File access, standard output and standard error of a command. */
export interface CliEnvironment {
  readonly context: CommandContext;
  out(text: string): void;
  err(text: string): void;
}

const processEnvironment: CliEnvironment = {
  context: nodeContext,
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
};

interface Invocation extends CliEnvironment {
  /** Exit status, once a command has run. */
  status: number;
}

function addCommand(parent: Program, command: CliCommand, invocation: Invocation): void {
  const program = parent.command(command.name).description(command.summary);
  if (command.helpFooter) program.addHelpText('after', command.helpFooter);
  for (const { name, optional, summary } of command.arguments) {
    program.argument(optional ? `[${name}]` : `<${name}>`, summary);
  }
  for (const { flag, value, summary } of command.options) {
    const optional = value?.startsWith('[');
    program.option(value === null ? flag : `${flag} ${optional ? value : `<${value}>`}`, summary);
  }
  program.action(async () => {
    const positionals = program.args;
    const argumentsByName = Object.fromEntries(
      command.arguments.map((a, i) => [a.name, positionals[i] ?? '']),
    );
    const input = { arguments: argumentsByName, options: collectOptions(program, command) };
    const result = await command.run(input, invocation.context);
    invocation.out(`${JSON.stringify(result.output)}\n`);
    invocation.status = result.passed ? EXIT_SUCCESS : EXIT_CHECK_FAILED;
  });
}

/** Returns option values by their flag without dashes; commander would camel-case the keys. */
function collectOptions(program: Program, { options }: CliCommand): Record<string, string | true> {
  const values = new Map(
    program.options.map((o) => [o.long, program.getOptionValue(o.attributeName())]),
  );
  return Object.fromEntries(
    options.flatMap(({ flag }) => {
      const value = values.get(flag);
      return value === undefined ? [] : [[flag.slice(2), value]];
    }),
  );
}

function createProgram(
  name: string,
  { groups, general }: Commands,
  invocation: Invocation,
): Program {
  const program = new Program(name)
    .description(
      'Run the simulations of Lockstep without a browser. Each command prints one JSON document. The exit status is 0 on success, 1 if a check fails, 2 for invalid input, and 3 for an unexpected error.',
    )
    .version(manifest.version)
    .exitOverride()
    .configureOutput({
      writeOut: invocation.out,
      writeErr: invocation.err,
      // `runCli` writes the message.
      outputError: () => {},
    })
    .addHelpText('after', formatExamples(name));
  for (const { topic, commands } of groups) {
    const group = program.command(topic.id).description(topic.title);
    for (const command of commands) addCommand(group, command, invocation);
  }
  for (const command of general) addCommand(program, command, invocation);
  addServe(program, invocation.out);
  addExport(program, invocation.context, invocation.out);
  return program;
}

/**
 * Runs a command line, and resolves with its exit status. `name` is the program's name in the help;
 * `args` excludes it.
 */
export async function runCli(
  name: string,
  args: readonly string[],
  environment = processEnvironment,
): Promise<number> {
  const invocation = { ...environment, status: EXIT_SUCCESS };
  const program = createProgram(name, await loadCommands(args[0]), invocation);
  try {
    await program.parseAsync(args, { from: 'user' });
    return invocation.status;
  } catch (error) {
    const code = String((error as { code?: unknown } | null)?.code ?? '');
    if (code === 'commander.helpDisplayed' || code === 'commander.version') return EXIT_SUCCESS;
    if (code === 'commander.help') return EXIT_BAD_INPUT;
    if (!(error instanceof BadInput) && !code.startsWith('commander.')) {
      invocation.err(describeUnexpectedError(error));
      return EXIT_UNEXPECTED;
    }
    invocation.err(`${(error as Error).message}\n`);
    return EXIT_BAD_INPUT;
  }
}
