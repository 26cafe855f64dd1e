/** Node ignores types, so running a released program does not show that its editor still finds them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { assertNothingMissing, missingFrom, root } from '../helpers/interface/records.ts';
import { releasedPath } from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';

/** The exports and their members. */
const listDeclaredNames = (path: string): readonly string[] =>
  readFileSync(path, 'utf8').match(/(?<=^export (?:\w+ )+)\w+(?=[<(:]| [={])|(?<=^ {2}(?:\w+ )*)\w+(?=[<(?:])/gm);

it.each(commitsSince('0.2.0'))('the library for TypeScript declares every name that it did in %s', (commit) => {
  const file = `${commit}/programs/typescript/lockstep.d.mts`;
  const recorded = listDeclaredNames(releasedPath(file));
  expect(recorded).toEqual(expect.arrayContaining(['Node', 'run', 'id', 'onMessage']));
  const declared = listDeclaredNames(join(root, 'services/starter/typescript/lockstep.d.mts'));
  assertNothingMissing(file, missingFrom(declared, recorded));
});
