import { enableCompileCache } from 'node:module';

/** `npm run lab`. The package's command `lockstep` is `package/bin.ts`. */

// Most of a command's time goes into removing types and compiling, which Node can keep on disk.
enableCompileCache();
const { runProcess } = await import('./cli/process.ts');
await runProcess('lab');
