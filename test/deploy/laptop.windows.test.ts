/**
 * A student's first day on Windows, from a fresh clone. The tests run in order, and `npm start` installs the packages.
 * They work beside the clone, because `npx lockstep` in the clone needs a junction, which Wine cannot create.
 */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { filesUnder } from '../helpers/architecture/sources.ts';
import {
  describeUnfinished,
  keepWineRunning,
  listRunning,
  root,
  run,
  startInConsole,
} from '../helpers/windows/shell.ts';

const project = join(import.meta.dirname, '../..');
const [clone, work] = ['my clone', 'my work'];
const lockstep = (words: string, folder = work) =>
  run(folder, `node "..\\${clone}\\services\\lab\\lockstep.cjs" ${words}`);

function write(path: string, text: string | Buffer): void {
  mkdirSync(dirname(join(root, work, path)), { recursive: true });
  writeFileSync(join(root, work, path), text);
}
const read = (path: string): string => readFileSync(join(root, work, path), 'utf8');
const readProgram = (path: string): string => readFileSync(join(project, 'test/programs', path), 'utf8');
/** The command on the line after `heading`. */
const commandAfter = (heading: string, text: string): string => new RegExp(`${heading}.*\n+ *(.+)`).exec(text)[1];
const succeeded = (text: string) => ({ code: 0, out: expect.stringContaining(text) });
const failed = (code: number, text: string) => ({ code, out: expect.stringContaining(text) });

let releaseWine: () => Promise<unknown>;
beforeAll(async () => {
  for (const path of filesUnder(project)) cpSync(join(project, path), join(root, clone, path));
  mkdirSync(join(root, work));
  releaseWine = await keepWineRunning();
});
afterEach(({ task }) => {
  if (task.result?.state === 'fail') console.error(describeUnfinished());
});
afterAll(async () => {
  await releaseWine();
  rmSync(root, { recursive: true, maxRetries: 20 });
});

it('a line ends when its command does, even if a process stays behind', async () => {
  const stay =
    "child_process.spawn(process.execPath, ['-e', 'setInterval(Date, 1000)'], { detached: true, stdio: 'ignore' })";
  const { out } = await run('.', `node -e "const child = ${stay}; child.unref(); console.log(child.pid)"`);
  expect(await run('.', `taskkill /f /pid ${Number(out)}`)).toMatchObject({ code: 0 });
});

describe('a cluster', () => {
  let up: ReturnType<typeof startInConsole>;
  let cluster: { folder: string; nodes: { name: string; pid: number }[] };
  const launcherPid = (): number => Number(/cluster-(\d+)-/.exec(cluster.folder)[1]);
  const status = async () => JSON.parse((await lockstep('status --json')).out);
  const isUp = async (name: string) => (await status()).nodes.find((node) => node.name === name).up;
  const firstPidOf = (name: string): number => cluster.nodes.find((node) => node.name === name).pid;
  const polling = { timeout: 120_000 };
  afterAll(async () => {
    if (cluster !== undefined && (await listRunning([launcherPid()])).length > 0)
      await run('.', `taskkill /f /pid ${launcherPid()}`);
  });

  it('npm start installs the packages, and starts with the settings of a file from PowerShell', async () => {
    write('lab.env', Buffer.from('\uFEFFHEARTBEAT_MS=1000\r\nCONSOLE_PORT=0\r\n', 'utf16le'));
    const options = `--json --nodes 3 --settings "..\\${work}\\lab.env" --set LOCKSTEP_PORT_BASE=0`;
    up = startInConsole(clone, `npm start -- ${options}`);
    let hasEnded = false;
    void up.result.then(() => (hasEnded = true));
    await expect.poll(() => hasEnded || /^\{.*\n/m.test(up.out()), { timeout: 600_000 }).toBe(true);
    expect(up.out(), up.out()).toMatch(/they are not installed yet[\s\S]*\n\{"ok":true/);
    expect(up.out()).not.toContain('EBADENGINE');
    expect(existsSync(join(root, clone, 'node_modules/vitest'))).toBe(false);
    cluster = JSON.parse(/^\{.*/m.exec(up.out())[0]);
    await expect.poll(async () => (await status()).leaders, polling).toEqual(['tapmi']);
  });

  it('elects another leader after kill, and takes the node back after restart', async () => {
    expect(await lockstep('kill tapmi')).toMatchObject({ code: 0 });
    await expect.poll(() => listRunning([firstPidOf('tapmi')]), polling).toEqual([]);
    await expect.poll(async () => (await status()).leaders, polling).toEqual(['mit']);
    expect(await lockstep('restart tapmi')).toMatchObject({ code: 0 });
    await expect.poll(async () => (await status()).leaders, polling).toEqual(['tapmi']);
  });

  it('runs for 45 seconds, with an election, while another program keeps opening its state files', async () => {
    write('scanner.cjs', readFileSync(join(project, 'test/helpers/windows/scanner.cjs')));
    const scanning = run(work, `node scanner.cjs "${cluster.folder}" 45`);
    const { term } = await status();
    expect(await lockstep('elect')).toMatchObject({ code: 0 });
    const { opened, changes } = JSON.parse((await scanning).out);
    expect(Math.min(opened, changes)).toBeGreaterThan(0);
    await expect.poll(async () => (await status()).nodes.filter((node) => !node.up), polling).toEqual([]);
    expect((await status()).term).not.toBe(term);
  });

  it('stops a node gracefully', async () => {
    expect(await lockstep('stop kmc')).toMatchObject({ code: 0 });
    await expect.poll(() => listRunning([firstPidOf('kmc')]), polling).toEqual([]);
    await expect.poll(() => isUp('kmc'), polling).toBe(false);
    expect((await run(work, `type "${cluster.folder}\\kmc.log"`)).out).toContain('"node.stopped"');
  });

  it('ends all its processes and removes its files after Ctrl-C', async () => {
    // The id of a node that ended minutes ago may belong to another process by now.
    const nodes = cluster.nodes.filter(({ name }) => name !== 'tapmi' && name !== 'kmc');
    const pids = [launcherPid(), ...nodes.map(({ pid }) => pid)];
    expect(await listRunning(pids)).toEqual(pids);
    up.pressControlC();
    await expect.poll(up.out, polling).toContain('stopping the cluster');
    const { out } = await up.result;
    expect(out).not.toMatch(/^ +at |could not be built/m);
    expect(await listRunning(pids), JSON.stringify(cluster)).toEqual([]);
    expect((await run(work, `if exist "${cluster.folder}" echo it exists`)).out).toBe('');
  });
});

it('runs an exercise on processes', async () => {
  const { code, out } = await lockstep('exercise bully --nodes 3 --on processes --json');
  expect({ code, out }).toEqual(succeeded('"winner":2'));
});

describe.each([
  ['python', 'bully.py', 'prototype/bully.py'],
  ['javascript', 'bully.mjs', 'solutions/bully.mjs'],
])('an assignment in %s', (language, file, solution) => {
  const folder = `my ${language}`;
  let check: string;

  it('new prints a command that checks the skeleton, and so do the commands after its failure', async () => {
    const created = await lockstep(`new bully "${folder}" --language ${language}`);
    check = commandAfter('Then check your program', created.out);
    const checked = await run(work, check);
    expect(checked).toEqual(failed(1, 'FAIL  start'));
    expect(await run(work, commandAfter('Replay it', checked.out))).toEqual(failed(1, 'FAIL  start'));
    expect(await run(work, commandAfter("Give one node's input", checked.out))).toEqual(succeeded('{"step":1,'));
    // --web would wait for a browser.
    const replay = commandAfter('See it in the web UI', checked.out).replace(/ --web.*/, '');
    expect((await run(work, replay)).out).toContain('election.');
  });

  it('the command in the task passes with a solution', async () => {
    write(`${folder}/${file}`, readProgram(solution).replace(/from '.*lockstep.mjs'/, "from './lockstep.mjs'"));
    if (language === 'python') write(`${folder}/lockstep.py`, readProgram('prototype/lockstep.py'));
    const command = commandAfter('```sh', read(`${folder}/TASK.md`)).replace(' -- ', ' --stage start --seeds 1 -- ');
    expect(await run(`${work}\\${folder}`, command)).toEqual(succeeded('ok    start'));
  });
});

it('gives each socket program its own clock, and stops it', async () => {
  write('clock.py', 'import os, time\nprint(time.time(), "pid", os.getpid())\ntime.sleep(600)\n');
  const { code, out } = await lockstep('sockets clock.py clock.py --offsets "0s,1h" --for 5s');
  expect([code, out]).toEqual([0, expect.stringMatching(/^clock #2 \| .*\[\+3[56]\d\d\.\d+ s from clock #1/m)]);
  expect(await listRunning(out.match(/(?<=pid )\d+/g).map(Number))).toEqual([]);
});

it('kills and restarts a socket program, and interrupts it at the end', async () => {
  const program = [
    'import os, subprocess, sys, time',
    'child = subprocess.Popen([sys.executable, "-I", "-c", "import time; time.sleep(600)"])',
    'try:',
    '    print("pid", os.getpid(), "pid", child.pid)',
    '    time.sleep(600)',
    'except KeyboardInterrupt:',
    '    print("cleaned up")',
  ];
  write('node.py', program.join('\n'));
  const { code, out } = await lockstep('sockets node.py --faults "3s kill 1, 4s restart 1" --for 15s');
  expect([code, out]).toEqual([0, expect.stringMatching(/pid.*killed it.*started it again.*pid.*cleaned up/s)]);
  expect(out.match(/cleaned up/g)).toHaveLength(1);
  expect(await listRunning(out.match(/(?<=pid )\d+/g).map(Number))).toEqual([]);
});

it('grades a class', async () => {
  for (const name of ['bully.py', 'lockstep.py']) write(`my class/amal/${name}`, read(`my python/${name}`));
  write('my class/bea/bully.py', 'syntax error');
  // One stage is enough, and Wine starts a process slowly.
  write('lab.yaml', 'lockstep-assignment: 1\nname: lab\nworkload: election\nstages: [built-in: bully/start]');
  const graded = await lockstep(
    'grade .\\lab.yaml "my class" --trust --seeds 1 --seed 1 --csv scores.csv -- python3 bully.py',
  );
  expect(graded).toMatchObject({ code: 0 });
  expect(read('scores.csv')).toMatch(/^amal,(\d+),\1,.*\r?\nbea,0,/m);
});

describe('a program', () => {
  const check = (command: string, options = '') =>
    lockstep(`check bully --stage start --seeds 1 ${options} -- ${command}`);

  it('may be a batch file, or start with npx', async () => {
    write('start.cmd', '@node "%~dp0my javascript\\bully.mjs"\r\n');
    expect(await check('.\\start')).toEqual(succeeded('ok    start'));
    // Hundreds of starts of npx would take too long.
    write('empty.jsonl', '');
    expect(await lockstep('check bully --input empty.jsonl "--" npx --version')).toEqual({
      code: 0,
      out: expect.stringMatching(/^\d+\.\d+/),
    });
  });

  it.each(['no-such-command', '"no-such-command a=1"'])('that is missing is reported: %s', async (command) => {
    expect(await check(command)).toEqual(failed(2, 'no-such-command'));
  });

  it('in an endless loop shows its line, and is ended with the processes that it has started', async () => {
    await lockstep('new bully stuck');
    const program = [
      'import subprocess, sys',
      'from lockstep import Node, run',
      'child = subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)"], stdin=subprocess.DEVNULL)',
      'with open("pids.txt", "a") as file: print(child.pid, file=file)',
      'class Bully(Node):',
      '    def on_init(self):',
      '        while True: pass',
      'run(Bully)',
    ];
    write('stuck/bully.py', program.join('\n'));
    expect(await check('python3 stuck\\bully.py')).toEqual(failed(1, 'bully.py", line 7, in on_init'));
    expect(await listRunning(read('pids.txt').match(/\d+/g).map(Number))).toEqual([]);
  });
});

it('npm test repairs an incomplete installation, and a sample of it passes', async () => {
  const modules = join(root, clone, 'node_modules');
  rmSync(join(modules, 'commander'), { recursive: true });
  // Node itself loads a golden test, and Vite loads the other. The workflow ci.yml runs all of them on Windows.
  const { code, out } = await run(clone, 'npm test -- test/project/lockfile.test.ts logical-time.golden');
  expect(out).toContain('node_modules/commander is missing');
  expect(existsSync(join(modules, 'commander'))).toBe(true);
  expect(out).not.toContain('Downloading node');
  expect(code, out.slice(-20_000)).toBe(0);
});
