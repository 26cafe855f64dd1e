/** Usage errors and help of the command line. */

import { devNull } from 'node:os';
import { Command } from 'commander';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { commandSources } from '../../../../services/lab/commands/index.ts';
import { helpTopics } from '../../../../services/lab/help/help.ts';
import { runLab } from '../../../../services/lab/program.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { linkCommandNames, nodeCommandNames } from '../../../../shared/runtime/faults/types.ts';

async function lockstep(
  args: readonly string[],
): Promise<{ readonly code: number | undefined; readonly out: string; readonly err: string }> {
  const output = { out: '', err: '' };
  const collect = (stream: keyof typeof output) => (text: string) => {
    output[stream] += text;
  };
  return { code: await runLab(args, { out: collect('out'), err: collect('err') }), ...output };
}

describe('a usage error has exit code 2 and explains the correct usage', () => {
  it.each<[string[], string]>([
    [['kil', 'master'], 'Did you mean kill?'],
    [['help', 'frobnicate'], "unknown command 'frobnicate'"],
    [['help', 'kil'], 'Did you mean kill?'],
    [['KILL'], "missing required argument 'node'"],
    [['run', 'berkely-four'], 'Did you mean berkeley-four?'],
    [['run', 'nothing-like-it'], 'See npx lockstep scenarios.'],
    [['step', 'kmc', '--jsn'], "unknown option '--jsn'"],
    [['switch'], 'choose what to switch'],
    [['kill'], "missing required argument 'node'"],
    [['kill', 'a', '3s', 'b'], 'write kill NODE [TIME]'],
    [['kill', 'kmc', '--for', '11', 'min'], '11min'],
    [['up', '--nodes', '0'], 'Give a whole number from 1 to 50.'],
    [['up', '--nodes', 'many'], 'Give a whole number from 1 to 50.'],
    [['up', '--clock', 'sundial'], 'Allowed choices are cristian, berkeley, program.'],
    [['up', '--election', 'raft'], `Allowed choices are ${electionNames.join(', ')}, program.`],
    [
      ['up', '--election', 'ring', '--mode', 'safe'],
      'MODE=safe cannot be used with ELECTION=ring: only bully has a safe variant',
    ],
    [['up', '--mode', 'bold'], 'Allowed choices are classic, safe.'],
    [['up', '--console-port', '99999'], 'Give a whole number from 0 to 65535.'],
    [['simulate'], 'choose what to measure: --clock, --election or --mutex'],
    [
      ['simulate', '--clock', 'berkeley', '--election', 'bully'],
      "'--clock <algorithm>' cannot be used with option '--election <name>'",
    ],
    [['simulate', '--election', 'ring', '--mode', 'safe'], 'only bully has a safe variant'],
    [['simulate', '--election', 'bully', '--nodes', '5', '--down', '6'], 'there is no member 6: the ids are 1 to 5'],
    [
      ['simulate', '--election', 'bully', '--down', '5', '--initiators', '5'],
      '5 is down, so it cannot start an election',
    ],
    [['simulate', '--election', 'bully', '--down', 'five'], 'Give ids, such as 5 or 6,7,8.'],
    [
      ['simulate', '--election', 'bully', '--nodes', '1', '--down', '1'],
      'at least one member must be running to start the election',
    ],
    [
      ['simulate', '--clock', 'berkeley', '--runs', '1000000', '--for', '1h'],
      'the limit is 200 million; lower --runs, --nodes or --for',
    ],
    [['simulate', '--clock', 'cristian', '--nodes', '1000', '--for', '240h'], 'this experiment is too large'],
    [['simulate', '--election', 'bully', '--nodes', '1000', '--runs', '1000'], 'this experiment is too large'],
    [['simulate', '--election', 'ring', '--nodes', '100', '--for', '10h'], 'this experiment is too large'],
    [
      ['simulate', '--mutex', 'central', '--entries', '1000000', '--runs', '100'],
      'lower --runs, --nodes, --entries, --section or --think',
    ],
    [['simulate', '--mutex', 'raymond', '--nodes', '100', '--think', '10h'], 'this experiment is too large'],
    [['export'], 'choose a format: --report, --offsets, --jsonl, --csv, --shiviz, --tsviz, --mermaid, --svg'],
    [['export', '--shiviz', '--jsonl'], "'--jsonl' cannot be used with option '--shiviz'"],
    [['status', '--wach'], 'Did you mean --watch?'],
    [['replay', 'nothing.jsonl'], 'cannot read nothing.jsonl'],
    [
      ['replay', 'README.md'],
      'README.md, line 1: this is not a history event as written by run --history (it is not JSON)',
    ],
    [['diff', devNull, devNull], `${devNull} is empty`],
    [['lose', 'kmc/mit', '0.1', '--nth', '2'], '--nth needs the kind of message to count, as in --message bully.ok'],
  ])('%o', async (args, expected) => {
    const { code, out, err } = await lockstep(args);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(expected);
    expect(err).not.toMatch(/^\s+at /m);
  });

  it('no command', async () => {
    const { code, err } = await lockstep([]);
    expect(code).toBe(2);
    expect(err).toContain('Usage: lockstep COMMAND [options]');
  });
});

it.each(commandSources)(
  'the module listed for $commands registers exactly these commands',
  async ({ commands, register }) => {
    const program = new Command();
    (await register())(program);
    expect(program.commands.map((command) => command.name())).toEqual(commands);
  },
);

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
  ])('of "%s" begins with examples', async (...command) => {
    const { code, out } = await lockstep([...command.flat(), '--help']);
    expect(code).toBe(0);
    const [heading, ...lines] = out.trim().split('\n');
    expect(heading).toBe('Examples:');
    // These two have only the option --json, so there is no third way to call them.
    const count = ['demo', 'doctor'].includes(command.flat().join()) ? 2 : 3;
    expect(lines.slice(0, count).every((line) => /^ {2}\S/.test(line))).toBe(true);
    expect(out).toContain('Usage: lockstep');
  });
});

describe('the lists of commands', () => {
  const listedIn = (text) => [...text.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name);
  const longestLineOf = (text) => Math.max(...text.split('\n').map(({ length }) => length));
  const faults = commandSources
    .filter(({ heading }) => heading.startsWith('Faults'))
    .flatMap(({ commands }) => commands);

  it.each([['help'], ['HELP'], ['--help'], []])('"%s" fits in 40 lines of 100 columns', async (...args) => {
    const { out, err } = await lockstep(args.flat());
    const text = out + err;
    expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
    expect(longestLineOf(text)).toBeLessThanOrEqual(100);
    expect(listedIn(text)).toEqual(expect.arrayContaining(['up', 'kill', 'new', 'check', 'grade']));
    expect(text).toMatch(/help faults .*\n.*help all /);
    expect(text, 'a command has no description').not.toMatch(/^ {2}\w+ *$/m);
  });

  it('help all has every command', async () => {
    const { code, out } = await lockstep(['help', 'ALL']);
    expect(code).toBe(0);
    expect(listedIn(out)).toEqual(expect.arrayContaining(commandSources.flatMap(({ commands }) => commands)));
    expect(longestLineOf(out)).toBeLessThanOrEqual(100);
  });

  it('help faults has every fault, no other command, and what undoes what', async () => {
    const { code, out } = await lockstep(['help', 'faults']);
    expect(code).toBe(0);
    expect(listedIn(out.slice(0, out.indexOf('Arguments:')))).toEqual(faults);
    expect(faults).toEqual(expect.arrayContaining([...nodeCommandNames, ...linkCommandNames]));
    expect(out).toMatch(/restart +undoes kill, crash, stop and wipe/);
    expect(longestLineOf(out)).toBeLessThanOrEqual(100);
  });

  it('no command has the name of a topic', () =>
    expect(commandSources.flatMap(({ commands }) => commands).filter((name) => helpTopics.has(name))).toEqual([]));
});

it('help accepts a command in upper case', async () =>
  expect((await lockstep(['help', 'UP'])).out).toContain('Usage: lockstep up'));

it('--version prints the version', async () =>
  expect(await lockstep(['--version'])).toMatchObject({ code: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) }));

it('warns about options that have no effect on an experiment', async () => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  await lockstep(['simulate', '--mutex', 'lamport', '--entries', '5', '--tree', 'star', '--links', 'fair-loss']);
  await lockstep(['search', 'register', '--nodes', '1', '--timers', '1']);
  expect(error.mock.calls).toEqual([
    ['--tree has no effect here: it does not apply to lamport'],
    ['--timers has no effect here: it does not apply to register'],
  ]);
});

describe('simulate --links fair-loss', () => {
  async function simulate(...args: readonly string[]) {
    const error = vi.spyOn(console, 'error').mockReturnValue();
    const log = vi.spyOn(console, 'log').mockReturnValue();
    try {
      await lockstep(['simulate', '--entries', '30', '--json', ...args]);
      return { result: JSON.parse(log.mock.calls[0]?.[0]), warnings: error.mock.calls.flat() };
    } finally {
      vi.restoreAllMocks();
    }
  }

  it("reorders the messages of Lamport's lock, and the verdict names the broken assumption", async () => {
    const { result, warnings } = await simulate('--mutex', 'lamport', '--links', 'fair-loss');
    expect(result.verdicts).toContainEqual(
      expect.objectContaining({
        rule: 'mutex.exclusion',
        verdict: 'expected-violation',
        detail: expect.stringContaining('not FIFO'),
      }),
    );
    expect(warnings).toEqual([]);
    expect(result.mutex.messagesPerEntry).toBe(12);
    expect((await simulate('--mutex', 'lamport')).result.mutex.overlaps).toBe(0);
  });
});

it.each([
  ['simulate', /critical section takes\s+\(default: 20ms\)/],
  ['nemesis', /up to ten minutes\s+\(default: 60s\)/],
  ['profile', /up to ten minutes\s+\(default: 60s\)/],
  ['compare', /each run lasts\s+\(default: 60s\)/],
])('the help of %s gives the unit of a default', async (command, expected) =>
  expect((await lockstep([command, '--help'])).out).toMatch(expected),
);
