import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * Imports the module at a file's path, whose parts are joined. `import()` itself takes a URL, so it
 * reads the `C:` of a Windows path as a protocol, and a `#` or `%` in a folder's name as URL syntax.
 */
// biome-ignore lint/suspicious/noExplicitAny: `import()` of a computed name has this type too.
export const importFile = <Module = any>(...parts: readonly string[]): Promise<Module> =>
  import(/* @vite-ignore */ pathToFileURL(resolve(...parts)).href);
