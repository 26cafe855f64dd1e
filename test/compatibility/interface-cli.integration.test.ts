/** The output and exit codes of commands that need no cluster, compared with the record of each release. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { inTemporaryFolder, quickCommandLines, run, start } from '../helpers/interface/cli.ts';
import { assertHasRecordedKeys, assertKeepsJsonKeys } from '../helpers/interface/json-output.ts';
import { keyPaths } from '../helpers/interface/key-paths.ts';
import { assertNothingMissing, missingFrom, recordsOf } from '../helpers/interface/records.ts';
import { composeVariables } from '../helpers/interface/variables.ts';
import { lockstep } from '../helpers/run-command.ts';

/** Without a user's program, these commands read no file and no variable, so they need no process of their own. */
const isSelfContained = (line) => /^(?:simulate|exercise|scenarios)\b/.test(line) && !line.includes(' -- ');

async function readKeys(line) {
  const { code, out, err } = await lockstep(...line.split(' '));
  expect(out, `It exited with ${code} and printed: ${err}`).not.toBe('');
  return keyPaths(JSON.parse(out));
}

/** 0.8.0 wrongly gave the start of this run as a cause. The keys of a cause must still appear if there is a real one. */
const withRealCause = {
  'simulate --election ring --nodes 5 --for 25ms --json':
    'simulate --election ring --nodes 5 --for 25ms --loss 0.9 --json',
};
const isOfCause = (key) => /^verdicts\[]\.(?:cause|evidence)/.test(key);

it.each(quickCommandLines.filter(isSelfContained))('lockstep %s prints every recorded key', async (line) => {
  const ofCause = line in withRealCause ? (await readKeys(withRealCause[line])).filter(isOfCause) : [];
  assertHasRecordedKeys(line, [...(await readKeys(line)), ...ofCause], []);
});

// Five processes run at once, so each needs a longer limit than the suite's.
it.concurrent.each(quickCommandLines.filter((line) => !isSelfContained(line)))(
  'lockstep %s prints every recorded key',
  assertKeepsJsonKeys,
  300_000,
);

describe('exit codes', () => {
  const unmetExpectation = (folder) => {
    const scenario = {
      lockstep: 1,
      name: 'wrong-leader',
      nodes: 5,
      election: 'bully',
      span: '5s',
      expect: { leader: 'kmc' },
    };
    writeFileSync(join(folder, 'scenario.json'), JSON.stringify(scenario));
    return run('run scenario.json', {}, folder);
  };
  const interruptCluster = async () => {
    const child = start('up --nodes 1 --port-base 0 --console-port 0 --json');
    const finished = Promise.all([once(child, 'close'), text(child.stderr)]);
    child.stdout.once('data', () => child.kill('SIGINT'));
    const [[code], err] = await finished;
    return { code, err };
  };
  /** A command for each recorded meaning. */
  const examples = {
    held: () => run('run lab-sheet-average'),
    'did not hold': () => inTemporaryFolder(unmetExpectation),
    'wrong usage': () => run('run lab-sheet-average --no-such-flag'),
    'cannot start as configured': () => run('up --port-base 0 --console-port 0', { ELECTION: 'ring', MODE: 'safe' }),
    interrupted: interruptCluster,
  };
  const recorded = new Map(
    recordsOf('exitCodes').flatMap(({ file, recorded }) =>
      Object.entries(recorded).map((row) => [row.join(), [...row, file]]),
    ),
  );

  it.each([...recorded.values()])('%s means "%s"', async (code, meaning, file) => {
    const finished = await examples[meaning]();
    assertNothingMissing(file, finished.code === Number(code) ? [] : [`exit code ${code} for "${meaning}"`], [
      `It exited with ${finished.code}.`,
    ]);
    // A crash also exits with 1.
    expect(finished.err).not.toMatch(/^\s+at /m);
  });
});

it('a generated Compose file takes every recorded variable', async () => {
  const variables = composeVariables((await run('compose --nodes 12')).out);
  for (const { file, recorded } of recordsOf('env.compose'))
    assertNothingMissing(file, missingFrom(variables, recorded));
});
