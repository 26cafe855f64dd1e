/** Random submissions for a task `ring` whose two stages check the agreement of two nodes and of three. */
import { pick, stream } from '../../shared/core/random.ts';
import { zip } from './zip.ts';

export const twoStages = `lockstep-assignment: 1
name: lab
workload: election
stages:
  - { name: two, points: 3, seeds: 1, scenario: { nodes: 2 }, check: [election.agreement] }
  - { name: three, points: 3, seeds: 1, hidden: true, scenario: { nodes: 3 }, check: [election.agreement] }
`;

/** A program that passes this many stages. The tag makes its text unique. */
export function programOf(points, name, tag) {
  if (/\.mjs$/.test(name)) {
    const leader = ['this.id', 'this.id === 3 ? 3 : 2', 'Math.max(...this.nodes)'][points];
    return `// ${points} points, ${tag}\nimport { Node, run } from './lockstep.mjs';\nrun(class extends Node { onInit() { this.follow(${leader}); } });\n`;
  }
  const leader = ['self.id', 'max(self.id, 2)', 'max(self.nodes)'][points];
  return `# ${points} points, ${tag}\nfrom lockstep import Node, run\nclass P(Node):\n    def on_init(self): self.follow(${leader})\nrun(P)\n`;
}

const looseNames = [
  'ring.py',
  'ring.py',
  'Ring.py',
  'RING.PY',
  'ring (1).py',
  'Ring (2).py',
  'ring.py.txt',
  'ring.txt',
  'ring_v2.py',
  'main.py',
  'election.py',
  'ring.mjs',
  'Ring (1).mjs',
  'solution.mjs',
];

/** Programs for other tasks, which pass a stage of this one by chance. */
const drawOtherTasks = (random, tag) =>
  ['bully.py', 'cristian.py', 'berkeley.mjs']
    .filter(() => random() < 0.3)
    .map((name) => [name, programOf(1, name, `${tag} ${name}`)]);

/** What students leave beside a program that earns `points`. None of it is a better program. */
export function drawSideFiles(seed, points) {
  const random = stream(seed, 'side-files');
  const programs = ['task2.py', 'q1.py', 'lab2/main.py', 'exp3.mjs', 'ring_old.py', 'ring_try.mjs', 'old/ring.py'];
  const files = [
    ...programs.map((name) => [name, programOf(pick(random, [0, points]), name, name)]),
    ['christians.py', programOf(1, 'christians.py', 'another task')],
    ['ring_broken.py', 'from lockstep import'],
    ['lab1/hello.c', 'int main() { return 0; }'],
    ['Client.java', 'class Client { public static void main(String[] words) {} }'],
    ['demo.py', 'print(int(input()))'],
    ['screenshots.rar', 'Rar!'],
    ['ring_report.pdf', '%PDF'],
    ['run.ipynb', '["from lockstep import run", "run(P)"]'],
  ];
  return Object.fromEntries(files.filter(() => random() < 0.2));
}

function drawLoose(random, points, tag) {
  const name = pick(random, looseNames);
  const others = random() < 0.3 ? drawOtherTasks(random, tag) : [];
  return { name, files: Object.fromEntries([[name, programOf(points, name, tag)], ...others]) };
}

function drawSavedWork(random, points, tag, hasDraft) {
  const version = pick(random, [1, 2, 3]);
  const [name, draft] = random() < 0.75 ? ['ring.py', 'ring.mjs'] : ['ring.mjs', 'ring.py'];
  const entries = [[name, programOf(points, name, tag)], ...drawOtherTasks(random, tag)];
  if (hasDraft) entries.push([draft, programOf(0, draft, tag)]);
  const files = {};
  const programs = entries.map(([file, text]) => {
    const [assignment, extension] = file.split('.');
    const key = `${assignment}.${extension === 'py' ? 'python' : 'javascript'}`;
    if (version === 2 && random() < 0.3) return { key, text, otherTexts: ['old'] };
    files[file] = text;
    return { key, otherTexts: [], ...(version === 3 && { assignment, fileName: file, file }) };
  });
  const list = JSON.stringify({ format: 'lockstep-work', version, tasks: {}, programs });
  if (version > 1) files[version === 2 ? '.lockstep-work.json' : 'lockstep-work.json'] = list;
  const isInList = files[name] === undefined;
  return { name: isInList ? `.lockstep-work.json/${name}` : name, files };
}

/**
 * Draws one part, a loose program or saved work, for each of `points`. Returns the files, and the path that a note gives
 * to the program of the first part.
 */
export function drawSubmission(seed, points) {
  const random = stream(seed, 'submission');
  const all = {};
  const paths = points.map((each, tag) => {
    const { name, files } = pick(random, [drawLoose, drawSavedWork])(
      random,
      each,
      tag,
      points.length > 1 && random() < 0.3,
    );
    const isTaken = Object.keys(files).some((file) =>
      Object.keys(all).some((other) => other.toLowerCase() === file.toLowerCase()),
    );
    const place = pick(random, [...(isTaken ? [] : ['', '']), `v${tag}/`, `lab/src${tag}/`, `Lab (${tag}).zip/`]);
    if (place.endsWith('.zip/')) all[place.slice(0, -1)] = zip(files);
    else for (const [file, text] of Object.entries(files)) all[place + file] = text;
    return place + name;
  });
  return { files: all, path: paths[0] };
}
