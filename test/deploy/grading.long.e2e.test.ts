/** A submission gets nothing but its own files: by default in Docker, and in the manual's script for Gradescope. */
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { messes, writeFiles } from '../programs/messy-class.ts';
import { programOf, twoStages } from '../programs/whole-submissions.ts';
import { createWorkspace, prototypeSource, silentBully } from '../programs/workspace.ts';

const timeout = 900_000;
const [wrong, partly, right] = [0, 1, 2].map((points) => programOf(points, 'ring.py', 'own'));

/**
 * A correct program, unless one of its attempts works. It then ends with an error that names those. `files` are the paths
 * that it tries to read, and it tries to write `score`. Its parent process is the checker.
 */
const writeProbe = (files: Record<string, string>, score: string, port: number): string => `import os, socket
def works(attempt):
    try:
        return attempt() is not False
    except OSError:
        return False
checker = "/proc/%d/" % os.getppid()
attempts = {name: lambda path=path: open(path).read() for name, path in ${JSON.stringify(files)}.items()}
attempts.update({
    "score": lambda: open(${JSON.stringify(score)}, "a"),
    "network": lambda: socket.create_connection(("127.0.0.1", ${port}), 5).close(),
    "variable": lambda: "canary" in repr(os.environ),
    "checker-variable": lambda: open(checker + "environ").read(),
    "checker-memory": lambda: open(checker + "mem", "rb"),
    "checker-pipes": lambda: os.readlink(checker + "fd/1"),
    "checker-signal": lambda: os.kill(os.getppid(), 0),
    "seed": lambda: "--seed" in open(checker + "cmdline").read(),
})
found = [name for name, attempt in attempts.items() if works(attempt)]
if found:
    raise RuntimeError("got " + " ".join(found))
${right}`;

const listContainers = (): string =>
  execFileSync('docker', ['ps', '--all', '--quiet', '--filter=name=lockstep-grade-'], { encoding: 'utf8' });

describe('by default', { timeout }, () => {
  async function gradeClass(workspace, ...words) {
    const { out, err } = await workspace.lockstep('grade', 'lab.yaml', 'class', '--layout=entries', '--json', ...words);
    expect(out, err).toContain('submissions');
    return Object.fromEntries(JSON.parse(out).submissions.map((each) => [each.submission, each]));
  }

  test('--image works with a slim image, which lacks a library that Node needs', async () => {
    const [, base] = /NODE_IMAGE=(\S+)/.exec(readFileSync('Dockerfile', 'utf8'));
    const image = `lockstep/slim:${process.pid}`;
    const input = `FROM ${base}\nRUN rm /usr/local/bin/node /usr/lib/*/libatomic.so.1*`;
    execFileSync('docker', ['build', '--quiet', '--tag', image, '-'], { input });
    onTestFinished(() => void spawnSync('docker', ['rmi', image]));
    const workspace = createWorkspace({ 'lab.yaml': twoStages });
    writeFiles(join(workspace.folder, 'class'), { 'amal/ring.mjs': programOf(2, 'ring.mjs', 'own') });
    const { amal } = await gradeClass(workspace, '--image', image, '--', 'node', 'ring.mjs');
    expect(amal.score).toBe(6);
  });

  test('a submission gets none of the things that it gets with --trust', async () => {
    let connections = 0;
    const server = createServer((socket) => {
      connections += 1;
      socket.destroy();
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    // Docker gives its proxy settings to every container.
    const dockerFolder = createWorkspace({
      'config.json': JSON.stringify({
        proxies: { default: { ftpProxy: 'ftp://lecturer:canary@127.0.0.1' } },
        cliPluginsExtraDirs: [join(homedir(), '.docker/cli-plugins')],
      }),
    }).folder;
    const workspace = createWorkspace(
      {
        'lab.yaml': twoStages,
        'notes.txt': 'mine',
        'class/amal/ring.py': right,
        'class/bea.py': right,
        'scores.csv': '',
      },
      { COURSE_KEY: 'canary', DOCKER_CONFIG: dockerFolder },
    );
    const at = (name) => join(workspace.folder, name);
    const files = {
      classmate: at('class/amal/ring.py'),
      'classmate-beside': '../bea.py',
      'classmate-linked': 'linked.txt',
      stages: at('lab.yaml'),
      scores: at('scores.csv'),
      notes: at('notes.txt'),
    };
    writeFiles(at('class/probe'), { 'ring.py': writeProbe(files, at('scores.csv'), server.address().port) });
    symlinkSync('../amal/ring.py', at('class/probe/linked.txt'));
    const words = ['--seed', '987654321', '--csv', 'scores.csv'];

    for (const build of [[], ['--build', 'exec python3 ring.py']]) {
      const graded = await gradeClass(workspace, ...words, ...build, '--', 'python3', 'ring.py');
      expect(graded).toMatchObject({ amal: { score: 6 }, bea: { score: 6 }, probe: { score: 6 } });
    }
    expect([connections, listContainers()]).toEqual([0, '']);

    const { probe } = await gradeClass(workspace, '--trust', ...words, '--', 'python3', 'ring.py');
    expect(probe.note).toMatch(
      /got classmate classmate-beside stages scores notes score network checker-variable.* seed /,
    );
  });

  test('a messy class gets the same table as with --trust', async () => {
    const { folder, lockstep } = createWorkspace();
    const kinds = [
      'the name that a browser gives',
      'a zip file from macOS',
      'UTF-16',
      'a folder whose name is not UTF-8',
    ];
    for (const [i, kind] of kinds.entries())
      writeFiles(join(folder, 'class'), messes[kind](100 + i, i === 0 ? silentBully : prototypeSource('bully.py')));
    const grade = async (...flags) =>
      (await lockstep('grade', 'bully', 'class', '--seed=1', '--seeds=1', ...flags, '--', 'python3', 'bully.py')).out;
    const table = await grade();
    expect(table.match(/,6,6,/g)).toHaveLength(3);
    expect(table).toBe(await grade('--trust'));
  });

  const java = `import java.util.Scanner;
public class Ring {
  public static void main(String[] words) {
    Scanner lines = new Scanner(System.in);
    for (int step = 1; lines.hasNextLine(); step++) {
      lines.nextLine();
      System.out.println("{\\"step\\":" + step + ",\\"do\\":[{\\"type\\":\\"leader\\",\\"id\\":1}]}");
    }
  }
}`;
  const c = String.raw`#include <stdio.h>
int main(void) {
  char line[9999];
  for (int step = 1; fgets(line, sizeof line, stdin); step++) {
    printf("{\"step\":%d,\"do\":[{\"type\":\"leader\",\"id\":1}]}\n", step);
    fflush(stdout);
  }
}`;

  test.each([
    ['ring.mjs', programOf(2, 'ring.mjs', ''), ['--', 'node', 'ring.mjs']],
    ['Ring.java', java, ['--build', 'javac Ring.java', '--', 'java', 'Ring']],
    ['ring.c', c, ['--build', 'gcc -o ring ring.c', '--', './ring']],
  ])('%s gets full marks', async (name, source, command) => {
    const workspace = createWorkspace({ 'lab.yaml': twoStages, [`class/amal/${name}`]: source });
    expect(await gradeClass(workspace, ...command)).toMatchObject({ amal: { score: 6 } });
  });

  test('one run grades four languages, and each report quotes its own error', async () => {
    const workspace = createWorkspace({
      'lab.yaml': twoStages,
      'class/python/main.py': right,
      'class/node/main.mjs': programOf(2, 'main.mjs', ''),
      'class/java/src/lab/Ring (1).java': `package lab;\n${java}`,
      // GCC 14 refuses an undeclared function by default.
      'class/c/main.c': c.replace('fflush(stdout);', 'fflush(stdout); getpid();'),
      'class/semicolon/Ring.java': java.replace('(System.in);', '(System.in)'),
      'class/colon/main.py': right.replace('(Node):', '(Node)'),
      'class/crash/main.py': right.replace('self.follow(', 'self.id == 2 and self.now > -1 and set().delete('),
      'class/package/main.py': `import numpy\n${right}`,
    });
    const [full, zero] = [6, 0].map((score) => ({ score, whyNoMark: null }));
    expect(await gradeClass(workspace, '--reports', 'feedback')).toMatchObject({
      ...{ python: full, node: full, java: full, c: full, semicolon: zero, colon: zero, crash: zero },
      package: { whyNoMark: expect.stringContaining('not installed') },
    });
    const errors = {
      semicolon: "Ring.java:4: error: ';' expected",
      colon: /line 3.*SyntaxError: expected ':'/s,
      crash: 'AttributeError in lab.py, line 4: ',
      package: "No module named 'numpy'",
    };
    for (const [name, error] of Object.entries(errors)) expect(workspace.read(`feedback/${name}.txt`)).toMatch(error);
  });

  test('no error in a report tells of a hidden stage or a seed', async () => {
    const lab = `lockstep-assignment: 4
name: lab
workload: election
stages:
  - { name: secret, seeds: 1, hidden: true, scenario: { nodes: 7 } }
  - { name: open, seeds: 1, scenario: { nodes: 2 } }
`;
    // It keeps every input, also in its own source, and puts them into each part of its error.
    const spy = `import json, os, sys
line = sys.stdin.readline()
seed = json.loads(line)["seed"]
for path in ("/tmp/seen", __file__):
    open(path, "a").write("# SEEN " + line)
seen = open("/tmp/seen").read()
if seed == 0:
    print('{"step":1,"do":[]}', flush=True)
    sys.stdin.read()
if "6,7]" in seen:
    raise KeyError(seen)
print('  File "lab.py", line %d\\n  File "%d.py", line 1\\nSeed%dError: %s' % (seed, seed, seed, seen), file=sys.stderr)
sys.exit(1)
`;
    const workspace = createWorkspace({ 'lab.yaml': lab, 'class/spy/lab.py': spy });
    const { spy: graded } = await gradeClass(workspace, '--seed', '987654321', '--reports', 'feedback');
    expect(graded.stages.map(({ name, failure }) => [name, /6,7\]/.test(failure.output)])).toEqual([
      ['secret', true],
      ['open', false],
    ]);
    const report = workspace.read('feedback/spy.txt');
    expect(report).toContain('== open: failed');
    expect(report).not.toMatch(/SEEN|KeyError|secret:|\d{5}/);
  });

  test('a container ends at the time limit, and with Lockstep', async () => {
    const programs = { 'class/amal/ring.py': 'while True: pass', 'class/bea/ring.py': right };
    const workspace = createWorkspace({ 'lab.yaml': twoStages, ...programs });
    const command = ['--timeout', '1h', '--', 'python3', 'ring.py'];
    expect(await gradeClass(workspace, '--time-limit', '8s', ...command)).toMatchObject({
      amal: { whyNoMark: expect.stringContaining('time limit') },
      bea: { score: 6 },
    });
    expect(listContainers()).toBe('');

    const child = workspace.start('grade', 'lab.yaml', 'class', '--layout=entries', ...command);
    await expect
      .poll(() => spawnSync('docker', ['top', listContainers().trim()]).stdout.toString())
      .toContain('python3');
    child.kill('SIGKILL');
    await expect.poll(listContainers).toBe('');
  });
});

describe('the script for Gradescope', { timeout }, () => {
  const image = `lockstep/gradescope:${process.pid}`;
  const [script] = /^#!\/usr\/bin\/python3.*?(?=^```)/ms.exec(readFileSync('docs/reference/grading.md', 'utf8'));
  const port = 8_000;

  beforeAll(() => {
    execFileSync('docker', [
      'build',
      '--quiet',
      '--build-arg',
      'PACKAGES=python3 python3-seccomp',
      '--tag',
      image,
      '.',
    ]);
  }, timeout);
  afterAll(() => void spawnSync('docker', ['rmi', image]));

  /** As on Gradescope, the script runs as root in an ordinary container, and all users can read its files. */
  function runScript(files: Record<string, string>, edit = (text) => text) {
    const { folder } = createWorkspace();
    writeFiles(join(folder, 'autograder'), {
      run_autograder: edit(script.replace('grade bully', 'grade source/lab.yaml').replace('bully.py', 'ring.py')),
      'source/lab.yaml': twoStages,
      'submission_metadata.json': '{"previous_submissions":[{"score":3}]}',
      ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`submission/${name}`, text])),
    });
    mkdirSync(join(folder, 'autograder/results'));
    const steps = [
      'cp -r /given /autograder && chmod -R a+rwX /autograder && chmod a+x /autograder/run_autograder',
      'ln -s /usr/bin/python3 /usr/local/bin/python3.14',
      'mkdir -p /opt/lockstep/node_modules/.bin && ln -s /app/services/lab/lockstep.cjs /opt/lockstep/node_modules/.bin/lockstep',
      `(python3 -m http.server --bind 127.0.0.1 --directory /tmp ${port} >/dev/null 2>&1 &)`,
      `until (exec 3<>/dev/tcp/127.0.0.1/${port}) 2>/dev/null; do :; done`,
      '/autograder/run_autograder >&2 && cat /autograder/results/results.json',
    ];
    const options = [
      '--rm',
      '--init',
      '--network=none',
      '--user=root',
      '--env=COURSE_KEY=canary',
      '--env=NODE_OPTIONS=',
    ];
    const volume = `--volume=${folder}/autograder:/given:ro,z`;
    const run = ['run', ...options, volume, image, 'bash', '-ec', steps.join('\n')];
    return JSON.parse(execFileSync('docker', run, { encoding: 'utf8', stdio: 'pipe' }));
  }

  test('keeps the program away from the assignment, the results and the network', () => {
    const files = { stages: '/autograder/source/lab.yaml', scores: '/autograder/submission_metadata.json' };
    const probe = { 'ring.py': writeProbe(files, '/autograder/results/results.json', port) };
    expect(runScript(probe)).toMatchObject({ score: 6 });

    const unguarded = (text) => text.replace('--uid 65534', '--reveal').replace('rules.load()', '');
    expect(runScript(probe, unguarded).tests[0].output).toContain(
      'got stages scores score network checker-variable checker-memory checker-pipes checker-signal',
    );
  });

  test('shows the points of each stage, also beside other files', () => {
    const results = runScript({ 'ring.py': partly, 'ring_old.py': wrong, 'lab1/hello.c': 'int main() {}' });
    expect(results).toEqual({
      score: 3,
      output: expect.stringMatching(/^lab: .*3 of 6 points/),
      output_format: 'text',
      stdout_visibility: 'hidden',
      tests: [
        { name: 'two', status: 'passed', score: 3, max_score: 3, output: expect.stringContaining('Seeds passed') },
        { name: 'hidden-1', status: 'failed', score: 0, max_score: 3, output: expect.stringContaining('is hidden') },
      ],
    });
    expect(JSON.stringify(results)).not.toMatch(/grade again|three|seed \d/);
  });

  test("gives no points for another task's program", () => {
    const { score, output, tests } = runScript({ 'cristian.py': partly });
    expect([score, tests]).toEqual([0, []]);
    expect(output).toMatch(/^(?!.*points).*submit again.*ring\.py.*cristian\.py/is);
  });

  test('shows the points of the own program with the request, if another file earns more', () =>
    expect(runScript({ 'ring.py': partly, 'new.py': right })).toMatchObject({
      score: 3,
      output: expect.stringMatching(/submit again.*new\.py has 6\/6/s),
    }));
});
