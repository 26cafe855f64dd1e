/**
 * The completion scripts in interactive shells. Python provides the pseudo-terminal, and the test presses Tab. A shell
 * that is missing is skipped.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { privateFolder } from '../../../services/launcher/run-file.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const isInstalled = (program: string): boolean => spawnSync(program, ['--version']).status === 0;

/** `otherNpx` is a completion that the user had for `npx` before. */
const shells = [
  {
    name: 'bash',
    flags: ['--norc', '--noprofile'],
    otherNpx: 'other() { COMPREPLY=(other-tool); }; complete -F other npx',
  },
  {
    name: 'zsh',
    flags: ['-f'],
    otherNpx: 'autoload -Uz compinit; compinit -u -D; other() { compadd other-tool }; compdef other npx',
  },
  { name: 'fish', flags: ['--no-config'], otherNpx: 'complete -c npx -f -a other-tool' },
];

const lines = [
  ['npx lockstep parti\t', 'lockstep|partition'],
  ['lockstep kill TA\t', 'kill|tapmi'],
  ['npx lockstep delay kmc:t\t', 'lockstep|delay|kmc:tapmi'],
  ['lockstep delay k\t/so\t', 'delay|kmc/sols'],
  ['lockstep up --mode=s\t', 'up|--mode=safe'],
  ['npx lockstep export --to=my\t', 'lockstep|export|--to=my file.yaml'],
  ['lockstep export sub\tin\t', 'export|subfolder/inner.jsonl'],
  ['npx lockstep kill my\t', 'lockstep|kill|my'],
  ['npx oth\t', 'other-tool'],
];

for (const { name, flags, otherNpx } of shells)
  it.skipIf(!isInstalled(name) || !isInstalled('python3'))(`Tab completes in ${name}`, async () => {
    const home = temporaryFolder();
    for (const folder of ['bin', 'subfolder']) mkdirSync(join(home, folder));
    for (const file of ['my file.yaml', 'subfolder/inner.jsonl']) writeFileSync(join(home, file), '');
    // These two programs print the arguments that the completed line gives them.
    for (const program of ['npx', 'lockstep'])
      writeFileSync(join(home, 'bin', program), '#!/bin/sh\nIFS="|"\necho "ran<$*>"\n', { mode: 0o755 });
    writeFileSync(join(home, 'script'), (await lockstep('completion', name)).out);
    const env = {
      PATH: `${join(home, 'bin')}:${process.env.PATH}`,
      HOME: home,
      TERM: 'vt100',
      NODE_COMPILE_CACHE: join(privateFolder(), 'compiled'),
      // With these variables and no token, Lockstep finds no cluster, whatever runs on this machine.
      LOCKSTEP_CONSOLE: 'http://127.0.0.1:1',
      CLUSTER: '1=a@a:4100',
    };
    const terminal = spawn('python3', ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', name, ...flags, '-i'], {
      cwd: home,
      env,
    });
    const closed = once(terminal, 'close');
    onTestFinished(async () => void (terminal.kill() && (await closed)));
    let screen = '';
    terminal.stdout.setEncoding('utf8').on('data', (text: string) => {
      screen += text;
    });
    async function type(keys: string): Promise<string | undefined> {
      screen = '';
      terminal.stdin.write(`${keys}\n`);
      await expect.poll(() => screen, { interval: 10 }).toMatch(/ran<.*>/);
      return /ran<(.*)>/.exec(screen)?.[1];
    }

    // Users read the script again when they reload their configuration.
    await type(`${otherNpx}; source ./script; source ./script; npx ready`);
    for (const [keys, expected] of lines) expect(await type(keys), keys).toBe(expected);
    terminal.stdin.write('exit\n');
    await closed;
  });
