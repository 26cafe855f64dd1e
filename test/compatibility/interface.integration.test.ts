import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findUnannounced, selectDocumented } from '../helpers/interface/comparison.ts';
import { listNames } from '../helpers/interface/names.ts';
import { newestRelease } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { hasPython } from '../programs/released.ts';

it.runIf(hasPython)(
  `every name in the user docs of ${newestRelease.version} still exists, or the changelog names it`,
  async () => {
    const present = await listNames(temporaryFolder());
    const unannounced = findUnannounced(newestRelease.names, present, readFileSync('CHANGELOG.md', 'utf8'));
    expect(unannounced, "Keep each name, or give it an upgrade step in the changelog's top section.").toEqual([]);
  },
  240_000,
);

it('a name is documented if the docs show it as code, and a key beside its parent', () => {
  const docs = 'Use --hidden or `up --seed`.\n| `nodes[].clock` | `errorUs` |\n`inner`\n```sh\nlockstep demo\n```';
  const shown = ['lockstep demo', 'lockstep up --seed', 'json state nodes.clock.errorUs'];
  const others = ['lockstep up --hidden', 'lockstep up --see', 'json state nodes.clock.inner'];
  expect(selectDocumented([...shown, ...others], docs)).toEqual(shown);
});

it('a removed name must be in the top section of the changelog, where a command also covers its options', () => {
  const recorded = ['lockstep a', 'lockstep a --of', 'lockstep b', 'lockstep c', 'json state x.y', 'json state x.z'];
  const changelog = '# Changelog\n## 0.2.0\nUse b instead of `a`, and drop `x[].y`.\n## 0.1.0\n`b` and `z` are new.';
  expect(findUnannounced(recorded, ['lockstep c'], changelog)).toEqual(['lockstep b', 'json state x.z']);
});
