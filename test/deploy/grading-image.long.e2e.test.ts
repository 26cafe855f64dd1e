/** The image in which `grade` runs the programs. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { defaultBase, prepareImage } from '../../services/grader/grade/container/image.ts';
import { pagePython } from '../../services/starter/languages.ts';

const timeout = 900_000;

function runIn(image: string, command: string): readonly [status: number | null, output: string] {
  const options = ['--rm', '--network=none', '--read-only', '--user=65534', '--workdir=/', '--entrypoint=sh'];
  const { status, stdout } = spawnSync('docker', ['run', ...options, image, '-c', `exec 2>&1; ${command}`]);
  return [status, stdout.toString().trim()];
}

describe('the default image', { timeout }, () => {
  test.each(['python3', 'python', 'py', 'py -3', `py -${pagePython}`])("%s is the web UI's Python", (command) => {
    const image = prepareImage({ needsCompilers: false });
    const program = 'import sys; print("%d.%d" % sys.version_info[:2], sys.argv[1:])';
    expect(runIn(image, `${command} -c '${program}' 'a b'`)).toEqual([0, `${pagePython} ['a b']`]);
  });

  test('py refuses a version that the image lacks', () =>
    expect(runIn(prepareImage({ needsCompilers: false }), 'py -3.1 -c pass')).toEqual([
      127,
      'py: python3.1: not found',
    ]));

  test('has the versions of Java and GCC that the manual names', () => {
    const image = prepareImage({ needsCompilers: true });
    const [, output] = runIn(image, 'javac --version && g++ -dumpversion && make --version');
    const [, java, gcc] = /^javac (\d+)\S*\n(\d+)\nGNU Make/.exec(output) ?? [];
    expect(readFileSync('docs/reference/grading.md', 'utf8')).toContain(`Java ${java}, GCC ${gcc}`);
  });
});

describe("the course's image", { timeout }, () => {
  const base = `lockstep/course:${process.pid}`;

  function buildBase(step: string): void {
    execFileSync('docker', ['build', '--quiet', '--tag', base, '-'], { input: `FROM ${defaultBase}\nRUN ${step}` });
    onTestFinished(() => void spawnSync('docker', ['rmi', base]));
  }

  test('is used anew when it has changed under the same name, and only then', () => {
    buildBase('touch /before');
    const first = prepareImage({ needsCompilers: false, base });
    expect(prepareImage({ needsCompilers: true, base })).toBe(first);
    buildBase('touch /after');
    const second = prepareImage({ needsCompilers: false, base });
    expect(second).not.toBe(first);
    expect(runIn(second, 'ls /after')).toEqual([0, '/after']);
  });

  test("gets a compiled standard library, which Python's images lack", () => {
    const check = 'python3 -B -c "import json, os; print(os.path.exists(json.__spec__.cached))"';
    buildBase('find / -xdev -name "*.pyc" -delete');
    expect(runIn(base, check)).toEqual([0, 'False']);
    expect(runIn(prepareImage({ needsCompilers: false, base }), check)).toEqual([0, 'True']);
  });
});
