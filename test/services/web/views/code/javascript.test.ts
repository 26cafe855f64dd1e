/** The JavaScript host of the Code view, with the real library. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { launchJavaScript } from '../../../../../services/web/coursework/program-runner/javascript.ts';
import { withoutTailCalls } from '../../../../../services/web/coursework/program-runner/javascript-module.ts';
import { errorLineOf } from '../../../../../services/web/views/code/error-line.ts';

const library = { name: 'lockstep.mjs', text: readFileSync('services/starter/javascript/lockstep.mjs', 'utf8') };
const header = "import { Node, run } from './lockstep.mjs';";
const launcherOf = (text) => launchJavaScript({ language: 'javascript', library, main: { name: 'a.mjs', text } });
const init = (seed = 1) =>
  JSON.stringify({
    step: 1,
    now: 0,
    clock: 0,
    type: 'init',
    protocol: 1,
    workload: 'election',
    id: 1,
    nodes: [1, 2],
    seed,
    stored: null,
  });
const elect = JSON.stringify({ step: 2, now: 0, clock: 0, type: 'elect' });
const logOf = (process, line) => process.ask(line, 0).answer.do[0].text;

function errorOf(text) {
  try {
    launcherOf(text)(1).ask(init(), 0);
  } catch (error) {
    return error;
  }
  throw new Error('the program did not fail');
}

describe('a start of a node', () => {
  it('has its own variables, in the module, in the library and on globalThis', () => {
    const launch = launcherOf(`${header}
      let count = 0;
      run(class extends Node {
        onInit() { this.onElect(); }
        onElect() { console.log(++count, (Node.count = (Node.count ?? 0) + 1), (globalThis.total = (globalThis.total ?? 0) + 1)); }
      });`);
    const [a, b] = [launch(1), launch(2)];
    expect([logOf(a, init()), logOf(b, init()), logOf(a, elect), logOf(launch(1), init())]).toEqual([
      '1 1 1',
      '1 1 1',
      '2 2 2',
      '1 1 1',
    ]);
    expect(globalThis).not.toHaveProperty('total');
  });

  it('has its own random numbers, which depend only on its seed', () => {
    const launch = launcherOf(
      `${header} run(class extends Node { onInit() { this.onElect(); } onElect() { console.log(Math.random()); } });`,
    );
    const [a, b, c] = [launch(1), launch(1), launch(1)];
    const firsts = [logOf(a, init(7)), logOf(b, init(8)), logOf(c, init(7))];
    expect(firsts.map((number) => number === firsts[0])).toEqual([true, false, true]);
    expect(logOf(a, elect)).toBe(logOf(c, elect));
  });
});

it.each([
  ['names on several lines', 'import {\n  Node,\n  run,\n} from "./lockstep.mjs"'],
  ['other names', "import { Node as Base, run as start } from './lockstep.mjs'; const [Node, run] = [Base, start];"],
  ['a namespace', "import * as lockstep from './lockstep.mjs'; const { Node, run } = lockstep;"],
  [
    'a hashbang and exports',
    `#!/usr/bin/env node\n${header} export const a = 1; export { Node }; export default class B {}`,
  ],
  ['an import in a template', `${header} const text = \`\nimport x from 'y';\`;`],
])('accepts a module with %s', (_, start) => {
  const reply = launcherOf(
    `${start}\nconsole.log('top');\nrun(class extends Node { onInit() { this.follow(2); } }); // end`,
  )(1).ask(init(), 0);
  expect(reply).toEqual({ answer: { step: 1, do: [{ type: 'leader', id: 2 }] }, printed: ['top'] });
});

it.each([
  [
    'a handler',
    "import {\n Node, run } from './lockstep.mjs';\nrun(class extends Node { onInit() {\n missing(); } });",
    'missing is not defined',
    4,
  ],
  [
    'the library',
    `${header}\nrun(class extends Node { onInit() {\n this.send(9, 'a'); } });`,
    '9 is not the id of a node',
    3,
  ],
  ['the top level', `${header}\n\nundeclared = 1;`, 'undeclared is not defined', 3],
  ['the syntax', `${header}\nconst a = ;\nconst b = 1;`, 'SyntaxError', 2],
  ['an import', `${header}\nimport fs from 'node:fs';`, "can import only './lockstep.mjs'", 2],
  ['an imported name', "\nimport { node } from './lockstep.mjs';", "no export named 'node'", 2],
])('names the line of an error in %s', (_, text, message, line) => {
  const { output } = errorOf(text);
  expect(output).toContain(message);
  expect(errorLineOf(output, 'a.mjs')).toBe(line);
});

it.each([
  'if (a) return f(1); else return f(2);',
  'if (!a) return\nreturn f(3) // comment',
  'return [1].map((x) => { return f(x) })[0]',
  'switch (a) { case true: return "return " + f(4); default: return }',
])('keeps the result and the lines of a function when it removes tail calls: %s', (body) => {
  const text = `function g(a, f) {\n${body}\n}`;
  const resultsOf = (source) => [true, false].map((a) => Function(`return ${source}`)()(a, (x) => 10 * x));
  const changed = withoutTailCalls(text);
  expect(changed).toContain('try{return');
  expect(changed.split('\n')).toHaveLength(text.split('\n').length);
  expect(resultsOf(changed)).toEqual(resultsOf(text));
});

it('says that a program never called run', () => expect(errorOf(header).reason).toContain('never called run()'));

it('finds the innermost line of the user’s file in a Python traceback', () => {
  const frames = ['a.py", line 3, in on_init', 'a.py", line 9, in pick', '/lib/random.py", line 350, in choice'];
  expect(errorLineOf(frames.map((frame) => `  File "${frame}`).join('\n'), 'a.py')).toBe(9);
});
