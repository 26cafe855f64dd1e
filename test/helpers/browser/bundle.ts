/** Reads a built page to find the scripts that a browser must load before the page can start. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The given scripts of `folder/assets`, and all that they import statically. A dynamic `import()` is not followed. */
export function withStaticImports(folder: string, scripts: readonly string[]): readonly string[] {
  const found = new Set(scripts);
  for (const script of found) {
    const text = readFileSync(join(folder, 'assets', script), 'utf8');
    for (const [, name = ''] of text.matchAll(/\b(?:from|import)\s*["']\.\/([\w.-]+\.js)["']/g)) found.add(name);
  }
  return [...found];
}

/** The scripts that `index.html` names or preloads, with their static imports. */
export function scriptsLoadedFirst(folder: string): readonly string[] {
  const markup = readFileSync(join(folder, 'index.html'), 'utf8');
  const named = Array.from(markup.matchAll(/assets\/([\w.-]+\.js)"/g), ([, name = '']) => name);
  if (named.length === 0) throw new Error(`${folder}/index.html names no script`);
  return withStaticImports(folder, named);
}
