/** The commands that Lockstep prints can be pasted into bash, cmd.exe and PowerShell, and start no other package. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findInvocation } from '../../../services/common/cli/invocation.ts';
import { packageFolder } from '../../../services/common/package.ts';
import { formatCommand, formatProgramArguments } from '../../../services/common/program/command.ts';
import { summaries } from '../../../services/lab/help/help.ts';
import { exerciseNames } from '../../../shared/teaching/exercises/index.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

/** A command ends at two spaces, after which the help may describe it. */
const commandsIn = (text: string): readonly string[] => text.match(/(?:\b[A-Z_]+=\S+ )?npx lockstep(?: \S+)*/g) ?? [];
const isPortable = (command: string): boolean =>
  !/^\w+=|[$`\\]/.test(command) && !/['<&|;,@*(){}#]/.test(command.replaceAll(/"[^"]*"/g, ''));

it('the examples of the help use no syntax of one shell', async () => {
  let text = (await lockstep('exercise')).out.replace(/.*choose /, '');
  for (const name of [...Object.keys(summaries), 'all']) text += (await lockstep('help', name)).out;
  const commands = commandsIn(text);
  expect(commands.length).toBeGreaterThan(100 + exerciseNames.length);
  expect(commands.filter((command) => !isPortable(command))).toEqual([]);
});

it.each([
  [['python3', 'my lab/bully.py'], '-- python3 "my lab/bully.py"'],
  [['node', "zoë's,@1.mjs"], `-- node "zoë's,@1.mjs"`],
  [['java', '-Dlog.level=1', '-cp', '.', 'Bully'], '"--" java "-Dlog.level=1" -cp . Bully'],
])('quotes %j in the same way for every shell', (command, line) => expect(formatProgramArguments(command)).toBe(line));

it("this system's shell reads every quoted word as it was", () => {
  const words = ['a b', "it's", '', '$HOME', 'a!', 'C:\\my lab\\', 'say "hi"', '*', 'a&b', 'a=1,2'];
  const script = ['-p', 'JSON.stringify(process.argv.slice(1))'];
  const { stdout } = spawnSync(formatCommand([process.execPath, ...script, ...words]), {
    shell: true,
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout)).toEqual(words);
});

describe('if PowerShell has removed the --', () => {
  it("the options after the program's name belong to the program", async () => {
    const input = join(temporaryFolder(), 'input');
    writeFileSync(input, 'text');
    const copy = `fs.writeFileSync(process.argv[1] + '.copy', fs.readFileSync(0))`;
    expect((await lockstep('check', 'bully', '--input', input, process.execPath, '-e', copy, input)).code).toBe(0);
    expect(readFileSync(`${input}.copy`, 'utf8')).toBe('text');
  });

  it('an unknown long option is an error with advice', async () => {
    expect(await lockstep('check', 'bully', 'dotnet', 'run', '--project', 'x')).toMatchObject({
      code: 2,
      err: expect.stringContaining('put "--" before its command'),
    });
  });
});

describe('npx lockstep', () => {
  it('is used in the checkout, also in a folder that does not exist yet', () => {
    expect(findInvocation(join(packageFolder, 'new', 'lab'))).toEqual(['npx', 'lockstep']);
  });

  it('is neither printed nor written in another folder', async () => {
    const folder = temporaryFolder();
    await lockstep('new', 'bully', folder);
    expect(readFileSync(join(folder, 'TASK.md'), 'utf8')).not.toContain('npx lockstep');
    mkdirSync(join(folder, 'node_modules'));
    process.chdir(folder);
    onTestFinished(() => process.chdir(packageFolder));
    for (const words of ['help', 'help up', 'exercise', 'check', 'run nothing', 'scenarios split-classic']) {
      const { out, err } = await lockstep(...words.split(' '));
      expect(out + err).toContain(formatCommand(findInvocation()));
      expect(out + err).not.toContain('npx lockstep');
    }
  });
});
