import { runCli } from '../cli/program.ts';

/** The package's command, `lockstep`. */
process.exitCode = await runCli('lockstep', process.argv.slice(2));
