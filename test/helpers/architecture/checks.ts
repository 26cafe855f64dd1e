/** The architecture checks. Each returns its violations as lines of text that name the file and the rule. */
import { code, type Import, importsOf, type Sources } from './sources.ts';

/** A file, or a folder (with a trailing slash), and what it may import. */
interface Module {
  /** The modules that it may import, besides its own files. */
  readonly imports: readonly string[];
  /** Packages that it may import; `undefined`: none. */
  readonly packages?: readonly string[] | 'any';
  /** Allows `import type` from anywhere in `shared/`, because types are erased before the code runs. */
  readonly mayImportAnyType?: boolean;
}
export type Architecture = Readonly<Record<string, Module>>;

/** Something that a file must not do, and the pattern that finds it. */
export interface Ban {
  readonly appliesTo: (path: string) => boolean;
  readonly problem: string;
  readonly pattern: RegExp;
  /** Matches if the file declares the name itself. */
  readonly unless?: RegExp;
}

/** Returns the innermost module around a file. */
const moduleOf = (architecture: Architecture, path: string): string | undefined =>
  Object.keys(architecture)
    .filter((module) => path === module || (module.endsWith('/') && path.startsWith(module)))
    .sort((a, b) => b.length - a.length)[0];

const typescript = (sources: Sources): readonly (readonly [string, string])[] =>
  [...sources].filter(([path]) => /\.tsx?$/.test(path));

export function forbiddenImports(architecture: Architecture, sources: Sources): readonly string[] {
  return typescript(sources).flatMap(([path, source]) => {
    const name = moduleOf(architecture, path);
    const module = name === undefined ? undefined : architecture[name];
    if (name === undefined || module === undefined) return [`${path}: belongs to no module`];
    return importsOf(path, source)
      .filter((found) => !mayImport(architecture, name, module, found))
      .map(({ target }) => `${path}: ${name} may not import ${target}`);
  });
}

function mayImport(
  architecture: Architecture,
  name: string,
  module: Module,
  { target, relative, typeOnly }: Import,
): boolean {
  if (!relative) {
    if (module.packages === 'any') return true;
    return module.packages?.some((known) => target === known || target.startsWith(`${known}/`)) ?? false;
  }
  if (module.mayImportAnyType && typeOnly && target.startsWith('shared/')) return true;
  const other = moduleOf(architecture, target);
  return other !== undefined && (other === name || module.imports.includes(other));
}

export const bannedUses = (bans: readonly Ban[], sources: Sources): readonly string[] =>
  typescript(sources).flatMap(([path, source]) => {
    const text = code(source, 'blank');
    const found = bans.filter(
      ({ appliesTo, pattern, unless }) => appliesTo(path) && pattern.test(text) && unless?.test(text) !== true,
    );
    return [...new Set(found.map(({ problem }) => `${path}: ${problem}`))];
  });

export const importCycles = (sources: Sources): readonly string[] =>
  findCycles(
    new Map(typescript(sources).map(([path, source]) => [path, importsOf(path, source).map(({ target }) => target)])),
  );

/**
 * Returns the cycles among the files and subfolders of each folder. An import counts for the innermost folder around both
 * files, so `a/b/one.ts -> a/c/d/two.ts` is `a/b -> a/c`.
 */
export function folderCycles(sources: Sources): readonly string[] {
  const edges = new Map<string, string[]>();
  for (const [path, source] of typescript(sources))
    for (const { target } of importsOf(path, source).filter(({ relative }) => relative)) {
      const own = path.split('/');
      const other = target.split('/');
      const depth = own.findIndex((name, index) => name !== other[index]) + 1;
      const from = own.slice(0, depth).join('/');
      edges.set(from, [...new Set([...(edges.get(from) ?? []), other.slice(0, depth).join('/')])]);
    }
  return findCycles(edges);
}

/** Returns each cycle once, as a path that ends where it starts. */
function findCycles(edges: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const done = new Set<string>();
  const found: string[] = [];
  const visit = (path: string, trail: readonly string[]): void => {
    const seen = trail.indexOf(path);
    if (seen >= 0) found.push(`import cycle: ${[...trail.slice(seen), path].join(' -> ')}`);
    if (seen >= 0 || done.has(path)) return;
    for (const target of edges.get(path) ?? []) visit(target, [...trail, path]);
    done.add(path);
  };
  for (const path of edges.keys()) visit(path, []);
  return found;
}
