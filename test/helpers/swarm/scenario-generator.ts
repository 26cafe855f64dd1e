/**
 * Random scenario files that draw every setting and every command. Most files describe a small cluster that can work,
 * and some have extreme values. A third slow their time settings down, a third switch algorithms around a fault, a
 * third have live settings, and a sixth duplicate messages on all links. Some have the long stays, slow links or large
 * clusters that the chapters suggest.
 * `test/shared/scenarios/scenario-generator.test.ts` fails if the reader accepts something that is never drawn.
 */
import { stringify } from 'yaml';
import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { pick, type Random, randomInteger, stream } from '../../../shared/core/random.ts';
import { nemesisKinds } from '../../../shared/runtime/faults/nemesis.ts';
import { profiles } from '../../../shared/runtime/faults/profiles.ts';
import { choices, messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { readScenarioSource } from '../../../shared/scenarios/file/source.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';

export interface RandomFile {
  readonly value: Readonly<Record<string, unknown>>;
  readonly toText: () => string;
}

type Values = readonly unknown[];
type Fields = Readonly<Record<string, unknown>>;

const wrongValues: Values = [
  null,
  '',
  'x',
  true,
  -1,
  0.5,
  1e21,
  Number.NaN,
  Infinity,
  [],
  [[]],
  ['x'],
  {},
  { x: 1 },
  'a\nb',
  'é'.repeat(300),
];
const refusedDurations: Values = [0, '1us', '-1us', '1ms', '-1s', '1000000h', '-1000000h', '1000001h', '1,500ms', 5];

/** The random choices of one file. */
export class Dice {
  readonly random: Random;
  readonly #extremeShare: number;
  readonly #refusedShare: number;

  constructor(seed: number, mayBeRefused: boolean, purpose = 'scenario file') {
    this.random = stream(seed, purpose);
    // Most files have few odd values, because a single one can hide all the others: the cluster cannot work, or the
    // file is refused.
    this.#extremeShare = this.pick([0, 0, 0, 0.03, 0.1, 0.3]);
    this.#refusedShare = mayBeRefused ? this.pick([0, 0.01, 0.03, 0.1]) : 0;
  }

  pick = <T>(values: readonly T[]): T => pick(this.random, values);
  chance = (share: number): boolean => this.random() < share;
  integer = (min: number, max: number): number => randomInteger(this.random, min, max);

  /**
   * `extreme` values are valid and cheap to simulate. `refused` values may be mistakes, make the run too large, or need
   * a user's program.
   */
  value(usual: Values, extreme: Values = usual, refused: Values = wrongValues): unknown {
    if (this.chance(this.#refusedShare)) return this.pick(this.chance(0.7) ? refused : wrongValues);
    return this.pick(this.chance(this.#extremeShare) ? extreme : usual);
  }

  /** One of `names`, sometimes in another spelling. */
  word = (names: readonly string[], refused?: Values): unknown =>
    this.value(
      names,
      [...names.map((name) => name.toUpperCase()), ...names.map((name) => name.replaceAll('-', '_'))],
      refused,
    );
  timeout = (...usual: string[]): unknown => this.value(usual, ['1ms', '10s', '1h', '1000000h'], refusedDurations);
  signedTime = (...usual: string[]): unknown =>
    this.value(usual, [0, '1us', '-1us', '-1s', '10s', '1h', '1000000h', '-1000000h'], refusedDurations);
  /** The time between two repetitions. A very short one makes the run too large. */
  period = (...usual: string[]): unknown => this.value(usual, ['50ms', '10s', '1h', '1000000h'], refusedDurations);

  /** Keeps each field with the probability `share`. */
  some = (share: number, fields: Fields): Fields =>
    Object.fromEntries(Object.entries(fields).filter(() => this.chance(share)));
  shuffled = <T>(items: readonly T[]): readonly T[] =>
    items
      .map((item) => [this.random(), item] as const)
      .sort(([a], [b]) => a - b)
      .map(([, item]) => item);
}

/** What the commands of a file can refer to. */
interface Cluster {
  readonly members: readonly string[];
  /** The members, the devices and the ledger. */
  readonly names: readonly string[];
  readonly clock: string;
  readonly election: string | undefined;
  readonly mutex: string | undefined;
}

function drawNodes(
  dice: Dice,
  largeCount: number | undefined,
): Pick<Cluster, 'members' | 'names'> & { readonly field: unknown } {
  const count = dice.pick([1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7]);
  const members = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'p6', 'p7', 'p8', 'p9', 'p10'].slice(
    0,
    largeCount ?? count,
  );
  const refused = [
    0,
    20,
    9_999,
    10_000,
    { kmc: { role: 'device' } },
    { kmc: { role: 'ledger' }, mit: { role: 'ledger' } },
  ];
  if (dice.chance(0.25))
    return {
      members,
      names: members,
      field: dice.value([members.length, members], [members.length > 1 ? members.join(', ') : 1], refused),
    };
  const ids = dice.chance(0.5) ? [...dice.shuffled([0, 1, 2, 3, 7, 50, 100, 9_999]), 20, 30] : undefined;
  const clockOf = (): Fields =>
    dice.some(0.6, {
      offset: dice.signedTime(`${dice.integer(-500, 500)}ms`, `${dice.integer(-500, 500)}ms`, '0ms', '-2 s'),
      drift: dice.value(
        [`${dice.integer(-100, 100)}ppm`, dice.integer(-100, 100)],
        ['500ppm', '-5000ppm', '-999999ppm', '2000000ppm'],
        [1e9, '-1000001ppm'],
      ),
    });
  const others: readonly (readonly [string, string])[] = [
    ...(dice.chance(0.4) ? [['mobile', 'device'] as const] : []),
    ...(dice.chance(0.1) ? [['laptop', 'device'] as const] : []),
    ...(dice.chance(0.6) ? [['ledger', 'ledger'] as const] : []),
  ];
  const described: readonly (readonly [string, Fields])[] = [
    ...members.map((name, i) => {
      const id = ids && { id: dice.value([ids[i]], [ids[i]], [-1, 10_000, 1]) };
      return [name, { ...id, ...dice.some(0.1, { role: dice.word(['member']) }), ...clockOf() }] as const;
    }),
    ...others.map(([name, role]) => [name, { role: dice.word([role]), ...clockOf() }] as const),
  ];
  const forms = [Object.fromEntries(described), described.map(([name, settings]) => ({ name, ...settings }))];
  return { members, names: described.map(([name]) => name), field: dice.value(forms, forms, refused) };
}

function drawElection(dice: Dice, algorithm: string, members: readonly string[]): unknown {
  const ring = dice.shuffled(members);
  const section = {
    algorithm: dice.word([algorithm], ['program']),
    ...dice.some(0.7, { mode: dice.word(algorithm === 'bully' ? ['classic', 'safe', 'safe'] : ['classic'], ['safe']) }),
    ...dice.some(0.3, {
      begins: dice.word(['auto', 'auto', 'manual', 'by-itself', 'when-told']),
      ...(!['bully', 'timed'].includes(algorithm) && {
        ring: dice.value([ring], [ring.join()], [members.slice(1), [...members, 'kmc']]),
      }),
    }),
    ...dice.some(dice.pick([0, 0.2, 0.5]), {
      detector: dice.some(0.7, {
        every: dice.period('100ms', '200ms', '500ms', '1s', '2s'),
        missed: dice.value([2, 3, 4, 5], [1, 100, Number.MAX_SAFE_INTEGER], [0]),
      }),
      listen: dice.timeout('100ms', '300ms', '1s', '3s'),
      answerWithin: dice.timeout('30ms', '80ms', '120ms', '500ms'),
      coordinatorWithin: dice.timeout('150ms', '300ms', '1s', '2s'),
      lease: dice.timeout('500ms', '1s', '2s', '5s'),
    }),
  };
  return dice.chance(0.15) ? dice.word([algorithm], ['program']) : section;
}

function drawMutex(dice: Dice, algorithm: string, members: readonly string[]): unknown {
  const majorities = members.map((_, i) => [...members, ...members].slice(i, i + Math.floor(members.length / 2) + 1));
  const section = {
    algorithm: dice.word([algorithm], ['program']),
    ...dice.some(0.6, {
      think: dice.value(
        ['300ms', '1s', '1s', '2s', '5s', 'saturated', 'off'],
        [0, '1us', '-1s', '1h', '1000000h'],
        refusedDurations,
      ),
    }),
    ...dice.some(dice.pick([0.1, 0.3, 0.6]), {
      hold: dice.value(
        ['50ms', '20ms:100ms', '300ms', '100ms:1500ms'],
        ['10ms', '0s:100ms', '3s', '1h', '0s:1000000h'],
        [...refusedDurations, '2s:1s'],
      ),
      lease: dice.signedTime('300ms', '1s', '3s'),
      idlePause: dice.period('20ms', '50ms', '200ms', '1s'),
      onCrash: dice.word(['block', 'suspect', 'suspect']),
      quorums: dice.value(
        ['grid', majorities, ...(members.length === 7 ? ['plane', 'plane'] : [])],
        [members.map(() => members), members.map(() => ['kmc']), ...(members.length > 1 ? [majorities.join('/')] : [])],
        ['plane', members.map((name) => [name]), members.map(() => [])],
      ),
      yields: dice.value([true, 'on', false, 'off']),
      tree: dice.word(['star', 'binary', 'line']),
      links: dice.word(['perfect', 'perfect', 'fair-loss']),
    }),
  };
  return dice.chance(0.15) ? dice.word([algorithm], ['program']) : section;
}

function drawTuning(dice: Dice): Fields {
  const count = (): unknown => dice.value([1, 2, 3, 8], [1, 30], [0, 10_000, 10_001]);
  const common = (): Fields => ({
    period: dice.period('500ms', '1s', '3s', '5s'),
    settle: dice.signedTime('100ms', '1s', '3s'),
    voidAfter: dice.signedTime('5s', '20s', '1h'),
    rho: dice.value([100, '200ppm', 500], [0, 20, 100_000], [100_001]),
    discipline: dice.word(choices.discipline),
  });
  const share = dice.pick([0.15, 0.4]);
  return dice.some(0.7, {
    cristian: dice.some(share, {
      ...common(),
      samples: count(),
      attempts: count(),
      answerWithin: dice.signedTime('30ms', '100ms', '300ms', '1s'),
      acceptWithin: dice.signedTime('10ms', '100ms', '300ms', '1s'),
      leastDelay: dice.signedTime('0ms', '1ms', '5ms'),
      estimator: dice.word(['single', 'min-rtt', 'intersection']),
    }),
    berkeley: dice.some(share, {
      ...common(),
      probes: count(),
      gather: dice.signedTime('30ms', '100ms', '400ms', '1s'),
      gamma: dice.signedTime('5ms', '100ms', '1s'),
      average: dice.word(['mean', 'gamma', 'median', 'trimmed', 'historical']),
      firstRound: dice.word(['usual', 'mean', 'median']),
    }),
    servers: dice.word(['leader', 'all']),
  });
}

function drawDelay(dice: Dice): unknown {
  const scale = dice.pick([1, 2, 2, 5, 5, 10, 10, 20, 50, 100, 200]);
  const ms = (factor: number): string => `${factor * scale}ms`;
  return dice.value(
    [
      `constant:${ms(dice.integer(1, 4))}`,
      `uniform:${ms(1)}:${ms(dice.integer(2, 4))}`,
      `normal:${ms(2)}:${ms(0.5)}`,
      `exponential:${ms(1)}`,
      `shifted:${ms(1)}:${ms(0.5)}`,
      `pareto:${ms(0.5)}:${dice.pick([1.5, 2.5, 4])}`,
      `trace:${ms(1)}:${ms(4)}:${ms(2)}`,
    ],
    [
      'constant:0ms',
      'constant:1us',
      'constant:2s',
      'constant:1000000h',
      'uniform:0s:3s',
      'uniform:0s:1h',
      'normal:0s:1s',
      'pareto:1us:0.1',
    ],
    ['uniform:2s:1s'],
  );
}

/** For each command, a function that draws a line with it. `linkRules` are the commands that `links` accepts too. */
function commandsFor(
  dice: Dice,
  cluster: Cluster,
): {
  readonly linkRules: readonly (() => string)[];
  readonly others: readonly (() => string)[];
  /** Draws the arguments of a `switch`. */
  readonly choice: () => string;
} {
  const { members, names, clock, election, mutex } = cluster;
  const member = (): string => dice.pick(members);
  const node = (): string => dice.pick(dice.chance(0.7) ? members : names);
  const sides = (count: number): readonly string[] => {
    const chosen = dice.shuffled(names).slice(0, dice.chance(0.7) ? names.length : dice.integer(count, names.length));
    const groups = chosen.slice(0, count).map((name) => [name]);
    for (const name of chosen.slice(count)) dice.pick(groups).push(name);
    return groups.map((group) => group.join());
  };
  const link = (): string =>
    dice.pick([
      'all',
      node(),
      `${node()}:all`,
      `all:${node()}`,
      ...(names.length > 1 ? ['/', ':', '>'].map((sign) => sides(2).join(sign)) : []),
    ]);
  const probability = (): unknown => dice.value([0.01, 0.05, 0.2, 0.5], [0, 1, 0.999, 0.000001], [1.1]);
  const duration = (): unknown =>
    dice.value([`${dice.integer(1, 1_200)}ms`, `${dice.integer(1, 6)}s`, '1s'], ['1us', '20s', '10min'], ['0s', '1h']);
  // A fault without a duration never ends, unless a later command reverts it.
  const lasts = (): string => dice.pick(['', ` ${duration()}`, ` ${duration()}`, ` --for ${duration()}`]);
  const running = messageKinds.filter((kind) =>
    [clock, election, mutex, 'heartbeat'].some((name) => kind.startsWith(`${name}.`)),
  );
  const message = (): string => dice.pick(dice.chance(0.7) ? running : messageKinds);
  const nth = (): string => dice.pick(['', ` --nth ${dice.integer(1, 5)}`]);
  const filter = (): string => (dice.chance(0.25) ? ` --message ${message()}${nth()}` : '');
  const offset = (): unknown =>
    dice.value([`${dice.integer(-900, 900)}ms`, '80ms', '-2s'], ['0ms', '1us', '1h', '-1h'], ['2h']);
  const rate = (): unknown =>
    dice.value(['5ppm', '50ppm', '-80ppm', '500ppm'], ['0ppm', '100000ppm', '-100000ppm'], ['100001ppm']);
  const seed = (): string => dice.pick(['', ` --seed ${dice.integer(0, 9_999)}`]);
  const planLasts = (): string => dice.pick(['', ` --for ${dice.integer(3, 15)}s`, ` --for ${dice.integer(3, 15)}s`]);
  const choice = (): string => {
    const algorithm = dice.pick(choices.election);
    const ofElection = [
      `election=${algorithm}`,
      `--election ${algorithm}`,
      `--mode ${dice.pick(choices.mode)}`,
      '--election bully --mode safe',
    ];
    const parts = [
      [`--clock ${dice.word(choices.clock)}`, `--discipline ${dice.word(choices.discipline)}`],
      [`--mutex ${dice.word([...choices.mutex, 'off'])}`],
      ...(election === undefined ? [] : [ofElection]),
    ];
    return dice
      .shuffled(parts)
      .slice(0, dice.pick([1, 1, 1, 2]))
      .map(dice.pick)
      .join(' ');
  };
  const partitions = [
    () => `partition ${sides(dice.integer(2, Math.min(3, names.length))).join('/')}${lasts()}`,
    () => `partition ${sides(2).join('/')}${lasts()}`,
    () => `partition ${dice.pick([sides(2).join(':'), `${sides(2).join('/')} --one-way`])}${lasts()}`,
  ];
  const linkRules = [
    () => `delay ${link()} ${drawDelay(dice)}${lasts()}${filter()}`,
    ...['lose', 'duplicate', 'reorder', 'corrupt'].map(
      (name) => () => `${name} ${link()} ${probability()}${lasts()}${filter()}`,
    ),
    () => `burst ${link()} ${dice.value([0.01, 0.05], [0, 1])} ${dice.value([0.1, 0.5], [0, 1])}${lasts()}${filter()}`,
    () => `drop ${message()}${dice.pick(['', ` ${link()}`])}${nth()}${dice.pick(['', ` --for ${duration()}`])}`,
    ...(names.length > 1 ? partitions : []),
  ];
  const others = [
    () => `hold ${link()} ${duration()}${filter()}`,
    () => dice.pick([`break ${link()}`, 'heal']),
    ...['kill', 'kill', 'wipe', 'pause', 'pause'].map((name) => () => `${name} ${node()}${lasts()}`),
    () => `${dice.pick(['stop', 'crash'])} ${node()}`,
    () => `${dice.pick(['restart', 'resume', 'thaw', 'steady'])} ${node()}`,
    () => `stall ${node()} ${dice.value(['200ms', '1s', '3s'], ['1us', '60s'], ['61s'])}`,
    () => `slow ${node()} ${dice.value([2, 4, 10], [1, 100], [0, 101])}${lasts()}`,
    () => dice.pick([`step ${node()} ${offset()}`, `step ${node()} ${offset()}`, `leap ${node()}`, 'scramble']),
    () => `flip ${node()} ${dice.value([dice.integer(8, 20)], [0, 31], [32])}`,
    () => dice.pick([`strobe ${node()} ${offset()}${lasts()}`, `freeze ${node()}${lasts()}`]),
    () =>
      dice.pick([
        `drift ${node()} ${rate()}`,
        `wander ${node()} ${rate()}${lasts()}${dice.pick(['', ' seed=7'])}`,
        `sine ${node()} ${rate()} ${dice.pick(['2s', '10s', '10min'])}${lasts()}`,
      ]),
    () => `lie ${node()} ${offset()}${dice.pick(['', ` ${node()}`])}${lasts()}`,
    () => `commit ${node()}`,
    () =>
      `nemesis${seed()}${planLasts()}${dice.pick(['', ` --kinds ${dice.pick(nemesisKinds)},${dice.pick(nemesisKinds)}`])}`,
    () => `profile ${dice.pick(profiles)} ${node()}${seed()}${planLasts()}`,
    ...[1, 2].map(() => () => `switch${dice.chance(0.2) ? ` ${member()}` : ''} ${choice()}`),
    ...(election === undefined
      ? []
      : [1, 2].map(() => () => dice.pick(['elect', `elect ${member()}`, `elect --from ${member()}`]))),
    ...(mutex === undefined ? [] : [() => `enter ${member()}${dice.pick(['', ' --within 5s'])}`]),
  ];
  return { linkRules, others, choice };
}

/**
 * Each time setting of a file: its default in microseconds, and about how often a recovery waits for it. `leastDelay`
 * is left out, because its default is zero.
 */
export const timeSettings: Readonly<Record<string, readonly [defaultUs: number, waits: number]>> = {
  'election.detector.every': [electionDefaults.detector.every, 12],
  'election.listen': [electionDefaults.listen, 2],
  'election.answerWithin': [electionDefaults.answerWithin, 15],
  'election.coordinatorWithin': [electionDefaults.coordinatorWithin, 4],
  'election.lease': [electionDefaults.lease, 2],
  'mutex.think': [mutexDefaults.workload.think as number, 1],
  'mutex.hold': [mutexDefaults.workload.longest, 7],
  'mutex.lease': [mutexDefaults.lease, 2],
  'mutex.idlePause': [mutexDefaults.idlePause, 14],
  'tuning.cristian.period': [cristian.period, 3],
  'tuning.cristian.settle': [cristian.settle, 2],
  'tuning.cristian.answerWithin': [cristian.answerWithin, 8],
  'tuning.cristian.acceptWithin': [cristian.acceptWithin, 0],
  'tuning.cristian.voidAfter': [cristian.voidAfter, 0],
  'tuning.berkeley.period': [berkeley.period, 3],
  'tuning.berkeley.settle': [berkeley.settle, 2],
  'tuning.berkeley.gather': [berkeley.gather, 5],
  'tuning.berkeley.gamma': [berkeley.gamma, 0],
  'tuning.berkeley.voidAfter': [berkeley.voidAfter, 0],
};
export const maxSlowdown = 20;

interface SlowSetting {
  readonly path: string;
  readonly ms: number;
  /** How much longer a recovery can take with this setting. */
  readonly addedMs: number;
}

/** Draws one, a few or all time settings, with a common factor or with one factor each. */
function drawSlowSettings(dice: Dice, cluster: Cluster): readonly SlowSetting[] {
  const factor = (): number => dice.pick([dice.integer(2, maxSlowdown), dice.integer(2, maxSlowdown), maxSlowdown]);
  const common = dice.chance(0.3) ? factor() : undefined;
  const isUsed = (path: string): boolean =>
    path.startsWith('tuning') || cluster[path.startsWith('mutex') ? 'mutex' : 'election'] !== undefined;
  return dice
    .shuffled(Object.entries(timeSettings).filter(([path]) => isUsed(path)))
    .slice(0, dice.pick([1, 2, 2, 4, 8, Infinity]))
    .map(([path, [defaultUs, waits]]) => {
      const ms = ((common ?? factor()) * defaultUs) / 1_000;
      return { path, ms, addedMs: waits * ms };
    });
}

/** Sets the field at `path`. A section that is only the name of an algorithm becomes a mapping. */
function withField(section: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const fields = (typeof section === 'string' ? { algorithm: section } : section) as Fields | null | undefined;
  return { ...fields, [key]: withField(fields?.[key], rest, value) };
}

/**
 * Switches shortly before, during and after a restart or a partition that starts at `at`. `noticeMs` is about how long
 * the nodes need to replace a leader. A switch names a node to reach the leader of one side, who is usually its highest
 * member. Ids may be shuffled, so it may name every member of the side.
 */
function drawSwitchesAroundFault(dice: Dice, cluster: Cluster, at: number, noticeMs: number): readonly TimedLine[] {
  const { choice } = commandsFor(dice, cluster);
  const lasts = dice.integer(noticeMs / 4, 4 * noticeMs);
  const near = (time: number): number =>
    Math.max(0, time + dice.pick([-1, 1]) * dice.integer(0, dice.pick([20, 1_000])));
  const during = (): number => at + dice.integer(Math.min(noticeMs, lasts / 2), lasts);
  const { members, names } = cluster;
  if (members.length < 2 || dice.chance(0.4)) {
    const node = dice.pick([members.at(-1), dice.pick(names)]);
    const fault = dice.pick([
      `restart ${node}`,
      ...['kill', 'kill', 'wipe'].map((verb) => `${verb} ${node} ${lasts}ms`),
    ]);
    const times = dice.shuffled([near(at), Math.max(0, at - 2_000), during(), near(at + lasts)]);
    return [[at, fault], ...times.slice(0, dice.integer(1, 3)).map((time): TimedLine => [time, `switch ${choice()}`])];
  }
  const order = dice.shuffled(members);
  const cut = dice.integer(1, members.length - 1);
  const sides = [order.slice(0, cut), order.slice(cut)];
  const switches = sides.flatMap((side) =>
    Array.from({ length: dice.pick([1, 1, 2]) }, () => [during(), choice()] as const).flatMap(([time, chosen]) =>
      side.map((node): TimedLine => [time, `switch ${node} ${chosen}`]),
    ),
  );
  for (const name of names.slice(members.length)) dice.pick(sides).push(name);
  const restart: readonly TimedLine[] = dice.chance(0.3) ? [[near(at + lasts), `restart ${dice.pick(members)}`]] : [];
  return [[at, `partition ${sides.map(String).join('/')} ${lasts}ms`], ...switches, ...restart];
}

/** A `duplicate` among the other commands is rare, and copies too few messages to change a mean. */
function drawDuplication(seed: number, lastMs: number): readonly string[] {
  const dice = new Dice(seed, false, 'duplication');
  const at = dice.pick([0, dice.integer(0, lastMs)]);
  return dice.chance(1 / 6) ? [`${at}ms duplicate all ${dice.pick([0.2, 0.5, 1])}`] : [];
}

/** Gives a third of the files the waits or the timeout of a live cluster. Their members may start late, or never. */
function drawLiveSettings(dice: Dice, file: Fields, { names }: Cluster): Fields {
  const { election, timeline } = file;
  if (!dice.chance(1 / 3) || !Array.isArray(timeline)) return file;
  const isManual = /manual|when.told/i.test(JSON.stringify(election));
  const settings = dice.some(0.8, {
    waitsForMembers: dice.pick(isManual ? [false, 'off'] : [true, 'on', 'on', 'on']),
    minAnswerWithin: dice.timeout('400ms', '400ms', '800ms', '1600ms'),
  });
  const lateStarts = names
    .filter(() => dice.chance(0.15))
    .map(
      (name) => `0s kill ${name}${dice.pick(['', ` ${dice.integer(1, 20_000)}ms`, ` ${dice.integer(1, 3_000)}ms`])}`,
    );
  return Object.entries(settings).reduce<Fields>(
    (all, [key, value]) => withField(all, ['election', key], value) as Fields,
    {
      ...file,
      lockstep: 5,
      timeline: [...lateStarts, ...timeline],
    },
  );
}

/** Gives a sixth of the files the large drifts of a live cluster, and switches how some synchronise their clocks. */
function drawClockSettings(dice: Dice, file: Fields, lastMs: number): Fields {
  const { nodes, timeline } = file;
  if (!Array.isArray(timeline) || typeof nodes !== 'object' || nodes === null) return file;
  const [from, to] = [dice.integer(0, lastMs), dice.integer(0, lastMs)].sort((a, b) => a - b);
  const switches = [
    ...(dice.chance(0.08) ? [`${from}ms switch --period ${dice.pick(['1s', '2s', '10s'])}`] : []),
    ...(dice.chance(0.08) ? [`${from}ms switch --sync off`, `${to}ms switch --sync on`] : []),
    ...(dice.chance(0.08) ? [`${to}ms switch --rate-correction ${dice.pick(['on', 'off'])}`] : []),
  ];
  const switched = { ...file, timeline: [...timeline, ...switches] };
  if (!dice.chance(1 / 6))
    return dice.chance(0.02) ? (withField(switched, ['tuning', 'drifts'], 'real') as Fields) : switched;
  const drifting = (node: unknown): unknown =>
    typeof node === 'object' ? { ...node, drift: `${dice.integer(-9_000, 9_000)}ppm` } : node;
  const large = {
    ...(withField(switched, ['tuning', 'drifts'], 'large') as Fields),
    nodes: Array.isArray(nodes)
      ? nodes.map(drifting)
      : Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, drifting(node)])),
  };
  return dice.chance(0.2) ? (withField(large, ['tuning', 'berkeley', 'repeatAbove'], '10ms') as Fields) : large;
}

/** The stays in the critical section, and the delays of the links, that the chapters suggest. */
export const chapterHolds = ['800ms', '2s', '5s', '1s:5s'];
export const chapterDelays = ['10ms', '100ms', 'uniform:50ms:300ms', '500ms', '1s'];

function drawChapterSettings(dice: Dice, file: Fields, { mutex }: Cluster): Fields {
  const delayed = dice.chance(0.05) ? { ...file, delay: dice.pick(chapterDelays) } : file;
  if (mutex === undefined || !dice.chance(0.1)) return delayed;
  return withField(delayed, ['mutex', 'hold'], dice.pick(chapterHolds)) as Fields;
}

type TimedLine = readonly [ms: number, command: string];

const drawExpectations = (dice: Dice, { members }: Cluster, version: number): Fields =>
  dice.some(0.4, {
    leader: dice.value([dice.pick(members), 'nobody'], ['NONE'], [9]),
    leaders: dice.value([1], [0], [-1]),
    entries: dice.value([1], [0], [2 ** 53]),
    within: dice.timeout('50ms'),
    verdicts: { 'election.one-leader': dice.word(['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug']) },
    ...(version > 1 && {
      messages: dice.value([{ election: '0:1000' }, { 'bully.ok': 3 }]),
      clocks: { [dice.pick(['all', ...members])]: dice.signedTime('0ms', '100ms') },
    }),
  });

/**
 * With `mayBeRefused`, some files have mistakes, are too large to simulate, or need a user's program. Otherwise every
 * file runs.
 */
export function randomScenarioFile(seed: number, { mayBeRefused = false } = {}): RandomFile {
  const dice = new Dice(seed, mayBeRefused);
  const chapters = new Dice(seed, false, 'settings of the chapters');
  const { field: nodes, ...names } = drawNodes(dice, chapters.chance(0.03) ? chapters.integer(8, 10) : undefined);
  const cluster: Cluster = {
    ...names,
    clock: dice.pick(choices.clock),
    election: dice.chance(0.9) ? dice.pick(['bully', ...choices.election]) : undefined,
    mutex: dice.chance(0.8) ? dice.pick(choices.mutex) : undefined,
  };
  const { members, clock, election, mutex } = cluster;
  const version = dice.pick([1, 2, 2, 2]);
  const { linkRules, others } = commandsFor(dice, cluster);
  const extra = new Dice(seed, false, 'slow settings and switches');
  const slow = extra.chance(1 / 3) ? drawSlowSettings(extra, cluster) : [];
  const addedMs = (prefix: string): number =>
    Math.max(0, ...slow.flatMap(({ path, addedMs: ms }) => (path.startsWith(prefix) ? [ms] : [])));
  const noticeMs = 2_000 + Math.ceil(addedMs('election') / 2_000) * 1_000;
  const switches = extra.chance(1 / 3)
    ? drawSwitchesAroundFault(extra, cluster, extra.integer(noticeMs, 3 * noticeMs), noticeMs)
    : [];
  const spanMs = Math.max(
    dice.pick([20, 30, 30, 40, 60]) * 1_000 + Math.ceil(addedMs('') / 500) * 1_000,
    switches.length === 0 ? 0 : 8 * noticeMs + 10_000,
  );
  // Most timelines leave the second half of the run for the recovery.
  const lastMs = dice.chance(0.8) ? spanMs / 2 : spanMs;
  const timeline = Array.from({ length: dice.pick([0, 1, 1, 2, 2, 3, 4, 6]) }, () => dice.integer(0, lastMs))
    .sort((a, b) => a - b)
    .map(
      (at) =>
        `${dice.value([`${at}ms`, `${at}ms`, `${Math.floor(at / 1_000)}s`], ['0s', '1us', `${spanMs - 1}ms`], ['1h'])} ${dice.pick([...linkRules, ...others])()}`,
    )
    .concat(switches.toSorted(([a], [b]) => a - b).map(([at, command]) => `${Math.round(at)}ms ${command}`))
    .concat(drawDuplication(seed, lastMs));
  const fields = {
    lockstep: dice.value([version], [`${version}`], [8]),
    name: dice.value([`seed-${seed}`], ['X', 7, 'a'.repeat(64)], ['a'.repeat(65)]),
    ...dice.some(0.2, { title: dice.value(['A title'], ['', 't'.repeat(256)], ['t'.repeat(257)]) }),
    ...dice.some(0.9, { seed: dice.value([seed], [0, 2 ** 32 - 1], [2 ** 32]) }),
    nodes,
    ...((clock !== 'berkeley' || dice.chance(0.5)) && { clock: dice.word([clock], ['program']) }),
    ...dice.some(0.4, { tuning: drawTuning(dice) }),
    ...(election === undefined
      ? dice.some(0.5, { election: 'off' })
      : { election: drawElection(dice, election, members) }),
    ...(mutex === undefined ? dice.some(0.5, { mutex: 'off' }) : { mutex: drawMutex(dice, mutex, members) }),
    ...dice.some(0.2, { fencing: dice.value([true, 'on', false, 'off']) }),
    ...dice.some(0.7, { delay: dice.chance(0.05) ? dice.pick(['none', '10ms']) : drawDelay(dice) }),
    ...dice.some(0.3, { loss: dice.value([0, 0.01, '2%', 0.05, 0.2], [0.5, 1, 0.999, 0.000001], [1.1]) }),
    ...dice.some(0.15, {
      links: dice.value([Array.from({ length: dice.pick([1, 1, 2]) }, () => dice.pick(linkRules)())]),
    }),
    span: dice.value([`${spanMs / 1_000}s`], timeline.length === 0 ? [0, '1us', '1s'] : [`${spanMs}ms`], [
      '-1s',
      '1000h',
      '1000000h',
    ]),
    timeline: dice.value([timeline]),
    ...dice.some(0.15, { expect: drawExpectations(dice, cluster, version) }),
  };
  const slowed = slow.reduce<Fields>(
    (all, { path, ms }) => withField(all, path.split('.'), `${ms}ms`) as Fields,
    drawClockSettings(new Dice(seed, false, 'clock settings'), drawChapterSettings(chapters, fields, cluster), lastMs),
  );
  const value =
    election === undefined ? slowed : drawLiveSettings(new Dice(seed, false, 'live settings'), slowed, cluster);
  const isJson = dice.chance(0.2);
  return {
    value,
    toText: () => (isJson ? JSON.stringify(value, undefined, 2) : stringify(value, { aliasDuplicateObjects: false })),
  };
}

/** A random file that runs, and the scenario that the reader makes of it. */
export function randomScenario(seed: number): { readonly text: string; readonly scenario: Scenario } {
  const text = randomScenarioFile(seed).toText();
  const read = readScenarioSource(Buffer.from(text), `seed-${seed}.yaml`);
  if (!read.ok) throw new Error(`${read.error}\n${text}`);
  return { text, scenario: read.scenario };
}
