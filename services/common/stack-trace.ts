/**
 * Makes the stack trace of a bundled program name the source files. Node's option --enable-source-maps would load the
 * maps at every start and keep them in memory; here they are read only after an internal error.
 */
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';

function readSourceMap(url: string): SourceMap | undefined {
  try {
    return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')));
  } catch {
    return undefined;
  }
}

/** Rewrites the stack of an error in place. A position without a source map stays as it is. */
export function restoreSourcePositions(error: unknown): void {
  if (!(error instanceof Error) || error.stack === undefined) return;
  const maps = new Map<string, SourceMap | undefined>();
  error.stack = error.stack.replace(/(file:\S+\.js):(\d+):(\d+)/g, (position, url: string, line, column) => {
    if (!maps.has(url)) maps.set(url, readSourceMap(url));
    const origin = maps.get(url)?.findOrigin(Number(line), Number(column));
    return origin && 'fileName' in origin ? `${origin.fileName}:${origin.lineNumber}:${origin.columnNumber}` : position;
  });
}
