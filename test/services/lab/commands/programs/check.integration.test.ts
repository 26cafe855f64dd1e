/** After a pass, `check` plays the further runs. A failure there is a warning. */
import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { furtherRunsPassed, furtherRunsStopped } from '../../../../../shared/teaching/assignments/result-lines.ts';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

const check = (path, ...options) =>
  lockstep(
    'check',
    'ring',
    '--seeds',
    '1',
    '--failures',
    temporaryFolder(),
    ...options,
    '--',
    process.execPath,
    `test/programs/${path}.mjs`,
  );
const [right, warned] = ['solutions/ring', 'should-warn/ring-last-survivor'];

it('gives the result first, and then the warning with the command that repeats it', async () => {
  const { code, out } = await check(warned);
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/passed.*\n\nWarning.*last-node.*Usual mistakes.*--stage last-node/s),
  ]);
  expect(out.match(/^ring: .*/gm)).toEqual([expect.not.stringContaining('seed')]);
  for (const text of [furtherRunsPassed, furtherRunsStopped]) expect(out).not.toContain(text);
});

it('repeats only that run, and has its failure and its files in the JSON', async () => {
  const json = JSON.parse((await check(warned, '--stage', 'last-node', '--json')).out);
  const failure = { seed: 1, invariant: 'election.agreement', replay: expect.stringContaining('--stage last-node') };
  expect(json).toMatchObject({ ok: true, stages: [], warnings: [{ name: 'last-node', failure }] });
  expect(existsSync(json.warnings[0].failure.files.scenario)).toBe(true);
});

it('does not say that a repeated run has passed, if it fails again', async () =>
  expect((await check(warned, '--stage', 'last-node')).out).not.toContain(furtherRunsPassed));

it('says that a fixed program passes the run, but not if its build fails', async () => {
  expect(await check(right, '--stage', 'last-node')).toMatchObject({ code: 0, out: `${furtherRunsPassed}\n` });
  const { code, out } = await check(right, '--stage', 'last-node', '--build', 'exit 1');
  expect([code, out]).toEqual([1, expect.stringContaining(furtherRunsStopped)]);
});

it('plays no further run after one stage, or after a failure', async () => {
  expect((await check(warned, '--stage', 'start')).out).not.toMatch(/further/i);
  const { code, out } = await check('solutions/cristian', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([1, { ok: false, warnings: [] }]);
});

it('warns about a lone request without an answer after a failed stage too, and keeps the score', async () => {
  const program = [process.execPath, 'test/programs/should-warn/mutex-idle-holder.mjs'];
  const flags = ['--seed', '4', '--seeds', '1', '--failures', temporaryFolder(), '--json'];
  const { code, out } = await lockstep('check', 'mutex', ...flags, '--', ...program);
  const { score, stages, warnings } = JSON.parse(out);
  expect([code, stages[0].status]).toEqual([1, 'passed']);
  expect(score).toBe(stages.filter(({ status }) => status === 'passed').length);
  expect(warnings).toMatchObject([{ name: 'lone-request', failure: { invariant: 'mutex.progress' } }]);
});

it("has no further run for a lecturer's folder, even with the name of a built-in assignment", async () => {
  const folder = temporaryFolder();
  await lockstep('new', 'ring', folder, '--copy-for', 'lecturer');
  const { code, err } = await lockstep('check', folder, '--stage', 'last-node', '--', process.execPath);
  expect([code, err]).toEqual([2, expect.stringContaining('ring has no stage last-node')]);
});

it('names a random seed, so that the check can be repeated', async () =>
  expect((await check(right, '--stage', 'start', '--seed', 'random')).out).toMatch(/first seed was \d+/));
