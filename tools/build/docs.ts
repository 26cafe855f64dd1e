/** Copies the manual without its solutions into the given folder. The package's image renders the chapters from it. */
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withoutSolutions } from '../../shared/teaching/solutions.ts';

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('name the folder of the copy');
cpSync('docs', folder, { recursive: true });
for (const page of globSync('**/*.md', { cwd: 'docs' }))
  writeFileSync(join(folder, page), withoutSolutions(readFileSync(join('docs', page), 'utf8')));
