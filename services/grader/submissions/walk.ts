import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Lists everything below `folder`, each folder before its contents. Node's own `recursive` option follows links. */
export function* walk(folder: string): Generator<readonly [path: string, entry: Dirent]> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    yield [path, entry];
    if (entry.isDirectory()) yield* walk(path);
  }
}
