/**
 * The script in docs/reference/grading.md grades each submission in a container that has no network and sees no
 * other submission.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { assignments } from '../../shared/teaching/assignments/index.ts';
import { createWorkspace, prototypeSource } from '../programs/workspace.ts';
import { zip } from '../programs/zip.ts';

/** It exits with 7 if it is confined as the page says. */
const lookAround = `import os, socket, sys
has_network = [name for _, name in socket.if_nameindex() if name.startswith("eth")]
can_write = os.access("/submissions/looks around", os.W_OK) or os.access("/app/compiled", os.W_OK)
sys.exit(7 if not has_network and not can_write and os.listdir("/submissions") == ["looks around"] and os.getuid() != 0 else 8)`;

test('the documented script grades in containers', () => {
  const image = `lockstep/python:grading-${process.pid}`;
  execFileSync('docker', ['build', '--quiet', '--build-arg', 'PACKAGES=python3', '--tag', image, '.']);
  onTestFinished(() => void spawnSync('docker', ['rmi', image]));
  const { folder, read } = createWorkspace({
    'submissions/looks around/bully.py': lookAround,
    'submissions/works/lab6.zip': zip({ 'src/bully.py': prototypeSource('bully.py') }),
  });
  const [, script] = /```bash\n(seed=.*?)```/s.exec(readFileSync('docs/reference/grading.md', 'utf8'));
  const shorter = script.replace('lockstep/python', image).replace('--jobs 2', '--jobs 2 --seeds 1');
  expect(
    spawnSync('sh', ['-c', `chmod -R a+rX submissions\n${shorter}`], { cwd: folder, encoding: 'utf8' }),
  ).toMatchObject({
    status: 0,
    stderr: 'Read as a plain folder with 1 submission.\n'.repeat(2),
  });
  const points = assignments.bully.stages.length;
  expect(read('scores.csv').split('\n')).toEqual([
    expect.stringMatching(/^submission,score,/),
    expect.stringMatching(/^looks around,0,.*exited with code 7/),
    expect.stringMatching(`^works,${points},${points},`),
    '',
  ]);
}, 900_000);
