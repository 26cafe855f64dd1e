import { expect, it } from 'vitest';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

const check = (path, ...options) =>
  lockstep(
    'check',
    'ring',
    '--failures',
    temporaryFolder(),
    ...options,
    '--',
    process.execPath,
    `test/programs/${path}.mjs`,
  );

it('fails a stage in its special case, and replays that with one seed', async () => {
  const checkStage = (...seeds) => check('subtle-bugs/ring-last-survivor', '--stage', 'leader-dies', ...seeds);
  const { code, out } = await checkStage('--seed', '3');
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/FAIL +leader-dies +seed 4.*only one node.*Usual mistakes.*--seed 4 --seeds 1/s),
  ]);
  const findingIn = (text) => text.slice(text.indexOf('FAIL'), text.indexOf('Replay it'));
  expect(findingIn((await checkStage('--seed', '4', '--seeds', '1')).out)).toBe(findingIn(out));
});

it('names a random seed, so that the check can be repeated', async () =>
  expect((await check('solutions/ring', '--stage', 'start', '--seeds', '1', '--seed', 'random')).out).toMatch(
    /first seed was \d+/,
  ));
