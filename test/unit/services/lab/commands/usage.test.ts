/** How the command line answers to those who get it wrong, and to those who ask for help. */
import { Command } from 'commander';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { commandSources } from '../../../../../services/lab/commands/index.ts';
import { runLab } from '../../../../../services/lab/program.ts';

async function lab(args: readonly string[]): Promise<{ readonly code: number | undefined; readonly out: string; readonly err: string }> {
  const said = { out: '', err: '' };
  const keep = (where: keyof typeof said) => (text: string) => {
    said[where] += text;
  };
  return { code: await runLab(args, { out: keep('out'), err: keep('err') }), ...said };
}

describe('wrong usage has exit code 2, and is told what is right', () => {
  it.each<[string[], string]>([
    [['kil', 'master'], 'Did you mean kill?'],
    [['help', 'frobnicate'], "unknown command 'frobnicate'"],
    [['help', 'kil'], 'Did you mean kill?'],
    [['KILL'], "missing required argument 'node'"],
    [['run', 'berkely-four'], 'Did you mean berkeley-four?'],
    [['run', 'nothing-like-it'], 'See npx lockstep scenarios.'],
    [['step', 'kmc', '--jsn'], "unknown option '--jsn'"],
    [['switch'], 'say what to switch'],
    [['kill'], "missing required argument 'node'"],
    [['kill', 'a', '3s', 'b'], 'write kill NODE [TIME]'],
    [['kill', 'kmc', '--for', '11', 'min'], '11min'],
    [['up', '--nodes', '0'], 'Give a whole number from 1 to 50.'],
    [['up', '--nodes', 'many'], 'Give a whole number from 1 to 50.'],
    [['up', '--clock', 'sundial'], 'Allowed choices are cristian, berkeley.'],
    [['up', '--election', 'raft'], 'Allowed choices are bully, ring, chang-roberts, hirschberg-sinclair, timed.'],
    [['up', '--election', 'ring', '--mode', 'safe'], 'MODE=safe is refused with ELECTION=ring: only bully has a safe variant'],
    [['up', '--mode', 'bold'], 'Allowed choices are classic, safe.'],
    [['up', '--console-port', '99999'], 'Give a whole number from 0 to 65535.'],
    [['simulate'], 'say what to measure: --clock, --election or --mutex'],
    [['simulate', '--clock', 'berkeley', '--election', 'bully'], "'--clock <rule>' cannot be used with option '--election <name>'"],
    [['simulate', '--election', 'ring', '--mode', 'safe'], 'only bully has a safe variant'],
    [['simulate', '--election', 'bully', '--nodes', '5', '--down', '6'], 'there is no member 6: the ids are 1 to 5'],
    [['simulate', '--election', 'bully', '--down', '5', '--initiators', '5'], '5 is down, and notices nothing'],
    [['simulate', '--election', 'bully', '--down', 'five'], 'Give ids, such as 5 or 6,7,8.'],
    [['simulate', '--election', 'bully', '--nodes', '1', '--down', '1'], 'somebody must be left to notice'],
    [['simulate', '--clock', 'berkeley', '--runs', '1000000', '--for', '1h'], 'the limit is 200 million; lower --runs, --nodes or --for'],
    [['simulate', '--clock', 'cristian', '--nodes', '1000', '--for', '240h'], 'this experiment is too large'],
    [['simulate', '--election', 'bully', '--nodes', '1000', '--runs', '1000'], 'this experiment is too large'],
    [['simulate', '--election', 'ring', '--nodes', '100', '--for', '10h'], 'this experiment is too large'],
    [['simulate', '--mutex', 'central', '--entries', '1000000', '--runs', '100'], 'lower --runs, --nodes, --entries, --section or --think'],
    [['simulate', '--mutex', 'raymond', '--nodes', '100', '--think', '10h'], 'this experiment is too large'],
    [['bench', 'failover', '--trials', '0'], 'Give a whole number from 1 to 100.'],
    [['bench', 'failover', '--with', 'zookeeper'], 'Allowed choices are etcd, none.'],
    [['bench', 'failover', '--rest', 'long'], 'Give a whole number from 0 to 120.'],
    [['export'], 'choose a format: --jsonl, --csv, --shiviz, --tsviz, --mermaid, --svg'],
    [['export', '--shiviz', '--jsonl'], "'--jsonl' cannot be used with option '--shiviz'"],
    [['status', '--wach'], 'Did you mean --watch?'],
    [['replay', 'nothing.jsonl'], 'cannot read nothing.jsonl'],
    [['replay', 'README.md'], 'README.md, line 1: this is no event of a history, such as run --history writes (it is no JSON)'],
    [['diff', '/dev/null', '/dev/null'], '/dev/null is empty'],
    [['lose', 'kmc/mit', '0.1', '--nth', '2'], 'say which messages are counted, as in --message bully.ok'],
  ])('%o', async (args, said) => {
    const { code, out, err } = await lab(args);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(said);
    expect(err).not.toMatch(/^\s+at /m);
  });

  it('and so has no verb at all', async () => {
    const { code, err } = await lab([]);
    expect(code).toBe(2);
    expect(err).toContain('Usage: lockstep VERB [options]');
  });
});

it.each(commandSources)('$verbs are looked for where they are described', async ({ commands: verbs, register }) => {
  const program = new Command();
  (await register())(program);
  expect(program.commands.map((command) => command.name())).toEqual(verbs);
});

describe('help', () => {
  it.each([
    [],
    ['up'],
    ['demo'],
    ['status'],
    ['kill'],
    ['restart'],
    ['pause'],
    ['resume'],
    ['elect'],
    ['export'],
    ['doctor'],
    ['scenarios'],
    ['simulate'],
    ['bench'],
    ['bench', 'failover'],
  ])('of "%s" begins with three examples', async (...verb) => {
    const { code, out } = await lab([...verb.flat(), '--help']);
    expect(code).toBe(0);
    const [heading, ...lines] = out.trim().split('\n');
    expect(heading).toBe('Examples:');
    expect(lines.slice(0, 3).every((line) => /^ {2}\S/.test(line))).toBe(true);
    expect(out).toContain('Usage: lockstep');
  });
});

it('of a verb in upper case is that of the verb', async () => expect((await lab(['help', 'UP'])).out).toContain('Usage: lockstep up'));

it('tells its version', async () => expect(await lab(['--version'])).toMatchObject({ code: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) }));

it('says which options an experiment does not listen to', async () => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  await lab(['simulate', '--mutex', 'lamport', '--entries', '5', '--tree', 'star', '--links', 'fair-loss']);
  await lab(['search', 'register', '--nodes', '1', '--timers', '1']);
  expect(error.mock.calls).toEqual([
    ['--tree changes nothing here: it is not for lamport'],
    ['--timers changes nothing here: it is not for register'],
  ]);
});

describe('simulate --no-fifo', () => {
  async function simulate(...args: readonly string[]) {
    const error = vi.spyOn(console, 'error').mockReturnValue();
    const log = vi.spyOn(console, 'log').mockReturnValue();
    try {
      await lab(['simulate', '--entries', '30', '--json', ...args]);
      return { result: JSON.parse(log.mock.calls[0]?.[0]), warnings: error.mock.calls.flat() };
    } finally {
      vi.restoreAllMocks();
    }
  }

  it("reorders the messages of Lamport's lock, and the verdict names the broken assumption", async () => {
    const { result, warnings } = await simulate('--mutex', 'lamport', '--no-fifo');
    expect(result.verdicts).toContainEqual(
      expect.objectContaining({ rule: 'mutex.exclusion', verdict: 'expected-violation', detail: expect.stringContaining('not FIFO') }),
    );
    expect(warnings).toEqual([]);
    expect(result.mutex.messagesPerEntry).toBe(12);
    expect(result).toEqual((await simulate('--mutex', 'lamport', '--links', 'fair-loss')).result);
    expect((await simulate('--mutex', 'lamport')).result.mutex.overlaps).toBe(0);
  });

  it('has no effect on other locks, and warns about that', async () => {
    const lossy = ['--mutex', 'ricart-agrawala', '--loss', '0.1'];
    const { result, warnings } = await simulate(...lossy, '--no-fifo');
    expect(result).toEqual((await simulate(...lossy)).result);
    expect(warnings).toEqual([expect.stringContaining('--no-fifo')]);
  });

  it('cannot be combined with --links', async () => {
    const refused = await lab(['simulate', '--mutex', 'lamport', '--no-fifo', '--links', 'perfect']);
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('cannot be used with') });
  });
});

it.each([
  ['simulate', /critical section takes\s+\(default: 20ms\)/],
  ['nemesis', /up to ten minutes\s+\(default: 60s\)/],
  ['profile', /up to ten minutes\s+\(default: 60s\)/],
  ['compare', /each run lasts\s+\(default: 60s\)/],
])('units are said of every default that has one: %s', async (verb, says) => expect((await lab([verb, '--help'])).out).toMatch(says));
