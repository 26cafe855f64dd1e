import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sources } from '../../../services/launcher/web-build.ts';
import { filesUnder, importsOf } from '../../helpers/architecture/sources.ts';

it('watches every file that the web UI and its build import', () => {
  const loaded = new Set(filesUnder('.', 'services/web'));
  for (const path of loaded)
    for (const { target, relative, typeOnly } of /\.tsx?$/.test(path)
      ? importsOf(path, readFileSync(path, 'utf8'))
      : [])
      if (relative && !typeOnly) loaded.add(target.replace(/\?.*/, ''));
  const watched = new Set(globSync(sources).map((path) => path.replaceAll('\\', '/')));
  expect(loaded).toContain('shared/monitor/monitor.ts');
  expect([...loaded].filter((path) => !watched.has(path))).toEqual(['services/web/public/.nojekyll']);
});
