import { runCli } from './cli/program.ts';

/** `npm run lab`. The package's command `lockstep` is `package/bin.ts`. */
process.exitCode = await runCli('lab', process.argv.slice(2));
