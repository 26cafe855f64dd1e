/** In a small cluster, `scramble` of 0.4.0 set no clock back. Its files must pass with other steps too. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';

it.each([
  ['scramble', 0],
  ['step mit -400ms', 1],
])('a file with %s that does not name clock.monotonic exits with %i', async (fault, exitCode) => {
  const path = join(temporaryFolder(), 'small.yaml');
  writeFileSync(
    path,
    `lockstep: 3
name: small
nodes: 4
election: bully
tuning: { berkeley: { discipline: offset } }
span: 60s
timeline: [20s ${fault}]
expect: { verdicts: { clock.bound: expected-violation } }
`,
  );
  const { code, out } = await lockstep('run', path);
  expect(out).toContain('clock.monotonic: mit went back');
  expect(code).toBe(exitCode);
});
