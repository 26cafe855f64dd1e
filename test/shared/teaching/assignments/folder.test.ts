/** Reading an assignment folder: its mistakes, the students' copy, and the scenarios that its stages draw. */

import { describe, expect, it } from 'vitest';
import { stream } from '../../../../shared/core/random.ts';
import { readScenarioSource } from '../../../../shared/scenarios/file/source.ts';
import { writeScenario } from '../../../../shared/scenarios/file/writer.ts';
import { formatTimelineLine } from '../../../../shared/scenarios/text.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { studentsCopyOf } from '../../../../shared/teaching/assignments/folder/writer.ts';
import { evaluateFormula } from '../../../../shared/teaching/assignments/formula.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { drawFromTemplate } from '../../../../shared/teaching/assignments/stages/template.ts';
import { bully, launcher, send, timer } from '../../../helpers/unit/fake.ts';

const head = (workload = 'election') => `lockstep-assignment: 1\nname: lab\nworkload: ${workload}\n`;
/** The stage begins in line 5, and has one field on each line. */
const withStage = (...fields) => `${head()}stages:\n  - ${fields.join('\n    ')}\n`;
const own = (...fields) => withStage('name: own', ...fields);
const folderOf = (main, others = {}) => new Map(Object.entries({ 'assignment.yaml': main, ...others }));
const read = (main, others) => readAssignmentFolder(folderOf(main, others));
const start = 'stages: [built-in: election/start]';

describe('a mistake gets its file, its line and what is allowed', () => {
  it.each([
    ['lockstep: 2', 1, 'expected "lockstep-assignment: 4"'],
    ['lockstep-assignment: 5\nfuture: 1', 1, 'format version 5, but this Lockstep reads versions 1 to 4'],
    [`${head()}check: election.terms\n${start}`, 4, 'this key needs "lockstep-assignment: 4"'],
    [`${head().replace('1', '4')}check: mutex.order\n${start}`, 4, 'expected an invariant of election'],
    [`${head().replace('1', '4')}stages: [built-in: bully/start]`, 4, 'write "winner: highest"'],
    [`${head()}command: rm\n${start}`, 4, 'found the key "command", expected lockstep-assignment, name,'],
    [`${head()}stages: []`, 4, 'found 0 stages, expected 1 to 30'],
    [`${head()}stages: [${'built-in: election/start, '.repeat(31)}]`, 4, 'found 31 stages'],
    [`${head()}stages: &a [*a]`, 4, 'inside its own anchor'],
    [`${head('mutex')}winner: lowest\nstages: [built-in: mutex/alone]`, 4, 'expected one only for election'],
    [`${head()}task: gone.md\n${start}`, 4, 'cannot read gone.md: there is no such file'],
    ...['../task.md', '/etc/task.md', 'a/../../task.md', 'C:\\task.md', '.git/task.md'].map((path) => [
      `${head()}task: ${path}\n${start}`,
      4,
      'file inside this folder',
    ]),
    [`${head()}skeletons: [lockstep.py]\n${start}`, 4, 'the name of the library'],
    [`${head()}skeletons: [run.sh]\n${start}`, 4, '.py, .mjs or .mts'],
    [`${withStage('built-in: election/start')}  - built-in: bully/start`, 6, 'found a second stage start'],
    [withStage('built-in: election/start', 'name: score'), 6, 'which the reports use'],
    [withStage('built-in: election/start', 'hidden: true'), 4, 'only hidden stages'],
    [withStage('built-in: election/strat'), 5, 'did you mean election/start?'],
    [withStage('built-in: mutex/alone'), 5, 'for the workload mutex, expected one for election'],
    [withStage('built-in: election/start', 'vary: { nodes: 3..4 }'), 6, 'draws its own runs'],
    ...['-1', '1.234', 'many', '1001'].map((points) => [own(`points: ${points}`), 6, 'a number from 0 to 1000']),
    [own('seeds: 0'), 6, 'from 1 to 1000'],
    [own(), 5, 'neither built-in nor scenario'],
    [withStage('scenario: {}'), 5, 'without a name'],
    [own('scenario: gone.yaml'), 6, 'cannot read gone.yaml'],
    [own('scenario: {}', 'check: [mutex.exclusion]'), 7, 'an invariant of election: election.agreement,'],
    [own('scenario: {}', 'check: [election.lowest]'), 7, 'write "winner: lowest"'],
    ...['2m', 'n +', '(n', 'n 2', 'process.exit()'].map((limit) => [own(`messages: ${limit}`), 6, 'such as 2(n - 1)']),
    [own('scenario: {}', 'messages: n - 6'), 7, 'is -1 for n = 5'],
    [own('scenario: {}', 'messages: 1/(n - 5)'), 7, 'has no value for n = 5'],
    [own('scenario: {}', 'messages: { limit: n, per: request }'), 7, 'run, election or second'],
    [own('scenario: {}', 'messages: { limit: n, after: 1min }'), 6, 'count only after 1 min'],
    [own('vary: { nodes: 5..3 }'), 6, 'an empty range'],
    [own('vary: { nodes: 3..13 }'), 6, 'from 2 to 12'],
    [own('vary: { at: 2s..1s }'), 6, 'an empty range'],
    [own('vary: { at: 1..2s }'), 6, 'a range such as'],
    [own('vary: { at: [] }'), 6, '1 to 20 values'],
    [own('scenario: { timeline: [1s kill $id] }', 'vary: { id: [1, 2, 3, 4, 5, 1, 2, 9, 3, 4, 5] }'), 6, 'no node 9'],
    [own('scenario: { election: { algorithm: { toString: 1 } } }'), 6, 'expected program'],
    [own('scenario: { timeline: [1s nemesis] }'), 6, 'needs --kinds with some of crash,'],
    [own('scenario: {}', 'vary: { node: 3..5 }'), 7, 'does not use $node'],
    [own('scenario:', '  timeline:', '    - $at kill n1'), 8, 'found "$at", expected $n or $rest'],
    [own('scenario:', '  timeline:', '    - 1s kill n4', 'vary: { nodes: 3..5 }'), 8, 'n1, n2, n3 (in a run with 3'],
    [own('scenario:', '  timeline:', '    - 1s wipe n1'), 8, 'a stage allows only'],
    [own('scenario:', '  timeline:', '    - 1s partition n1/$rest'), 7, 'a fault lasts to the end'],
    [own('scenario:', '  span: 5s'), 7, 'is checked from 10 s after the start'],
    [own('scenario:', '  span: 1h'), 7, 'at most 600s'],
    [own('scenario:', '  nodes: 13'), 7, 'expected 2 to 12 nodes'],
    [own('scenario:', '  election: bully'), 7, 'expected program'],
    [own('scenario:', '  election: { detector: { every: 1us } }'), 7, 'heartbeats'],
    [own('scenario:', '  expect: { leader: n5 }'), 7, 'list invariants under check'],
  ])('in case %#', (text, line, allowed) => {
    const { error } = read(text);
    expect(error).toMatch(new RegExp(`^assignment.yaml, line ${line}: `));
    expect(error).toContain(allowed);
  });

  it('names a scenario file', () => {
    const { error } = read(own('scenario: more/split.yaml'), { 'more/split.yaml': 'nodes: 3\nspam: 3s' });
    expect(error).toMatch(/^more\/split.yaml, line 2: .*did you mean span\?/);
  });

  it('refuses a file or a folder that is too large', () => {
    expect(read(' '.repeat(262_145)).error).toContain('up to 262144 characters');
    const names = ['a.py', 'a.mjs', 'a.mts', 'a.md'];
    const files = Object.fromEntries(names.map((name) => [name, ' '.repeat(262_144)]));
    const { error } = read(`${head()}task: a.md\nskeletons: [a.py, a.mjs, a.mts]\n${start}`, files);
    expect(error).toMatch(/line 5: .*up to 1048576 characters together/);
  });
});

it("leaves every trace of a hidden stage out of the students' copy", () => {
  const main = `${head()}# The secret stage crashes two nodes.
stages:
  - { name: secret, hidden: true, scenario: secret.yaml, check: &secret [election.agreement] }
  - { name: open, points: 2.5, scenario: open.yaml, check: *secret }`;
  const files = folderOf(main, { 'secret.yaml': 'nodes: 4', 'open.yaml': 'nodes: 3', 'solution.py': 'secret' });
  const copy = studentsCopyOf(files);
  expect([...copy.keys()]).toEqual(['assignment.yaml', 'open.yaml']);
  expect([...copy.values()].join()).not.toContain('secret');
  expect(readAssignmentFolder(copy).assignment.stages).toEqual(readAssignmentFolder(files).assignment.stages.slice(1));
});

it("writes the students' copy of a file that would be too large without its aliases", () => {
  const timeline = Array(6).fill(`12s kill n1${' '.repeat(2_000)}--for 1s`);
  const stages = Array.from({ length: 29 }, (_, i) => `  - { name: s${i}, scenario: *secret }\n`).join('');
  const main = `${head()}stages:\n  - { name: first, scenario: &secret { timeline: ${JSON.stringify(timeline)} } }\n${stages}`;
  const copy = studentsCopyOf(folderOf(main));
  expect(copy.get('assignment.yaml')).not.toContain('secret');
  expect(readAssignmentFolder(copy).assignment.stages).toHaveLength(30);
});

describe('what is probably not meant', () => {
  it('hides a stage whose key hidden has no value', () => {
    const main = `${withStage('built-in: election/start')}  - built-in: election/leader-dies\n    hidden:\n`;
    expect(read(main).warnings).toEqual([expect.stringMatching(/line 7: .*the stage is hidden/)]);
    expect(studentsCopyOf(folderOf(main)).get('assignment.yaml')).not.toContain('leader-dies');
  });

  it.each([
    ['task: Lab 6.txt', 'only the words "Lab 6.txt"'],
    ['task: Lab 6.pdf', 'only the words "Lab 6.pdf"'],
    ['task: Write lab #6 in Python.', '"#6 in Python." is a comment'],
    ['task: See ![the ring](ring.png).', 'do not get the picture "ring.png"'],
  ])('warns of %s', (line, warning) =>
    expect(read(`${head()}${line}\n${start}`).warnings).toEqual([expect.stringContaining(warning)]),
  );

  it.each([
    ['./task.md #1', 'Text'],
    ['选出编号最大的节点。', '选出编号最大的节点。'],
    ['See ![it](https://example.org/a.png). # a note', 'See ![it](https://example.org/a.png).'],
  ])('does not warn of the task %s', (typed, task) =>
    expect(read(`${head()}task: ${typed}\n${start}`, { 'task.md': 'Text' })).toMatchObject({
      assignment: { task },
      warnings: [],
    }),
  );

  it('refuses a task that is not text', () =>
    expect(read(`${head()}task: a.md\n${start}`, { 'a.md': 'PK\x03\x04\0' }).error).toContain('not a text file'));
});

it.each([
  ['2(n − 1)', 14],
  ['n(n + 1)/2 + n', 44],
  ['2n^2 - n²', 64],
  ['4n ceil(log2(n))', 96],
  ['floor(sqrt(n)) * 1.5', 3],
  ['10 - n - 1', 1],
])('evaluates %s for n = 8', (formula, value) => expect(evaluateFormula(formula, 8)).toBe(value));

describe('a seed', () => {
  function draw(text, seed) {
    const { source, workload } = read(text).assignment.stages[0].rules;
    return drawFromTemplate(source, workload, { random: stream(seed), cycle: (cases) => cases[seed % cases.length] });
  }

  it('draws each value from its range, and different nodes', () => {
    const text = own(
      'scenario: { timeline: ["$at partition $a,$b/$rest --for 1s", "$at+2s kill $n"] }',
      'vary: { nodes: 3..5, delay: 5ms..7ms, at: 11s..12s, a: node, b: node }',
    );
    const setups = [0, 1, 2].map((seed) => draw(text, seed));
    expect(setups.map(({ nodes }) => nodes.length)).toEqual([3, 4, 5]);
    expect(new Set(setups.map(({ timeline }) => timeline[0].at)).size).toBe(3);
    for (const { nodes, links, timeline, span } of setups) {
      const [{ at, sides }, kill] = timeline;
      expect(at >= 11e6 && at <= 12e6).toBe(true);
      expect(sides.flat().toSorted()).toEqual(nodes.map(({ name }) => name));
      expect(kill).toEqual({ at: at + 2e6, verb: 'kill', node: `n${nodes.length}` });
      expect(links.map(({ delay }) => delay.value >= 5_000 && delay.value <= 7_000)).toEqual(nodes.map(() => true));
      expect(span).toBe(at + 15e6);
    }
  });

  it('takes an ordinary scenario file, and gives each fault its own duration', () => {
    const lines = [
      '1s kill kmc',
      '2s partition kmc/mit,tapmi',
      '3s restart kmc',
      '4s heal',
      '5s pause mit',
      '6s resume mit',
    ];
    const text = own(
      `scenario: { lockstep: 2, name: old, nodes: 3, election: program, timeline: ${JSON.stringify(lines)} }`,
    );
    expect(draw(text, 1).timeline.map(formatTimelineLine)).toEqual([
      '1s kill n1 2s',
      '2s partition n1/n2,n3 2s',
      '5s pause n2 1s',
    ]);
  });
});

describe('a stage', () => {
  function failureOf(text, create) {
    const { assignment, error } = read(text);
    expect(error).toBeUndefined();
    return runTrial({ ...trialsOf(assignment, assignment.stages[0])[0], repeat: false }, launcher(create)).failure;
  }
  const follow = (id, term) => ({ type: 'leader', id, term });
  const atInit = (act) => (id) => (line) => (line.type === 'init' ? act(id) : []);

  it('crashes the node that leads, and shrinks the failure to a file that can be read', () => {
    const stubborn = atInit(() => [follow(2)]);
    const text = own(
      'scenario: { nodes: 4, timeline: ["1s lose n1:n4 $lost --for 1s", "3s kill $old"] }',
      'vary: { old: leader, lost: 10%..50% }',
      'check: election.agreement',
    );
    const { message, scenario } = shrinkFailure(failureOf(text, stubborn), launcher(stubborn));
    expect(message).toContain('still follows n2, which is down');
    expect([scenario.nodes.length, scenario.timeline.map(formatTimelineLine)]).toEqual([3, ['3s kill n2']]);
    expect(readScenarioSource(new TextEncoder().encode(writeScenario(scenario)), 'file').error).toBeUndefined();
  });

  it('checks no agreement while a node is paused', () => {
    expect(
      failureOf(
        own('scenario: { nodes: 2, timeline: ["0.1s pause n2 --for 11s"] }', 'check: election.agreement'),
        bully,
      ),
    ).toBeUndefined();
  });

  /** n1 sends one message to n2 at 0.4 s, 0.8 s and so on after its start: five in a run of 2.5 s. */
  const ticking = (id) => (line) =>
    id !== 1
      ? []
      : line.type === 'init'
        ? [timer('t', 0.4)]
        : line.type === 'timer'
          ? [send(2, 'tick'), timer('t', 0.4)]
          : [];
  it.each([
    ['limit: LIMIT', 5],
    ['limit: LIMIT, after: 1.2s', 3],
    ['limit: LIMIT, per: second', 3],
    ['limit: LIMIT, per: election', 4],
  ])('allows exactly the messages of { %s }', (fields, count) => {
    const textFor = (limit) =>
      own(
        'scenario: { nodes: 2, span: 2.5s, timeline: [0.9s elect n2] }',
        'check: election.terms',
        `messages: { ${fields.replace('LIMIT', limit)} }`,
      );
    expect(failureOf(textFor(`n + ${count} - 2`), ticking)).toBeUndefined();
    expect(failureOf(textFor(count - 1), ticking).invariant).toBe('program.cost');
  });

  it('counts the messages for each request, except in the secret text', () => {
    const stage =
      '{ name: own, scenario: { nodes: 2, timeline: [1s enter n1] }, messages: { limit: 1, per: request } }';
    const asksTwice = () => (line) => (line.type === 'want' ? [send(2, 'ask'), send(2, 'ask')] : []);
    const { message, secret } = failureOf(`${head('mutex')}stages: [${stage}]`, asksTwice);
    expect(message).toBe('The nodes sent more than 1 message for each request. They had sent 2 for 1 request.');
    expect(secret.message).toBe('The nodes sent more than 1 message for each request.');
  });

  it.each([
    ['election.terms', () => [follow(1)], 'named no term'],
    ['election.terms', (id) => [follow((id % 3) + 1, 7)], 'the leader of term 7'],
    ['election.terms', () => [follow(1, 7), follow(2, 6)], 'from term 7 to term 6'],
    ['election.majority', (id) => [follow(id, id)], 'at most 1 of the 3 nodes'],
    ['election.majority', () => [], 'n2, n3 are a majority'],
    ['program.protocol', () => [follow(1, 7.5)], 'gave 7.5 as a term'],
  ])('reports %s (%#), and keeps the terms out of the secret text', (invariant, act, text) => {
    const stage = own(
      'scenario: { nodes: 3, span: 12s, timeline: [1s partition n1/$rest] }',
      'check: [election.terms, election.majority]',
    );
    const failure = failureOf(stage, atInit(act));
    expect(failure).toMatchObject({ invariant, message: expect.stringContaining(text) });
    expect(failure.secret.message).not.toContain('7');
  });
});

describe('a file with a stray byte', () => {
  const ansi = (text) => Buffer.from(text, 'latin1');

  it('is read if the byte is in a comment of YAML', () => expect(read(ansi(`${head()}${start} # é`)).ok).toBe(true));

  it.each([
    ['assignment.yaml, line 4', ansi(`${head()}description: é\n${start}`), {}],
    ['a.md', `${head()}task: a.md\n${start}`, { 'a.md': ansi('é') }],
    ['a.py', `${head()}skeletons: [a.py]\n${start}`, { 'a.py': ansi('# é') }],
    ['s.yaml, line 1', own('scenario: s.yaml'), { 's.yaml': ansi('title: é') }],
  ])('is refused if its text is used: %s', (place, main, others) =>
    expect(read(main, others).error).toMatch(new RegExp(`${place}: .*save it .*UTF-8`)),
  );
});
