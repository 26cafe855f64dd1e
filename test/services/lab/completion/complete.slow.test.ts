/** The completions of a command line. A `|` marks the cursor where the line ends with a space. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { sourcesByCommand } from '../../../../services/lab/completion/values.ts';
import { splitWords } from '../../../../services/lab/completion/words.ts';
import { release } from '../../../../shared/core/release.ts';
import { loadProgram } from '../../../helpers/interface/source.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

// With these variables and no token, Lockstep finds no cluster, whatever runs on this machine.
beforeEach(() => {
  vi.stubEnv('LOCKSTEP_CONSOLE', 'http://127.0.0.1:1');
  vi.stubEnv('CLUSTER', '1=a@a:4100');
  vi.stubEnv('TOKEN_FILE', '');
});
afterEach(() => void vi.unstubAllEnvs());

async function complete(line: string) {
  const { code, out, err } = await lockstep('completion', 'bash', `--line=npx lockstep ${line.replace(/\|$/, '')}`);
  expect([code, err]).toEqual([0, '']);
  const [paths, , ...candidates] = out.slice(0, -1).split('\n');
  return { paths, words: candidates.map((candidate) => candidate.split('\t')[0]) };
}

const members = 'kmc mit tapmi sols master';
const nodes = `${members} mobile laptop ledger`;

it.each([
  ['sta', 'status stall'],
  ['STA', 'status stall'],
  ['hel', 'help'],
  ['help pa', 'pause partition'],
  ['help fa', 'faults'],
  ['help a', 'all agent'],
  ['fa', ''],
  ['help pause |', ''],
  ['han', ''],
  ['agent --p', '--project'],
  ['--v', '--version'],
  ['nothing |', ''],
  ['heal --j', '--json'],
  ['doctor |', '--json --help'],
  ['search bully --pl', ''],
  ['up --mode |', 'classic safe'],
  ['up --mode=s', '--mode=safe'],
  ['up --json=', ''],
  ['up --nodes |', ''],
  ['up --program "python3 a.py --clock" --mode c', 'classic'],
  ['kill |', `${nodes} console`],
  ['KILL --for 5s Ta', 'tapmi'],
  ['kill --json --for=5s ta', 'tapmi'],
  ['wipe |', nodes],
  ['enter |', members],
  ['elect --from |', members],
  ['lie kmc -2s mobile la', 'laptop'],
  ['profile |', 'mobile laptop'],
  ['profile mobile s', 'sols'],
  ['delay |', `all ${nodes}`],
  ['delay a', 'all'],
  ['delay kmc:m', 'kmc:mit kmc:master kmc:mobile'],
  ['delay kmc/t', 'kmc/tapmi'],
  ['delay kmc/mit/', ''],
  ['partition kmc,mit/m', 'kmc,mit/master kmc,mit/mobile'],
  [
    'partition kmc,mit,tapmi,sols,master,mobile/la',
    'kmc,mit,tapmi,sols,master,mobile/laptop kmc,mit,tapmi,sols,master,mobile/laptop,ledger kmc,mit,tapmi,sols,master,mobile/laptop/ledger',
  ],
  ['drop bully.o', 'bully.ok'],
  ['lose all 0.1 --message bully.o', 'bully.ok'],
  ['scenarios berkeley-fo', 'berkeley-four'],
  ['run berkeley_fo', 'berkeley-four'],
  ['exercise b', 'berkeley bully'],
  ['exercise l', 'logical'],
  ['exercise mutex --algorithm la', 'lamport'],
  ['new bu', 'bully'],
  ['check bully -- --j', ''],
  ['search t', 'timed'],
  ['search maekawa --mutant leaves-out-the-d', 'leaves-out-the-displaced'],
  ['compare --mutex lamport,ce', 'lamport,central lamport,central-lease'],
  ['completion |', 'bash zsh fish'],
])('%s', async (line, expected) => expect((await complete(line)).words.join(' ')).toBe(expected));

it.each([
  ['delay k', ['kmc', 'kmc/mit', 'kmc:mit']],
  ['nemesis --kinds crash,part', ['crash,partition']],
])('%s offers the ways to continue the only name that fits', async (line, expected) => {
  const { words } = await complete(line);
  expect(words).toEqual(expect.arrayContaining(expected));
  expect(words.length).toBeGreaterThan(expected.length);
});

it('offers the stages of the assignment', async () => {
  const { words } = await complete('check bully --stage |');
  const listed = (await lockstep('check', 'bully')).err;
  expect(words.length).toBeGreaterThan(1);
  for (const stage of words) expect(listed).toContain(stage);
});

it.each([
  ['run |', 'files'],
  ['run a --history=', 'files'],
  ['diff a.jsonl |', 'files'],
  ['check bully -- python3 |', 'files'],
  ['grade bully |', 'folders'],
  ['kill |', 'none'],
  ['run --', 'none'],
])('%s adds the paths: %s', async (line, paths) => expect((await complete(line)).paths).toBe(paths));

it('offers every command of the help', async () => {
  const { commands } = await loadProgram();
  expect((await complete('|')).words.toSorted()).toEqual(
    [...commands.map((command) => command.name()), 'help'].toSorted(),
  );
});

it('has no source of values for an option or an argument that does not exist', async () => {
  const inputs = (await loadProgram()).commands.flatMap((command) =>
    [...command.options.map(({ long }) => long), ...command.registeredArguments.map((each) => each.name())].map(
      (key) => `${command.name()} ${key}`,
    ),
  );
  expect(inputs).toEqual(expect.arrayContaining(Object.keys(sourcesByCommand)));
});

describe('with a running cluster', () => {
  async function serveConsole(answer) {
    const server = createServer(answer).listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => void server.close().closeAllConnections());
    const tokenFile = join(temporaryFolder(), 'token');
    writeFileSync(tokenFile, 'sixteen-characters');
    vi.stubEnv('TOKEN_FILE', tokenFile);
    vi.stubEnv('LOCKSTEP_CONSOLE', `http://127.0.0.1:${(server.address() as { port }).port}`);
  }

  it('offers its nodes, except a name that a shell would interpret', async () => {
    const nodes = ['north', 'south', '$(date)'].map((name) => ({ name, role: 'member' }));
    await serveConsole((_, response) => response.end(JSON.stringify({ release, world: 'docker', nodes })));
    // On a busy machine the answer may miss the short timeout.
    await expect.poll(async () => (await complete('enter |')).words).toEqual(['north', 'south']);
  });

  it('offers the default nodes if the console does not answer', async () => {
    await serveConsole(() => undefined);
    expect((await complete('enter |')).words.join(' ')).toBe(members);
  });
});

it.each([
  ['lockstep run a\\ b', ['run'], 'a b'],
  ['lockstep run a\\ ', ['run'], 'a '],
  [`A=1 npx -y lockstep 'a "b' "c \\"d" "e f`, ['a "b', 'c "d'], 'e f'],
  ['node /a/lockstep.cjs run \\\n  ', ['run'], ''],
  ["lockstep '' ", [''], ''],
])('splits %j', (line, words, current) => expect(splitWords(line)).toEqual({ words, current }));

it.each(['', 'npx lockstep', 'npx vitest '])('finds no arguments of Lockstep in %j', (line) =>
  expect(splitWords(line)).toBeUndefined(),
);
