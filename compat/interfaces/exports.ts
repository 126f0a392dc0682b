import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '../built-site.ts';

/** Public surface of the npm package. */
export interface ExportsSnapshot {
  /** The fields `bin` and `exports` of `package.json`. */
  readonly manifest: { readonly bin: unknown; readonly exports: unknown };
  /** Kind of each export (`function`, `class`, `value` or `type`), by entry point and name. */
  readonly entries: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Source of each entry point of `package.json` that is a module. */
const ENTRY_SOURCES: Readonly<Record<string, string>> = {
  '.': 'src/package/index.ts',
  './lsm': 'src/package/lsm.ts',
  './paxos': 'src/package/paxos.ts',
  './nat': 'src/package/nat.ts',
  './crdt': 'src/package/crdt.ts',
  './flp': 'src/package/flp.ts',
  './element': 'src/package/element.ts',
  './reveal': 'src/package/reveal.ts',
};

const OPTIONS: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  allowImportingTsExtensions: true,
  noLib: true,
  types: [],
};

/** Creates a program of the entry points and what they re-export. Imports would take seconds. */
function createProgram(paths: readonly string[]): ts.Program {
  const host = ts.createCompilerHost(OPTIONS);
  // TypeScript's file names have `/` on every system.
  const entries = paths.map((path) => path.replaceAll('\\', '/'));
  host.resolveModuleNameLiterals = (literals, file) =>
    literals.map(({ text, parent }) =>
      entries.includes(file) || ts.isExportDeclaration(parent)
        ? ts.resolveModuleName(text, file, OPTIONS, host)
        : { resolvedModule: undefined },
    );
  return ts.createProgram(paths, OPTIONS, host);
}

function getKind(checker: ts.TypeChecker, exported: ts.Symbol): string {
  const isAlias = exported.flags & ts.SymbolFlags.Alias;
  const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
  if (!symbol.declarations) return 'unresolved';
  const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration);
  if (isTypeOnly || !(symbol.flags & ts.SymbolFlags.Value)) return 'type';
  if (symbol.flags & ts.SymbolFlags.Class) return 'class';
  return checker.getTypeOfSymbol(symbol).getCallSignatures().length > 0 ? 'function' : 'value';
}

/** Lists the exports of every entry point. `locate` returns the absolute path of a source file. */
export function listExports(locate: (path: string) => string): ExportsSnapshot['entries'] {
  const program = createProgram(Object.values(ENTRY_SOURCES).map(locate));
  const checker = program.getTypeChecker();
  const entries = Object.entries(ENTRY_SOURCES).map(([entry, path]) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(locate(path))!)!;
    const kinds = checker
      .getExportsOfModule(module)
      .map((symbol) => [symbol.name, getKind(checker, symbol)]);
    return [entry, Object.fromEntries(kinds)];
  });
  return Object.fromEntries(entries);
}

export async function observe(): Promise<ExportsSnapshot> {
  const { bin, exports } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const unknown = Object.keys(exports).filter(
    (entry) => !entry.endsWith('.json') && !(entry in ENTRY_SOURCES),
  );
  if (unknown.length > 0) throw new Error(`ENTRY_SOURCES lacks ${unknown.join(', ')}.`);
  return { manifest: { bin, exports }, entries: listExports((path) => join(ROOT, path)) };
}
