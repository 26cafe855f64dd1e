/** No option of any command replaces a user's file, and every command replaces its own earlier output. */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadProgram } from '../../../helpers/interface/source.ts';
import { releasedPath } from '../../../helpers/released-files.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

const read = (path) => readFileSync(path, 'utf8');

/** Answers every input, and does nothing else. So it fails its stage. */
const idleProgram = `require('node:readline').createInterface({ input: process.stdin }).on('line', (line) =>
  console.log(JSON.stringify({ step: JSON.parse(line).step, do: [] })));`;
const student = 'Amal Gil_101_assignsubmission_file';
const idlePath = `class/${student}/idle.cjs`;
const assignment = `lockstep-assignment: 2
name: tiny
workload: election
stages: [{ name: start, seeds: 1, scenario: {}, vary: { nodes: 2 } }]
`;

/** Returns a function that gives the path of a name in the folder. */
function createFolder(files = {}) {
  const folder = temporaryFolder();
  const at = (name) => join(folder, name);
  const all = { 'tiny/assignment.yaml': assignment, [idlePath]: idleProgram, ...files };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  }
  return at;
}

const history = releasedPath('86be207/history-lab-sheet-average.jsonl');
const gradebook = 'Identifier,Full name,Grade,Maximum grade\nParticipant 101,Amal Gil,,100\n';
const idle = (at) => ['--', process.execPath, at(idlePath)];
/** With a report, a secret seed and a time limit, `check` spends no time on shrinking. */
const quick = ['--jobs', '1', '--seed', '1', '--time-limit', '1h'];
const check = (at, ...options) => ['check', at('tiny'), ...quick, '--failures', at('failures'), ...options];
const grade = (at, ...options) => [
  ...['grade', at('tiny'), at('class'), '--trust', '--jobs', '1', ...options],
  ...['--', process.execPath, 'idle.cjs'],
];
const search = (path) => ['search', 'maekawa', '--no-yields', '--scenario', path];
const exportAs = (format) => (at) => ['export', history, `--${format}`, '--to', at('out')];

/** Each option with command lines that write to `out`. */
const fileOptions = {
  'run --history': [(at) => ['run', 'lab-sheet-average', '--history', at('out')]],
  'search --scenario': [(at) => search(at('out'))],
  'export --to': ['report', 'offsets', 'jsonl', 'csv', 'shiviz', 'tsviz', 'mermaid', 'svg'].map(exportAs),
  'compose --to': [[], ['--env'], ['--for', 'swarm']].map((more) => (at) => ['compose', ...more, '--to', at('out')]),
  'exercise --report': [
    (at) => ['exercise', 'drift', '--report', at('out')],
    (at) => ['exercise', 'bully', '--report', at('out')],
  ],
  'check --junit': [(at) => [...check(at, '--junit', at('out')), ...idle(at)]],
  'check --gradescope': [(at) => [...check(at, '--gradescope', at('out')), ...idle(at)]],
  'grade --csv': [(at) => grade(at, '--csv', at('out'))],
};

/** Each option or argument that leads to files with names of Lockstep's choice. */
const derivedFiles = {
  'check --failures': [
    ['scenario.yaml', 'history.jsonl', 'diagram.svg', 'input-n1.jsonl', 'input-n9.jsonl'].map(
      (name) => `failures/tiny-start/${name}`,
    ),
    (at) => [...check(at, '--junit', at('out')), ...idle(at)],
    1,
  ],
  'new folder': [['new/bully.py', 'new/lockstep.py', 'new/TASK.md'], (at) => ['new', 'bully', at('new')], 0],
  'grade --reports': [[`feedback/${student}.txt`], (at) => grade(at, '--reports', at('feedback')), 2],
  'grade --gradebook': [
    ['grades-filled.csv', 'grades-feedback.zip'],
    (at) => grade(at, '--gradebook', at('grades.csv')),
    0,
    '-old.',
  ],
};

const inputs = ['check --input', 'exercise --source', 'grade folder', 'sockets file', 'up --settings'];

function listPathOptions(command, prefix = '') {
  const terms = [
    ...command.options.map(({ flags, long }) => [flags, long]),
    ...command.registeredArguments.map((argument) => [`<${argument.name()}>`, argument.name()]),
  ];
  return [
    ...terms.filter(([flags]) => /[<[](?:file|folder|path|dir)/.test(flags)).map(([, name]) => prefix + name),
    ...command.commands.flatMap((each) => listPathOptions(each, `${prefix}${each.name()} `)),
  ];
}

it('every option with a file or a folder is listed here, as an output or an input', async () => {
  const program = await loadProgram();
  expect(listPathOptions(program).toSorted()).toEqual(
    [...Object.keys({ ...fileOptions, ...derivedFiles }), ...inputs].toSorted(),
  );
});

describe.each(Object.entries(fileOptions))('%s', (_, commandLines) => {
  it.each(commandLines)('refuses a foreign file before it starts (%#)', async (commandLine) => {
    const at = createFolder({ out: 'my work\n' });
    expect(await lockstep(...commandLine(at))).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(`${at('out')} exists`),
    });
    expect(read(at('out'))).toBe('my work\n');
  });

  it.each(commandLines)('replaces an empty file, and then its own output (%#)', async (commandLine) => {
    const at = createFolder({ out: '' });
    const { code } = await lockstep(...commandLine(at));
    expect(read(at('out'))).not.toBe('');
    expect([code === 2, await lockstep(...commandLine(at))]).toMatchObject([false, { code }]);
    expect(existsSync(at('out-old'))).toBe(false);
  });

  it.each(commandLines)('keeps an edited file, and names it (%#)', async (commandLine) => {
    const at = createFolder();
    await lockstep(...commandLine(at));
    const edited = `${read(at('out'))}# mine\n`;
    writeFileSync(at('out'), edited);
    const { code, out, err } = await lockstep(...commandLine(at));
    const kept = at(code === 2 ? 'out' : 'out-old');
    expect([read(kept), out + err]).toEqual([edited, expect.stringContaining(kept)]);
  });
});

it.each(Object.entries(derivedFiles))('%s keeps foreign files', async (_, [names, commandLine, code, suffix = '.']) => {
  const at = createFolder({ 'grades.csv': gradebook, ...Object.fromEntries(names.map((name) => [name, 'my work\n'])) });
  const kept = names.map((name) => at(name.replace('.', suffix)));
  expect(await lockstep(...commandLine(at))).toMatchObject({
    code,
    err: code === 2 || suffix !== '.' ? expect.stringContaining(code === 2 ? `${kept[0]} exists` : kept[0]) : '',
  });
  expect(kept.map((path) => read(path))).toEqual(names.map(() => 'my work\n'));
});

it('the report of an exercise with a program of your own does not replace a foreign file', async () => {
  const at = createFolder({ out: 'my work\n' });
  const { code, err } = await lockstep('exercise', 'bully', '--report', at('out'), ...idle(at));
  expect([code, err, read(at('out'))]).toEqual([2, expect.stringContaining('exists'), 'my work\n']);
});

it('an export does not replace the output of another format', async () => {
  const at = createFolder({ out: read(history) });
  expect([(await lockstep(...exportAs('csv')(at))).code, read(at('out'))]).toEqual([2, read(history)]);
});

describe.each([
  ['a counterexample', search],
  ['a Compose file', (path) => ['compose', '--to', path]],
])('%s', (kind, commandLine) => {
  const withoutChecksum = (text) => text.replace(/#.*\n$/, '');
  const edit = (text) => text.replace('\nname: ', '\nname:  ');
  it.each([
    ['stays after an edit', edit, true],
    ['stays after an addition', (text) => `${text}# mine\n`, true],
    ['stays after an edit, also without its checksum', (text) => withoutChecksum(text).replace(/\d/, '7'), true],
    [
      'without its checksum is replaced only if it is an unchanged Compose file',
      withoutChecksum,
      kind !== 'a Compose file',
    ],
    ['is replaced if Git has changed its line endings', (text) => text.replaceAll('\n', '\r\n'), false],
  ])('%s', async (_, change, stays) => {
    const path = createFolder()('out');
    await lockstep(...commandLine(path));
    const written = read(path);
    writeFileSync(path, change(written));
    const { code } = await lockstep(...commandLine(path));
    expect([code === 2, read(path)]).toEqual([stays, stays ? change(written) : written]);
  });
});

describe('check', () => {
  it('keeps an edited scenario, and replaces the one that it writes beside it', async () => {
    const at = createFolder();
    const scenario = at('failures/tiny-start/scenario.yaml');
    const run = () => lockstep(...check(at, '--junit', at('out')), ...idle(at));
    await run();
    const names = readdirSync(dirname(scenario));
    const edited = read(scenario).replace('seed: 1', 'seed: 2');
    writeFileSync(scenario, edited);
    await run();
    expect((await run()).out).toContain('scenario-2.yaml');
    expect(read(scenario)).toBe(edited);
    expect(read(at('failures/tiny-start/scenario-2.yaml'))).toMatch(/run .*scenario-2\.yaml.*\nseed: 1\n/s);
    expect(readdirSync(dirname(scenario)).toSorted()).toEqual([...names, 'scenario-2.yaml'].toSorted());
  });

  it('keeps the edited files of a failure, and names them in one sentence', async () => {
    const at = createFolder();
    const inFailure = (name) => at(`failures/tiny-start/${name}`);
    const run = () => lockstep(...check(at, '--junit', at('out')), ...idle(at));
    await run();
    const edited = `${read(inFailure('input-n1.jsonl'))}\n`;
    for (const node of ['n1', 'n9']) writeFileSync(inFailure(`input-${node}.jsonl`), edited);
    expect((await run()).err).toMatch(/^2 .*input-n1-old\.jsonl.*input-n9-old\.jsonl\.\n$/);
    expect((await run()).err).toBe('');
    expect(['n1', 'n9'].map((node) => read(inFailure(`input-${node}-old.jsonl`)))).toEqual([edited, edited]);
    expect(existsSync(inFailure('input-n9.jsonl'))).toBe(false);
  });

  it.each(['tiny/assignment.yaml', idlePath, 'empty.cjs'])('does not replace its input %s', async (name) => {
    const at = createFolder({ 'empty.cjs': '' });
    expect(await lockstep(...check(at, '--junit', at(name)), ...idle(at), at('empty.cjs'))).toMatchObject({
      code: 2,
      err: expect.stringContaining('is also the input'),
    });
  });

  it('does not write two reports to one file', async () => {
    const at = createFolder();
    const { code } = await lockstep(...check(at, '--junit', at('out'), '--gradescope', at('out')), ...idle(at));
    expect([code, existsSync(at('out'))]).toEqual([2, false]);
  });

  it('keeps an earlier report if the command cannot be started, but not if the build fails', async () => {
    const earlier = read(releasedPath('6ff4177/check/junit.xml'));
    const at = createFolder({ out: earlier });
    const run = (build) => lockstep(...check(at, '--junit', at('out'), '--build', build), '--', at('missing'));
    expect([(await run('exit 0')).code, read(at('out'))]).toEqual([2, earlier]);
    expect([(await run('exit 1')).code, read(at('out'))]).toEqual([1, expect.stringContaining('name="tiny"')]);
  });
});
