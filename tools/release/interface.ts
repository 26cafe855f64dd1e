import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { release as version } from '../../shared/core/release.ts';
import { selectDocumented } from '../../test/helpers/interface/comparison.ts';
import { listNames } from '../../test/helpers/interface/names.ts';
import { interfaceFile } from '../../test/helpers/releases.ts';

/** Replaces the record with the names that this commit's user docs show, and returns their number. */
export async function recordInterface(scratch: string): Promise<number> {
  const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { encoding: 'utf8' }).trim();
  const pages = globSync(['README.md', 'docs/**/*.md'], { exclude: ['docs/contributing'] });
  const docs = pages.map((page) => readFileSync(page, 'utf8')).join('\n');
  const names = selectDocumented(await listNames(scratch), docs);
  writeFileSync(interfaceFile, `${JSON.stringify({ version, commit, names }, null, 1)}\n`);
  return names.length;
}
