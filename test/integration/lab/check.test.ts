/** `lockstep check` from end to end, with a shell script as the program. test/endurance/check.test.ts has the longer cases. */
import { expect, test } from 'vitest';
import { assignments } from '../../../shared/assignments/index.ts';
import { createWorkspace } from '../../programs/workspace.ts';

const enterAtOnce = `step=0
while read -r line; do
  step=$((step + 1))
  case $line in *'"want"'*) printf 'my turn'; actions='{"type":"enter"}' ;; *) actions= ;; esac
  printf '{"step":%d,"do":[%s]}\\r\\n' "$step" "$actions"
done`;

test('a lock that asks nobody passes the first stage, and its failure is printed and written', async () => {
  const { lockstep, read } = createWorkspace({ 'lock.sh': enterAtOnce });
  const { code, out, err } = await lockstep('check', 'mutex', '--seeds', '1', '--jobs', '1', '--', 'sh', 'lock.sh');
  const [first, second] = assignments.mutex.stages.map(({ name }) => name);
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(new RegExp(`^ok +${first} +1 seed\nFAIL +${second} +seed 1\n[^]*\nmutex.exclusion: [^]*my turn`));
  expect(out).toContain(`check mutex --stage ${second} --seed 1 --seeds 1 -- sh lock.sh\n`);
  expect(read(`failures/mutex-${second}/input-n1.jsonl`)).toMatch(/^\{"step":1,.*"type":"init"/);
  for (const name of ['scenario.yaml', 'history.jsonl']) expect(read(`failures/mutex-${second}/${name}`)).not.toContain('lock.sh');
});
