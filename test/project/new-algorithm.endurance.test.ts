/**
 * Adds algorithms to copies of the sources. A new ring election follows docs/contributing/extending.md, and must need no
 * other change. Every known algorithm also gets a twin under a new name, because code that tests for an algorithm's name
 * would treat the twin differently.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { electionNames } from '../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../shared/algorithms/locks/index.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

const copy = mkdtempSync(join(tmpdir(), 'lockstep-'));
const run = (...args: readonly string[]): string =>
  execFileSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
const lockstep = (...args: readonly string[]): string => run('services/lab/lockstep.cjs', ...args);
const exported = (file: string, name: string) =>
  JSON.parse(run('-p', `JSON.stringify(require('./shared/runtime/${file}.ts').${name})`));

function change(file: string, edit: (text: string) => string, folder: string = copy): void {
  writeFileSync(join(folder, file), edit(readFileSync(join(folder, file), 'utf8')));
}

/**
 * Copies the folder of algorithm `like`, with its messages, descriptor and mutants, and adds the copy to each of the
 * three lists.
 */
function addTwin(family: string, name: string, like: string): void {
  const descriptor = like.replaceAll(/-(.)/g, (_, letter) => letter.toUpperCase());
  const folder = `shared/algorithms/${family}/${name}`;
  cpSync(join(copy, 'shared/algorithms', family, like), join(copy, folder), { recursive: true });
  for (const file of readdirSync(join(copy, folder)))
    change(`${folder}/${file}`, (text) =>
      text
        .replaceAll(new RegExp(`(?<!rule: )'${like}(?!-)`, 'g'), `'${name}`)
        .replace(/ {2}safe: .*\n|.*safe-bully.*\n/g, ''),
    );
  change(`shared/algorithms/${family}/index.ts`, (text) => {
    expect(text).toContain('const builtIn = [');
    return text.replace(
      'const builtIn = [',
      `import { ${descriptor} as ${name} } from './${name}/descriptor.ts';\n$&${name}, `,
    );
  });
  change(
    `shared/algorithms/${family}/messages.ts`,
    (text) =>
      `import { messages as ${name} } from './${name}/messages.ts';\n${text.replace('} satisfies', `...${name}, $&`)}`,
  );
  change(
    `shared/algorithms/${family}/mutants.ts`,
    (text) => `import { mutants as ${name} } from './${name}/mutants.ts';\n${text.replace('>> = {', `$& ${name},`)}`,
  );
}

const twinNames: Readonly<Record<string, string>> = { 'ricart-agrawala': 'tenth', 'chang-roberts': 'sixth' };
const twinOf = (name: string): string => twinNames[name] ?? `twin${name.replaceAll('-', '')}x`;

beforeAll(() => {
  for (const part of ['shared', 'services', 'tools', 'package.json', 'tsconfig.json'])
    cpSync(join(root, part), join(copy, part), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  for (const name of lockNames) addTwin('locks', twinOf(name), name);
  for (const name of electionNames) addTwin('elections', twinOf(name), name);
});
afterAll(() => rmSync(copy, { recursive: true }));

it('all twins compile, and are known to the web UI and the metrics', () => {
  const tsconfig = {
    extends: './tsconfig.json',
    include: ['shared', 'services'],
    exclude: ['services/web'],
    files: [],
  };
  writeFileSync(join(copy, 'tsconfig.copy.json'), JSON.stringify(tsconfig));
  const compiler = ['node_modules/typescript/bin/tsc', '--noEmit', '-p', 'tsconfig.copy.json'];
  expect(spawnSync(process.execPath, compiler, { cwd: copy, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: '',
  });
  expect(exported('node/catalogue', 'catalogue')).toMatchObject({
    tenth: {
      family: 'lock',
      paper: 'Ricart and Agrawala 1981',
      purposes: { 'tenth.request': 'request', 'tenth.reply': 'reply' },
    },
    sixth: { family: 'election', paper: 'Chang and Roberts 1979', topology: 'ring' },
  });
  const running = JSON.stringify({
    clock: 'berkeley',
    election: { algorithm: 'sixth', mode: 'classic' },
    mutex: 'tenth',
  });
  expect(exported('metrics/kinds', `labelsOf('member', ${running}).kinds`)).toEqual(
    expect.arrayContaining(['tenth.reply', 'sixth.election']),
  );
});

it('a sixth election works everywhere that the other five do', () => {
  const simulated = (name: string): string => lockstep('simulate', '--election', name, '--nodes', '8', '--json');
  const [sixth, known] = [simulated('sixth'), simulated('chang-roberts').replaceAll('chang-roberts', 'sixth')].map(
    (text) => JSON.parse(text),
  );
  expect(Object.keys(sixth.messages)).toContain('sixth.election');
  expect(sixth).toMatchObject({ messages: known.messages, verdicts: known.verdicts });
  expect(JSON.parse(run('tools/mutants/main.ts', '--of', 'sixth', '--json'))).toMatchObject({ planted: 3, caught: 3 });
  expect(JSON.parse(lockstep('search', 'sixth', '--nodes', '2', '--json'))).toMatchObject({
    complete: true,
    violation: null,
  });
  expect(lockstep('up', '--help')).toContain('"sixth"');
});

it('a tenth lock works everywhere that the other nine do', () => {
  const { messages, mutex, verdicts } = JSON.parse(
    lockstep('simulate', '--mutex', 'tenth', '--nodes', '4', '--entries', '40', '--json'),
  );
  expect(Object.keys(messages)).toEqual(['tenth.request', 'tenth.reply']);
  expect(mutex).toMatchObject({ entries: 40, overlaps: 0, messagesPerEntry: 6, expected: { least: 6, most: 6 } });
  expect(verdicts).toContainEqual(expect.objectContaining({ rule: 'mutex.order' }));
  expect(verdicts.filter(({ verdict }: { readonly verdict: string }) => verdict !== 'holds')).toEqual([]);
  expect(JSON.parse(run('tools/mutants/main.ts', '--of', 'tenth', '--json'))).toMatchObject({ planted: 4, caught: 4 });
  expect(JSON.parse(lockstep('search', 'tenth', '--nodes', '2', '--json'))).toMatchObject({
    complete: true,
    violation: null,
  });
  expect(JSON.parse(lockstep('run', 'mutual-exclusion-tenth', '--json'))).toMatchObject({ held: true });
  expect(lockstep('exercise', 'mutex', '--algorithm', 'tenth')).toContain('an entry costs 2(n - 1)');
  expect(lockstep('up', '--help')).toContain('"tenth"');
});

/**
 * A script that runs in the copy. It prints the verdicts and message counts of each algorithm in random clusters under
 * a nemesis.
 */
const verdictScript = `
  const { checkerOf } = require('./shared/scenarios/scenario.ts');
  const { randomCluster } = require('./shared/simulation/simulator/random-cluster.ts');
  const { createScenarioSimulator } = require('./shared/simulation/simulator/run-scenario.ts');
  JSON.stringify(JSON.parse(process.argv[1]).map(([seed, mutex, election]) => {
    const scenario = randomCluster(seed, { mutex, election: [election, 'classic'] });
    const checkers = checkerOf(scenario);
    const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe: (event) => checkers.observe(event) });
    sim.run(scenario.span);
    return [checkers.verdicts(sim.now()), Object.fromEntries(sim.counts)];
  }))`;

it('every lock and election gets the same verdicts under another name', () => {
  const verdictsUnder = (nameOf: (name: string) => string): string => {
    const runs = [...lockNames, ...lockNames].map((lock, i) => [
      i + 1,
      nameOf(lock),
      nameOf(electionNames[i % electionNames.length] ?? ''),
    ]);
    return run('-p', verdictScript, JSON.stringify(runs));
  };
  const [known, twins] = [verdictsUnder((name) => name), verdictsUnder(twinOf)];
  expect(twins).not.toBe(known);
  const renamed = [...lockNames, ...electionNames].reduce((text, name) => text.replaceAll(twinOf(name), name), twins);
  expect(JSON.parse(renamed)).toEqual(JSON.parse(known));
});

describe('a new ring election, whose messages have field names of their own', () => {
  const clone = join(copy, 'clone');
  const minutes = 60_000;

  function runInClone(command: string): string {
    const { status, stdout, stderr } = spawnSync(command, {
      cwd: clone,
      encoding: 'utf8',
      shell: true,
      maxBuffer: 2 ** 26,
    });
    expect(status, `${command}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  /** A script starts with the installer, which must not change the node_modules that the clone shares. */
  const runScript = (name: string): string => runInClone(scripts[name].split(' && ').slice(1).join(' && '));
  const resultOf = (args: string) => JSON.parse(runInClone(`node services/lab/lockstep.cjs ${args} --json`));

  beforeAll(() => {
    const files = execFileSync('git', ['ls-files', '-coz', '--exclude-standard'], { cwd: root, encoding: 'utf8' });
    for (const file of files.split('\0'))
      if (file !== '' && file !== 'node_modules' && existsSync(join(root, file)))
        cpSync(join(root, file), join(clone, file));
    runInClone('git init -q && git add -A');
    symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'));

    const fixture = join(root, 'test/fixtures/new-ring');
    for (const file of readdirSync(fixture))
      cpSync(join(fixture, file), join(clone, 'shared/algorithms/elections/round-trip', file.replace('.txt', '')));
    change(
      'shared/algorithms/elections/index.ts',
      (text) =>
        text.replace(
          /const builtIn = \[[^\]]*\w/,
          "import { roundTrip } from './round-trip/descriptor.ts';\n$&, roundTrip",
        ),
      clone,
    );
    change(
      'docs/3-elections.md',
      (text) => text.replace('\n| `timed` |', '\n| `round-trip` | Every id goes round. | n² + n |$&'),
      clone,
    );
    runScript('generate');
  });

  it('gets the verdicts of a ring when a node has crashed', () => {
    const { verdicts } = resultOf('simulate --election round-trip --nodes 6 --down 6');
    for (const rule of ['ring.winner', 'ring.hops', 'election.counts', 'election.agreement'])
      expect(verdicts).toContainEqual(expect.objectContaining({ rule, verdict: 'holds' }));
  });

  it('has its mutant caught by ring.winner', () => {
    const result = JSON.parse(runInClone('node tools/mutants/main.ts --of round-trip --json'));
    expect(result).toMatchObject({ planted: 1, caught: 1 });
  });

  const typeChecks = scripts.check.split(' && ').filter((command) => command.startsWith('tsc '));
  it('passes the type checks of npm run check', () => void runInClone(typeChecks.join(' && ')), 15 * minutes);

  it('passes npm test', () => void runScript('test'), 15 * minutes);
});
