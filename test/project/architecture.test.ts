/** Checks the source against the architecture rules, and checks that each rule finds code that breaks it. */

import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../shared/algorithms/locks/index.ts';
import { catalogue } from '../../shared/runtime/node/catalogue.ts';
import { bans } from '../helpers/architecture/bans.ts';
import { bannedUses, folderCycles, forbiddenImports, importCycles } from '../helpers/architecture/checks.ts';
import { architecture } from '../helpers/architecture/layers.ts';
import { filesUnder, load, type Sources } from '../helpers/architecture/sources.ts';
import { textReaderExceptions } from '../helpers/architecture/text-reader-exceptions.ts';
import { findTextReaders } from '../helpers/architecture/text-readers.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Fixtures are copies of what released versions wrote, so no rule applies to them. */
const everything = filesUnder(root).filter((path) => !path.startsWith('test/fixtures/'));
const under = (...folders: readonly string[]): Sources =>
  load(
    root,
    everything.filter((path) => /\.tsx?$/.test(path) && folders.some((folder) => path.startsWith(folder))),
  );
const programs = under('shared/', 'services/', 'grafana/');

const importsOneLock = new RegExp(`/locks/(?:${lockNames.join('|')})/`);
/** Compares with the name of a lock, or with the displayed name of a message that only some locks have. */
const recognisesLock = new RegExp(`(?:[=!]==|case) '(?:${lockNames.join('|')}|RELEASE|REPLY|ACK)'`);

describe('the source', () => {
  it('imports only what its layer allows', () => expect(forbiddenImports(architecture, programs)).toEqual([]));
  it('has no import cycle between files', () => expect(importCycles(programs)).toEqual([]));
  it('imports in one direction inside each program, the tools and the upper layers of the library', () => {
    const layers = ['formats', 'diagrams', 'scenarios', 'histories', 'simulation', 'monitor'];
    expect(folderCycles(under('services/', 'tools/', ...layers.map((name) => `shared/${name}/`)))).toEqual([]);
  });
  it('keeps the library pure, true time out of the algorithms, and the storage and the user’s files in one module each', () =>
    expect(bannedUses(bans, programs)).toEqual([]));
  it('reads none of its own sentences or source, and needs each exception to that rule', () =>
    expect(findTextReaders(programs).toSorted()).toEqual(Object.keys(textReaderExceptions).toSorted()));
  it('knows no single lock in the monitor, the Lock view or `run`', () => {
    const sources = under('shared/monitor/', 'services/web/', 'services/lab/runner/');
    expect([...sources].filter(([, text]) => importsOneLock.test(text)).map(([path]) => path)).toEqual([]);
    const readers = under('shared/monitor/lock/', 'services/web/views/lock/', 'services/lab/runner/');
    expect([...readers].filter(([, text]) => recognisesLock.test(text)).map(([path]) => path)).toEqual([]);
  });
  it('names no message kind of a lock or an election in checkers, metrics or services', () => {
    const kinds = Object.values(catalogue).flatMap(({ family, purposes }) =>
      family === 'clock' ? [] : Object.keys(purposes),
    );
    const sources = [
      ...under(
        'shared/checkers/',
        'shared/runtime/metrics',
        'shared/runtime/node',
        'shared/runtime/driver/',
        'services/common/',
        'services/console/',
        'services/node/',
        'services/web/',
      ),
    ];
    expect(
      sources.flatMap(([path, text]) =>
        kinds.flatMap((kind) => (text.includes(`'${kind}'`) ? [`${path}: ${kind}`] : [])),
      ),
    ).toEqual([]);
  });
});

const sourcesOf = (files: Readonly<Record<string, string>>): Sources => new Map(Object.entries(files));
const violations = (files: Readonly<Record<string, string>>): readonly string[] => {
  const sources = sourcesOf(files);
  return [...forbiddenImports(architecture, sources), ...importCycles(sources), ...bannedUses(bans, sources)];
};

describe('the architecture checks', () => {
  it('find code that knows a single lock', () => {
    expect("import { pathBetween } from '../../algorithms/locks/raymond/trees.ts';").toMatch(importsOneLock);
    expect("waits.filter(({ message }) => message === 'RELEASE')").toMatch(recognisesLock);
  });

  it("find a view that uses the browser's storage", () =>
    expect(bannedUses(bans, new Map([['services/web/views/a.ts', 'window.sessionStorage.clear();']]))).toHaveLength(1));

  it('find a command that writes a file itself', () =>
    expect(bannedUses(bans, new Map([['services/lab/commands/a.ts', 'writeFileSync(path, text);']]))).toHaveLength(1));

  it.each([
    ['shared/algorithms/clocks', 'shared/algorithms/elections/bully/bully.ts'],
    ['shared/algorithms/locks', 'shared/algorithms/logical-clocks/lamport.ts'],
    ['shared/algorithms/logical-clocks', 'shared/algorithms/clocks/cristian/cristian.ts'],
    ['shared/algorithms/elections', 'shared/runtime/oracle.ts'],
    ['shared/algorithms/elections', 'shared/runtime/driver/driver.ts'],
    ['shared/algorithms/clocks', 'shared/algorithms/clocks/oscillator.ts'],
    ['shared/core', 'shared/runtime/driver/driver.ts'],
    ['shared/runtime/driver', 'shared/algorithms/elections/bully/bully.ts'],
    ['shared/runtime/node', 'shared/runtime/history.ts'],
    ['shared/runtime', 'shared/checkers/verdict.ts'],
    ['shared/checkers', 'shared/histories/replay/replay.ts'],
    ['shared/simulation', 'shared/teaching/exercises/ntp.ts'],
    ['shared/simulation', 'shared/monitor/monitor.ts'],
    ['shared/monitor', 'shared/simulation/simulator/simulator.ts'],
    ['shared/formats', 'shared/scenarios/scenario.ts'],
    ['shared/monitor', 'services/console/collector.ts'],
    ['shared/simulation', 'node:fs'],
    ['shared/runtime', 'ws'],
    ['shared/checkers', 'services/common/config/node-config.ts'],
    ['services/node', 'shared/algorithms/elections/bully/bully.ts'],
    ['services/node', 'services/console/collector.ts'],
    ['services/console', 'services/node/node.ts'],
    ['services/lab', 'services/node/node.ts'],
    ['services/lab', 'tools/bench/clock.ts'],
    ['services/grader', 'services/lab/program.ts'],
    ['services/launcher', 'services/lab/client/find.ts'],
    ['services/node', 'services/common/cli/failure.ts'],
    ['services/web/views/lock', 'node:os'],
    ['services/web/views/lock', 'services/console/collector.ts'],
    ['services/web/views/lock', 'services/web/views/overview/overview.tsx'],
    ['services/web/data', 'services/console/protocol/viewer-frames.ts'],
    ['services/web/components', 'services/web/shell/app.tsx'],
  ])('refuse that %s imports %s', (folder, target) => {
    const from = target.includes('/') ? `./${posix.relative(folder, target)}` : target;
    const forms = [
      `import {\n  a,\n} from '${from}';`,
      `export * from '${from}';`,
      `const a = await import('${from}');`,
    ];
    if (folder.startsWith('shared/') || target.startsWith('services/')) forms.push(`import type { A } from '${from}';`);
    for (const source of forms)
      expect(violations({ [`${folder}/a.ts`]: source })).toEqual([
        `${folder}/a.ts: ${folder}/ may not import ${target}`,
      ]);
  });

  it('refuse a file outside the layers', () =>
    expect(violations({ 'shared/a.ts': '' })).toEqual(['shared/a.ts: belongs to no module']));

  it.each<[source: string, violation: string]>([
    ['export const now = Date.now();', 'reads the date'],
    ['export const now = new Date();', 'reads the date'],
    ['export const now = new Date;', 'reads the date'],
    ['export const hour = (at: number) => new Date(at).getHours();', 'reads the time zone or locale'],
    ['export const now = () => performance.now();', 'reads the performance clock'],
    ['export const chance = Math.random();', 'uses unseeded random numbers'],
    ['export const { random } = Math;', 'uses unseeded random numbers'],
    ["export const chance = Math['random']();", 'uses unseeded random numbers'],
    ['export const wait = -Math.log(0.3);', 'uses maths that differs between engines: use maths.ts'],
    ['export const area = (r: number) => r ** 2;', 'uses maths that differs between engines: use maths.ts'],
    [
      "export const head = (v: Verdict) => v.detail.split('. ')[0];",
      'takes the sentence of a verdict apart: read its fields',
    ],
    [
      'export const isCut = (v: Verdict) => /cut/.test(v.finding);',
      'takes the sentence of a verdict apart: read its fields',
    ],
    ['setTimeout(() => {}, 1);', 'sets a real timer'],
    ['const again = setInterval;', 'sets a real timer'],
    ['setImmediate(() => {});', 'sets a real timer'],
    ['queueMicrotask(() => {});', 'queues a microtask'],
    ['export const seed = process.env.SEED;', 'reads the process'],
    ['export const { env } = process;', 'reads the process'],
    ['for (const process of [5]) process.hrtime();', 'reads the process'],
    ["console.log('hello');", 'writes to the console'],
    ["await fetch('http://localhost');", 'uses the network'],
    ['export const id = crypto.randomUUID();', 'uses the crypto API'],
    ['export const now = globalThis.Date.now();', 'bypasses the import rules'],
    ["export const os = require('os');", 'bypasses the import rules'],
    ['export const text = `it is ${`now ${Date.now()}`}`;', 'reads the date'],
    ["export const quote = /['\"`]/; export const now = Date.now(); // '", 'reads the date'],
    ["export const half = (1 + 2) / 2; export const now = Date.now(); export const third = '/';", 'reads the date'],
  ])('refuse in the library: %s', (source, violation) => {
    expect(violations({ 'shared/scenarios/catalog/a.ts': source })).toEqual([
      `shared/scenarios/catalog/a.ts: ${violation}`,
    ]);
  });

  it('find an algorithm that reads the monotonic clock or true time', () => {
    const sources = {
      'shared/algorithms/clocks/a.ts': `export const at = (now: Reading) => now.mono;`,
      'shared/algorithms/clocks/b.ts': `import type { TrueTime } from '../../core/time.ts';`,
      'shared/algorithms/elections/a.ts': `import type { TrueTime } from '../../core/time.ts';`,
      'shared/algorithms/locks/a.ts': `export const at = (e: Event) => e.trueUs;`,
    };
    expect(violations(sources)).toEqual([
      'shared/algorithms/clocks/a.ts: reads the monotonic counter: samples are taken on the raw clock',
      'shared/algorithms/clocks/b.ts: uses true time',
      'shared/algorithms/elections/a.ts: uses true time',
      'shared/algorithms/locks/a.ts: uses true time',
    ]);
  });

  it('report an import cycle once', () => {
    const sources = {
      'shared/simulation/simulator/a.ts': `import { b } from './b.ts';`,
      'shared/simulation/simulator/b.ts': `import type { C } from './c.ts';`,
      'shared/simulation/simulator/c.ts': `export { b } from './b.ts';`,
    };
    expect(violations(sources)).toEqual([
      'import cycle: shared/simulation/simulator/b.ts -> shared/simulation/simulator/c.ts -> shared/simulation/simulator/b.ts',
    ]);
  });

  it('find a cycle between folders whose files form none', () => {
    const sources = sourcesOf({ 'a/one.ts': `import '../b/two.ts';`, 'b/three.ts': `import '../a/four.ts';` });
    expect(importCycles(sources)).toEqual([]);
    expect(folderCycles(sources)).toEqual(['import cycle: a -> b -> a']);
  });

  it('find a cycle between a folder and a file beside it', () => {
    const sources = sourcesOf({ 'a/one.ts': `import './b/c/two.ts';`, 'a/b/three.ts': `import '../one.ts';` });
    expect(folderCycles(sources)).toEqual(['import cycle: a/one.ts -> a/b -> a/one.ts']);
  });

  it('ignore comments, strings, fields and keys', () => {
    const source = [
      '/** Reads no Date.now() and calls no setTimeout(). It imports nothing:',
      " * import { bully } from '../elections/bully/bully.ts';",
      ' */',
      "import { microseconds } from '../../core/time.ts'; // console.log(process.env)",
      "export const text = 'process.exit() or new Date()';",
      'export const line = `Synchronized process client time: ${text} console`;',
      'export interface Fields { readonly process: number; readonly console?: string }',
      'export const field = (f: Fields) => f.process + Math.max(1, 2);',
      "export const sheet = { process: 5, from: 'mit' };",
      'export const epoch = (at: number) => new Date(at + Date.UTC(2021, 5, 1)).toISOString();',
      'export const start = () => { for (const process of started) process.start(); };',
    ].join('\n');
    expect(violations({ 'shared/algorithms/clocks/a.ts': source })).toEqual([]);
  });

  it('let a service import any type of the library', () => {
    expect(
      violations({ 'services/lab/a.ts': `import type { Estimator } from '../../shared/clocks/estimators.ts';` }),
    ).toEqual([]);
  });
});

describe('the search for code that reads our own text', () => {
  const findIn = (source: string): readonly string[] =>
    findTextReaders(sourcesOf({ 'a.ts': source, 'b.ts': 'const line = `${name}: no mark, because ${why}`;' }));

  it.each<[finding: string, source: string]>([
    ['message.test', 'if (!/read-only file system|there is no (?:command py|file )/.test(message)) return message;'],
    ['textReport.test', 'const hasMark = (textReport: string) => !/^.*: no mark, because /.test(textReport);'],
    ['anyName.test', 'const pattern = /^.*: no mark, because /;\nconst hasMark = !pattern.test(anyName);'],
    ['anyName.includes', "const hasMark = !anyName.includes('no mark, because');"],
    ['text.startsWith', 'text.startsWith(formatPassed(name, plan.stages.length, plan.stages.length));'],
    ['label.startsWith', 'Object.entries(markPhrases).find(([words]) => label.startsWith(words));'],
    ['reason.startsWith', 'const isStartFailure = (reason: string): boolean => reason.startsWith(prefix);'],
    ['reason.startsWith', "if (String(reason).startsWith('another')) reject();"],
    [
      'why.replace',
      'why.replace(\n  storedChange,\n  (_, ms: string) => `the offset from the leader changed by ${ms}`,\n);',
    ],
    [
      'error.replace',
      'parsed.error.replace(/^((?:there is no command|the command is missing).*): use one of .*/s, allowed);',
    ],
    ['text.replaceAll', String.raw`text.replaceAll(/\b(high|low)(?=er\b|est\b)/g, (word) => opposite(word));`],
    ['step.replaceAll', String.raw`steps.map((step) => step.replaceAll(/(?<![\w.-])\d+(?![\w.-])/g, 'p$&'));`],
    ['text.replace', String.raw`const largeAmount = /(\d{5,}(?:\.\d+)?) ?ms\b/g; text.replace(largeAmount, format);`],
    [
      'withReadableAmounts().replace',
      String.raw`withReadableAmounts(text).replace(/[a-z-]+\.[a-z]+/g, messageNameOf);`,
    ],
    ['reads TypeScript source', "globSync('services/web/lessons/*.ts', { cwd: root }).map((path) => read(path));"],
  ])('finds %s in %s', (finding, source) => expect(findIn(source)).toEqual([`a.ts: ${finding}`]));

  it.each([
    String.raw`const lines = error.split('\n').map((line) => line.replace(/\s+/g, ' '));`,
    "const isDown = /is not running/.test(answer) || output.includes('no mark, because');",
    "// label.startsWith('waits')\nconst help = 'message.includes(word)';",
    "const { run } = await import('./run.ts'); readFileSync('docs/index.md');",
  ])('allows %s', (source) => expect(findIn(source)).toEqual([]));
});

describe('the repository', () => {
  it('contains no path of a development machine', () => {
    const workplace = new RegExp(['(?<![\\w.])', 'work', ''].join('/'));
    const texts = everything.filter((path) => !/\.(?:png|svg|ico|woff2?)$/.test(path));
    expect([...load(root, texts)].filter(([, text]) => workplace.test(text)).map(([path]) => path)).toEqual([]);
  });

  it('pins every dependency to one version', () => {
    const { dependencies, devDependencies } = JSON.parse(load(root, ['package.json']).get('package.json') ?? '{}');
    const loose = Object.entries<string>({ ...dependencies, ...devDependencies }).filter(
      ([, version]) => !/^(?:npm:[@\w/.-]+@)?\d+\.\d+\.\d+$/.test(version),
    );
    expect(loose).toEqual([]);
  });
});
