import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { AnyEngine } from '#core/engine.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const COMPILER = join(root, 'node_modules/@typescript/native/bin/tsc');
/** Module whose declaration is replaced by the generated one. */
const ENGINES_MODULE = 'src/package/scenario-engines';

/** An engine with the module that exports it, and its name there. */
interface ExportedEngine {
  readonly engine: AnyEngine;
  readonly path: string;
  readonly name: string;
}

/** Loads the catalogue, and lists the engines that any of the modules behind it exports. */
async function loadCatalog() {
  const urls = new Set<string>();
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context);
      urls.add(resolved.url);
      return resolved;
    },
  });
  const { topics } = await import('#catalog/topics.ts');
  hooks.deregister();
  const source = pathToFileURL(join(root, 'src/')).href;
  const engines: ExportedEngine[] = [];
  for (const url of [...urls].filter((each) => each.startsWith(source) && each.endsWith('.ts')))
    for (const [name, engine] of Object.entries<AnyEngine | null>(await import(url)))
      if (typeof engine?.step === 'function')
        engines.push({ engine, path: fileURLToPath(url), name });
  return { topics, engines };
}

/** Finds the exported engine of every scenario, by `<topic>/<scenario>`. */
async function findScenarioEngines(): Promise<ReadonlyMap<string, ExportedEngine>> {
  const { topics, engines } = await loadCatalog();
  const found = new Map<string, ExportedEngine>();
  for (const topic of topics)
    for (const { id, engine } of topic.scenarios) {
      // A scenario may use a copy with other options, as in `{ ...engine, isLinear: true }`.
      const exported = engines.find(
        (each) => each.engine.init === engine.init && each.engine.step === engine.step,
      );
      if (!exported)
        throw new Error(
          `The engine of the scenario ${topic.id}/${id} is not exported. Export it from its module, so that the package can refer to its type.`,
        );
      found.set(`${topic.id}/${id}`, exported);
    }
  return found;
}

function declareScenarioEngines(engines: ReadonlyMap<string, ExportedEngine>): string {
  const distinct = [...new Set(engines.values())];
  const imports = distinct.map(({ path, name }, i) => {
    const specifier = relative(join(root, 'src/package'), path).replaceAll('\\', '/');
    return `import type { ${name} as engine${i} } from '${specifier}';`;
  });
  const properties = Array.from(
    engines,
    ([id, engine]) => `  '${id}': typeof engine${distinct.indexOf(engine)};`,
  );
  return [...imports, 'export interface ScenarioEngines {', ...properties, '}', ''].join('\n');
}

/**
 * Creates a folder in which `#core/….ts` and the like resolve to the folder's own `src`, to files
 * that end in `extension`.
 */
function createPackageFolder(folder: string, extension: '.ts' | '.d.ts'): void {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const imports = { ...manifest.imports };
  for (const [name, path] of Object.entries(manifest.imports))
    imports[`${name}.ts`] = `${path}${extension}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module', imports }));
}

/**
 * Copies the sources with all their interfaces exported. The compiler cannot write an inferred type
 * that contains a private interface of another module (TS4023).
 */
function copySources(folder: string): void {
  const exclude = ['**/*.{test,spec}.ts', '**/testing', '**/figures'];
  for (const path of globSync('src/**/*.{ts,json}', { cwd: root, exclude })) {
    const text = readFileSync(join(root, path), 'utf8');
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text.replaceAll(/^interface /gm, 'export interface '));
  }
}

/**
 * Writes the declarations of the entry points and of all engines under `folder`, one file per
 * module, and returns the paths of the entry points' files. The types of most engines are inferred,
 * so this takes the compiler.
 */
export async function emitDeclarations(
  entries: readonly string[],
  folder: string,
): Promise<readonly string[]> {
  const engines = await findScenarioEngines();
  const [sources, outDir] = [join(folder, 'sources'), join(folder, 'declarations')];
  const modules = new Set([...entries, ...Array.from(engines.values(), ({ path }) => path)]);
  const config = {
    extends: join(root, 'tsconfig.json'),
    include: [],
    files: [
      ...Array.from(modules, (path) => relative(root, path)),
      join(root, 'node_modules/vite/types/importMeta.d.ts'),
    ],
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      paths: {},
      rootDir: '.',
      outDir,
    },
  };
  rmSync(folder, { recursive: true, force: true });
  createPackageFolder(sources, '.ts');
  createPackageFolder(outDir, '.d.ts');
  copySources(sources);
  writeFileSync(join(sources, 'tsconfig.json'), JSON.stringify(config));
  // Parallel checkers would each infer the shared types again.
  execFileSync(process.execPath, [COMPILER, '-p', sources, '--checkers', '1'], {
    stdio: 'inherit',
  });
  writeFileSync(join(outDir, `${ENGINES_MODULE}.d.ts`), declareScenarioEngines(engines));
  return entries.map((path) => join(outDir, relative(root, path).replace(/\.ts$/, '.d.ts')));
}
