import { rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type InputOptions, type Plugin, rolldown } from 'rolldown';
import { importGlobPlugin } from 'rolldown/experimental';
import { dts } from 'rolldown-plugin-dts';
import { formatNotices } from '#player/offline/licences.ts';
import manifest from '../package.json' with { type: 'json' };
import { createNotices, findPackages } from './build/licences.ts';
import { emitDeclarations } from './release/package-types.ts';

/** Builds what the npm package holds, `lib/`: a command, the entry points and their types. */
const root = fileURLToPath(new URL('..', import.meta.url));
const getEntryPath = (name: string) => join(root, 'src', 'package', `${name}.ts`);
const folder = join(root, process.argv[2] ?? 'lib');
/** Modules of `src/package` that `exports` in `package.json` lists. */
const entryNames = Object.values(manifest.exports).flatMap((target) =>
  typeof target === 'string' ? [] : [basename(target.default, '.js')],
);
const PAGE_ENTRIES = ['element', 'reveal'];

/** Puts each worker beside the module that starts it, where a bundler of the package finds it. */
const workers: Plugin = {
  name: 'workers',
  transform(code, id) {
    return code.replaceAll(/'\.\/([\w.-]+)\.ts', import\.meta\.url/g, (_, worker: string) => {
      const fileName = `${worker}.js`;
      this.emitFile({ type: 'chunk', id: join(dirname(id), `${worker}.ts`), fileName });
      return `'./${fileName}', import.meta.url`;
    });
  },
};

async function write(options: InputOptions, banner?: string): Promise<readonly string[]> {
  const bundle = await rolldown({ cwd: root, checks: { pluginTimings: false }, ...options });
  const { output } = await bundle.write({
    dir: folder,
    minify: true,
    entryFileNames: '[name].js',
    chunkFileNames: '[name]-[hash].js',
    ...(banner && { banner: ({ name }) => (name === 'bin' ? banner : '') }),
  });
  await bundle.close();
  return output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}

/** Entry points for pages and decks. In their bundles `import.meta.url` is not the site's URL. */
const getPageOptions = (name: string): InputOptions => ({
  input: getEntryPath(name),
  transform: { target: 'es2022', define: { 'import.meta.url': '""' } },
});
/** The command and the engines share their modules, so all but Node's own must run in a browser. */
const forNode: InputOptions = {
  input: [...entryNames.filter((name) => !PAGE_ENTRIES.includes(name)), 'bin'].map(getEntryPath),
  platform: 'browser',
  external: [/^node:/, ...builtinModules],
  // With `import.meta.env` defined, the catalogue finds its pieces by `import.meta.glob`.
  transform: { target: 'node26', define: { 'import.meta.env': 'true' } },
  plugins: [workers, importGlobPlugin({ root })],
};
rmSync(folder, { recursive: true, force: true });
const modules = await write(forNode, '#!/usr/bin/env node');
// Each is one file, which a page without a bundler can copy.
for (const name of PAGE_ENTRIES) await write(getPageOptions(name));
const entries = entryNames.map(getEntryPath);
await write({
  input: [...(await emitDeclarations(entries, join(root, '.cache', 'package-types')))],
  plugins: [dts({ generator: 'oxc', dtsOnly: true, tsconfig: false })],
});
writeFileSync(join(folder, 'LICENSES.txt'), formatNotices(createNotices(findPackages(modules))));
console.log(`${basename(folder)}/ is built.`);
