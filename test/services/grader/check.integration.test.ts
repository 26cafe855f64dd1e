/**
 * `lockstep check` from end to end, with a shell script as the program. test/services/grader/check.endurance.test.ts has the longer
 * cases.
 */

import { expect, test } from 'vitest';
import { createPool } from '../../../services/grader/check/pool.ts';
import { assignments } from '../../helpers/built-in-assignments.ts';
import { trialOf } from '../../programs/trials.ts';
import { createWorkspace } from '../../programs/workspace.ts';

const enterAtOnce = `step=0
while read -r line; do
  step=$((step + 1))
  case $line in *'"want"'*) printf 'my turn'; actions='{"type":"enter"}' ;; *) actions= ;; esac
  printf '{"step":%d,"do":[%s]}\\r\\n' "$step" "$actions"
done`;

test('a lock that asks nobody fails the first stage and the second, and its failure is printed and written', async () => {
  const { lockstep, read } = createWorkspace({ 'lock.sh': enterAtOnce });
  const check = (...options) =>
    lockstep('check', 'mutex', ...options, '--seeds', '1', '--jobs', '1', '--', 'sh', 'lock.sh');
  const [first, second] = assignments.mutex.stages.map(({ name }) => name);
  expect((await check()).out).toMatch(new RegExp(`^FAIL +${first} +seed 1\n[^]*\nmutex.causality: `));
  const { code, out, err } = await check('--stage', second);
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(new RegExp(`^FAIL +${second} +seed 1\n[^]*\nmutex.exclusion: [^]*my turn`));
  expect(out).toContain(`check mutex --stage ${second} --seed 1 --seeds 1 -- sh lock.sh\n`);
  expect(read(`failures/mutex-${second}/input-n1.jsonl`)).toMatch(/^\{"step":1,.*"type":"init"/);
  for (const name of ['scenario.yaml', 'history.jsonl'])
    expect(read(`failures/mutex-${second}/${name}`)).not.toContain('lock.sh');
});

test('a task or a result that cannot be copied between threads fails, and the pool goes on', async () => {
  const pool = createPool({ command: `read -r line; echo '{"step":0,"do":[]}'`, cwd: '.' }, 1);
  const trial = trialOf('mutex', 'alone');
  const nest = (depth) => ({ ...trial, extra: JSON.parse('['.repeat(depth) + ']'.repeat(depth)) });
  try {
    await expect(pool.play(nest(100_000))).rejects.toThrow();
    // A result contains its trial. At this depth, Node can send the task but cannot read the result.
    if (process.platform === 'linux' && process.arch === 'x64')
      await expect(pool.play(nest(2_500))).rejects.toThrow('lost between two threads');
    expect((await pool.play(trial)).invariant).toBe('program.protocol');
  } finally {
    await pool.close();
  }
});

test.each([
  [
    'in the transcript',
    String.raw`printf '{"step":%d,"do":[{"type":"log","text":"\\u001b[2J\\u009b\\u202e"}]}\n' $((step += 1))`,
  ],
  ['after a crash', String.raw`printf '\033[2J\302\233\342\200\256\n' >&2; exit 1`],
])('`run --program` escapes the control characters of a program %s', async (_, command) => {
  const { lockstep } = createWorkspace({ 'codes.sh': `step=0; while read -r line; do ${command}; done` });
  const { out, err } = await lockstep(
    'run',
    'lab-sheet-average',
    '--clock',
    'program',
    '--program',
    'sh codes.sh',
    '--transcript',
  );
  expect(out + err).toContain(String.raw`\u001b[2J\u009b\u202e`);
  expect((out + err).replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]/u);
});
