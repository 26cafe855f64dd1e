/**
 * Each new name does what its old name does, and help shows only the new one. See "Old names" in
 * docs/reference/compatibility.md.
 */
import { afterEach, expect, it, vi } from 'vitest';
import { variables } from '../../../services/common/config/variables.ts';
import { runLab } from '../../../services/lab/program.ts';
import { readScenario } from '../../../shared/simulation/scenario/file/reader.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function lockstep(line) {
  let text = '';
  const print = (more) => {
    text += more;
  };
  vi.spyOn(console, 'log').mockImplementation(print);
  await runLab(line.split(' '), { out: print, err: print }, {});
  return text;
}

it.each(['help agent', 'help hands', 'HANDS --help'])('%s describes the agent', async (line) => {
  expect(await lockstep(line)).toContain('Usage: lockstep agent');
});

it('lists only the new names in help', async () => {
  expect(await lockstep('help all')).toMatch(/^ {2}agent {2}/m);
  expect((await lockstep('help search')).match(/--(mutant|planted) </g)).toEqual(['--mutant <']);
});

it.each(['--mutant', '--planted'])('search %s finds the deadlock of the mutant', async (flag) => {
  expect(await lockstep(`search maekawa --quorums 1,2,3/2,3/3 ${flag} leaves-out-the-displaced`)).toMatch(
    /after 8 steps/,
  );
  expect(await lockstep(`search maekawa ${flag} unknown`)).toMatch(/^--mutant: the mutants of maekawa are /);
});

it.each([
  ['auto', 'by-itself'],
  ['Manual', 'when-told'],
  ['by-itself', 'by-itself'],
  ['WHEN_TOLD', 'when-told'],
])('reads the election start %s as the stored value %s', (begins, stored) => {
  expect(variables.ELECTION_BEGINS.type.parse(begins)).toBe(stored);
  expect(readScenario({ lockstep: 1, name: 'a', election: { begins } })).toMatchObject({
    scenario: { election: { begins: stored } },
  });
});
