import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

it.each([
  ['--election ring --clock cristian', 'mutex: central'],
  ['--mode safe --discipline kalman', 'mutex: central'],
  ['--mutex maekawa', 'mutex: central'],
  ['--mutex off', 'mutex: central'],
  ['--mutex ricart-agrawala', 'mutex: off'],
])('replay gives the verdicts of the run after switch %s, from %s', async (options, mutex) => {
  const folder = temporaryFolder();
  const [scenario, history] = [join(folder, 'switch.yaml'), join(folder, 'switch.jsonl')];
  const timeline = `timeline: [3s switch ${options}, 6s kill tapmi]`;
  writeFileSync(
    scenario,
    ['lockstep: 1', 'name: switch', 'nodes: 3', 'election: bully', mutex, 'span: 12s', timeline].join('\n'),
  );
  const { events, verdicts, held } = JSON.parse((await lockstep('run', scenario, '--history', history, '--json')).out);
  expect(held).toBe(true);
  const replayed = JSON.parse((await lockstep('replay', history, '--json')).out);
  expect(replayed.verdicts).toEqual(verdicts);
  expect(replayed).toMatchObject({ events, held });
});
