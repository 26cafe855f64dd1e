import { expect, it } from 'vitest';
import { chooseCommands } from '../../../../services/grader/find-program/own-language.ts';

const texts = {
  py: 'from lockstep import Node, run\nrun(P)',
  mjs: "import { run } from './lockstep.mjs';\nrun(P);",
  java: 'public class Ring {\n  static class Line {}\n  public static void main(String[] a) { step(); }\n}',
  c: 'int main(void) { int step; }',
};
const hello = 'int main(void) { return 0; }';

/** A file is its path, or its path and its text. */
function choose(files, own = [], task = 'ring') {
  const sources = new Map(files.map((file) => (Array.isArray(file) ? file : [file, texts[file.split('.')[1]] ?? ''])));
  const contents = {
    files: [...sources.keys()],
    saved: { own, others: [], otherTexts: [] },
    sourceOf: (path) => sources.get(path),
    isSkeleton: (path) => sources.get(path) === 'skeleton',
  };
  const choice = chooseCommands(contents, { assignment: task, programs: [`${task}.py`, `${task}.mjs`, `${task}.mts`] });
  return (
    choice.problem ?? choice.commands.map(({ build, command }) => [build ?? [], command.join(' ')].flat().join('; '))
  );
}

const javac = 'javac -encoding UTF-8 -d .';
const gcc = (files) => `gcc -fpermissive -pthread -o program ${files} -lm; ./program`;

it.each([
  [['Ring (1).py', 'report.pdf'], 'python3 ring.py'],
  [['180905208.py', 'lockstep.mjs'], 'python3 ring.py'],
  [['lab/ring.mjs', 'lab/lockstep.py'], 'node ring.mjs'],
  [[['main.js', texts.mjs]], 'node ring.js'],
  [[['ring.txt', texts.mjs]], 'node ring.mjs'],
  [['ring.py.txt'], 'python3 ring.py'],
  [['lab6.java', ['Node.java', 'class Node {}']], `${javac} Ring.java; java Ring`],
  [[['A.java', `class Node {}\n${texts.java.replace('public class Ring', 'class B')}`]], `${javac} B.java; java B`],
  [
    [
      ['src/lab/Ring.java', `// package old;\npackage lab;\n${texts.java}`],
      ['src/lab/Node (1).java', 'class Node {}'],
    ],
    `${javac} Ring.java Node.java; java lab.Ring`,
  ],
  [['main.c', ['json.c', 'int parse;'], ['a;b.c', '']], gcc('ring.c json.c')],
  [
    [
      ['ring.c', `#include "json.c"\n${texts.c}`],
      ['json.c', 'int parse;'],
    ],
    gcc('ring.c'),
  ],
  [[['ring.py', 'skeleton'], 'Ring.java'], `${javac} Ring.java; java Ring`],
  [
    [
      ['ring.py', 'skeleton'],
      ['lab1/hello.c', hello],
    ],
    'python3 ring.py',
  ],
  [['q2.py', ['lab1/hello.c', hello], 'bully.mjs'], 'python3 ring.py'],
  [['ring.c', 'test.py'], gcc('ring.c')],
])('%j runs with %s', (files, commands) => expect(choose(files)).toEqual([commands]));

it.each([
  [['ring.py', 'Ring.java'], 'several files could be the program: ring.py, Ring.java'],
  [['a.py', 'b.mjs'], 'several files could be the program: a.py, b.mjs'],
  [['A.java', ['B.java', texts.java.replace('Ring', 'B')]], 'several files could be the program: A.java, B.java'],
  [['ring.cpp', 'report.pdf'], 'there is no program for this task'],
  [[['ring.txt', texts.java]], 'there is no program for this task'],
  [['Cristian.java'], 'there is no program for this task'],
])('%j gets no commands', (files, problem) => expect(choose(files)).toContain(problem));

it('runs each language of saved work', () =>
  expect(choose(['lab.py', 'ring.mjs', 'other.c'], ['lab.py', 'ring.mjs'])).toEqual([
    'python3 ring.py',
    'node ring.mjs',
  ]));

it('takes a program that is named after an algorithm, if the task is not', () =>
  expect(choose(['Ring.java', ['Node.java', 'class Node {}']], [], 'lab6')).toEqual([`${javac} Ring.java; java Ring`]));
