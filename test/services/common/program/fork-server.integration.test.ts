/** A forked Python program starts as fresh as any other, and a fork alone never fails a check. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { hasSignals } from '../../../../services/common/platform.ts';
import { createProgramLauncher } from '../../../../services/common/program/launcher.ts';
import { createPool } from '../../../../services/grader/check/pool.ts';
import { isRunning } from '../../../helpers/integration/is-running.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { hasPython } from '../../../programs/released.ts';
import { python } from '../../../programs/solutions.ts';
import { answerMs } from '../../../programs/submissions.ts';
import { trialOf } from '../../../programs/trials.ts';

/** The program answers each line with its value. */
function openLauncher() {
  const cwd = temporaryFolder();
  writeFiles(cwd, {
    'src/lockstep.py': 'seen = []',
    'src/mine.py': `import json, os, sys, lockstep
for line in sys.stdin: print(json.dumps({"step": 1, "do": eval(line)}), end="\\nleft over", flush=True)`,
  });
  const launcher = createProgramLauncher([python, 'src/mine.py', 'one'], { cwd });
  onTestFinished(launcher.close);
  return { cwd, ...launcher };
}

function evaluate(launch, expression: string, timeoutMs = answerMs) {
  const program = launch(1);
  try {
    return program.ask(expression, timeoutMs);
  } finally {
    program.end();
  }
}

describe.runIf(hasPython && hasSignals)('a fork', () => {
  test('sees what an ordinary start sees, and nothing of the fork before it', () => {
    const { launch, fork } = openLauncher();
    const facts = '[lockstep.seen.append(1), lockstep.seen, __name__, __file__, sys.argv, sys.path, hash("a")]';
    const expected = evaluate(launch, facts);
    for (let i = 0; i < 3; i++) expect(evaluate(fork, facts)).toEqual(expected);
  });

  test('is a new process of the same server, and both end', async () => {
    const { fork, close } = openLauncher();
    const [first, second] = [1, 2].map(() => evaluate(fork, '[os.getppid(), os.getpid()]').answer.do);
    expect([second[0], isRunning(first[1])]).toEqual([first[0], false]);
    close();
    await expect.poll(() => second.some((pid) => isRunning(pid)), { timeout: answerMs }).toBe(false);
  });

  test('of the second run comes from another server, which the next node has had', () => {
    const { fork, forkElsewhere } = openLauncher();
    const serverOf = (launch) => evaluate(launch, 'os.getppid()').answer.do;
    const [own, next] = [serverOf(fork), serverOf(() => fork(2))];
    expect(own).not.toBe(next);
    expect(serverOf(forkElsewhere)).toBe(next);
  });

  test.each(['open("made", "w").close()', 'os.system("touch made")', 'os.mkdir("made")', 'sys.exit(0)'])(
    'ends without an effect at %s',
    (expression) => {
      const { cwd, fork } = openLauncher();
      expect(() => evaluate(fork, expression)).toThrow('exited');
      expect([existsSync(join(cwd, 'made')), evaluate(fork, '7').answer.do]).toEqual([false, 7]);
    },
  );

  test('that hangs is ended', () => {
    const { fork } = openLauncher();
    evaluate(fork, '7');
    expect(() => evaluate(fork, 'any(False for _ in iter(int, 1))', 100)).toThrow('no answer');
    expect(evaluate(fork, '7').answer.do).toBe(7);
  });

  test.each([
    ['open("log.txt", "a").write("a")', undefined],
    ['random.random()', expect.objectContaining({ invariant: 'program.determinism' })],
    ['id(object())', expect.objectContaining({ invariant: 'program.determinism' })],
    ['sys.exit(3)', expect.objectContaining({ message: expect.stringContaining('code 3') })],
  ])('gives the ordinary result for a program that starts with %s', async (expression, expected) => {
    const cwd = temporaryFolder();
    const solution = readFileSync('test/programs/solutions/vector_clock.py', 'utf8');
    writeFiles(cwd, {
      'lockstep.py': readFileSync('services/starter/python/lockstep.py', 'utf8'),
      'mine.py': `import random, sys\nextra = ${expression}\n${solution.replace('"event"', '$&, extra=extra')}`,
    });
    const pool = createPool({ command: [python, 'mine.py'], cwd, answerMs }, 1);
    onTestFinished(pool.close);
    expect(await pool.play({ ...trialOf('vector-clock', 'two-nodes'), repeat: true })).toEqual(expected);
  });
});
