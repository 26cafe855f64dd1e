/** Random scenario files: every field with usual values, with extreme ones, and with mistakes. */
import { stringify } from 'yaml';
import { stream } from '../../shared/random.ts';
import { choices } from '../../shared/wire.ts';

const extremeDurations = [0, '1us', '-1us', '1ms', '-1s', '10s', '1h', '1000000h', '-1000000h'];
const wrongDurations = ['1000001h', '1,500ms', 5];
const wrongValues = [
  null,
  '',
  'x',
  true,
  -1,
  0.5,
  1e21,
  Number.NaN,
  Number.POSITIVE_INFINITY,
  [],
  [[]],
  ['x'],
  {},
  { x: 1 },
  'a\nb',
  'é'.repeat(300),
];

export function randomScenarioFile(seed: number) {
  const random = stream(seed, 'scenario file');
  const pick = (values) => values[Math.floor(random() * values.length)];
  const chance = (share) => random() < share;
  // Most files have few odd values, because a single refused one hides all the others from the simulator.
  const extremeShare = pick([0, 0.05, 0.15, 0.4]);
  const wrongShare = pick([0, 0, 0, 0, 0.05]);
  const value = (usual, extreme = usual, wrong = wrongValues) =>
    pick(chance(wrongShare) ? pick([wrong, wrongValues]) : chance(extremeShare) ? extreme : usual);
  const word = (names) => value(names, [...names.map((name) => name.toUpperCase()), ...names.map((name) => name.replaceAll('-', '_'))]);
  const time = (...usual) => value(usual, extremeDurations, wrongDurations);
  const some = (share, fields) => Object.fromEntries(Object.entries(fields).filter(() => chance(share)));
  const shuffled = (items) =>
    items
      .map((item) => [random(), item])
      .sort(([a], [b]) => a - b)
      .map(([, item]) => item);

  const members = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'p6', 'p7'].slice(0, pick([1, 2, 3, 3, 4, 5, 7]));
  const ids = shuffled([0, 1, 2, 3, 7, 50, 100, 9_999]);
  const clockOf = () =>
    some(0.5, {
      offset: time('0ms', '480ms', '-2 s'),
      drift: value(['80ppm', '-60ppm', 0], ['-999999ppm', '500ppm', '2000000ppm', 1e9], ['-1000001ppm']),
    });
  const described = [
    ...members.map((name, i) => [name, { id: value([ids[i]], [ids[i]], [-1, 10_000, 1]), ...clockOf() }]),
    ...(chance(0.4) ? [['mobile', { role: word(['device']), ...clockOf() }]] : []),
    ...(chance(0.5) ? [['ledger', { role: word(['ledger']), ...clockOf() }]] : []),
  ];
  const nodes = value(
    [members.length, members, Object.fromEntries(described), Object.fromEntries(described), described.map(([name, rest]) => ({ name, ...rest }))],
    [20, 9_999, members.map((name) => name.toUpperCase()), { kmc: { role: 'device' } }, { kmc: { role: 'ledger' }, mit: { role: 'ledger' } }],
    [0, 10_000],
  );

  const electionName = pick(choices.election);
  const election = {
    algorithm: word([electionName]),
    ...some(0.4, {
      mode: word(electionName === 'bully' ? choices.mode : ['classic']),
      begins: word(['by-itself', 'when-told']),
      ...(['bully', 'timed'].includes(electionName) || {
        ring: value([shuffled(members)], [shuffled(members).join()], [members.slice(1), [...members, 'kmc']]),
      }),
    }),
    ...some(0.2, {
      detector: some(0.8, { every: time('100ms', '500ms'), missed: value([2, 5], [1, Number.MAX_SAFE_INTEGER], [0]) }),
      listen: time('300ms', '1s'),
      answerWithin: time('80ms', '120ms'),
      coordinatorWithin: time('300ms', '1s'),
      lease: time('1s', '2s'),
    }),
  };
  const mutex = {
    algorithm: word(choices.mutex),
    ...some(0.3, {
      think: value(['500ms', 'saturated', 'off'], extremeDurations),
      hold: value(['20ms', '20ms:100ms'], [...extremeDurations, '0s:1000000h'], ['2s:1s']),
      lease: time('1s', '3s'),
      idlePause: time('20ms', '200ms'),
      onCrash: word(['block', 'suspect']),
      quorums: value(
        ['grid', members.map(() => members)],
        ['plane', members.map(() => ['kmc'])],
        [members.map((name) => [name]), members.map(() => [])],
      ),
      yields: value([true, 'on', 'off']),
      tree: word(['star', 'binary', 'line']),
      links: word(['perfect', 'perfect', 'fair-loss']),
    }),
  };
  const count = () => value([1, 3, 8], [1, 100, 10_000], [0, 10_001]);
  const clockSettings = () => ({
    period: time('1s', '3s'),
    settle: time('100ms', '1s'),
    voidAfter: time('5s', '1h'),
    rho: value([100, 500], [0, 100_000], [100_001]),
    discipline: word(choices.discipline),
  });
  const tuning = some(0.7, {
    cristian: some(0.3, {
      ...clockSettings(),
      samples: count(),
      attempts: count(),
      answerWithin: time('100ms', '300ms'),
      acceptWithin: time('10ms', '300ms'),
      leastDelay: time('0ms', '1ms'),
      estimator: word(['single', 'min-rtt', 'intersection']),
    }),
    berkeley: some(0.3, {
      ...clockSettings(),
      probes: count(),
      gather: time('100ms', '400ms'),
      gamma: time('5ms', '1s'),
      average: word(['mean', 'gamma', 'median', 'trimmed', 'historical']),
    }),
    servers: word(['leader', 'all']),
  });

  const delay = () =>
    value(
      ['constant:10ms', 'uniform:1ms:20ms', 'normal:10ms:2ms', 'exponential:5ms', 'shifted:2ms:3ms', 'pareto:2ms:2', 'trace:1ms:9ms:4ms'],
      ['none', 'constant:1us', 'constant:0ms', 'constant:2s', 'constant:1000000h', 'uniform:0s:1h', 'normal:0s:1s', 'pareto:1us:0.1'],
      ['uniform:2s:1s'],
    );
  const share = () => value([0, 0.05, 0.2], [1, 0.999, 0.000001], [1.1]);
  const node = () => pick(members);
  const link = () => pick(['all', `${node()}:all`, ...members.slice(1, 2).map((other) => `kmc/${other}`)]);
  const faultTime = () => value(['500ms', '2s'], ['1us', '10min'], ['0s', '1h']);
  const durationSuffix = () => pick(['', ` ${faultTime()}`, ` --for ${faultTime()}`]);
  const linkFaults = [
    () => `delay ${link()} ${delay()}`,
    () => `lose ${link()} ${share()}`,
    () => `duplicate ${link()} ${share()}`,
    () => `corrupt ${link()} ${share()}`,
    ...(members.length > 1 ? [() => `partition kmc / ${members.slice(1).join(', ')}`] : []),
  ];
  const file = {
    lockstep: value([1, 2], ['1'], [3]),
    name: value(['random'], ['X', 7, 'a'.repeat(64)], ['a'.repeat(65)]),
    nodes,
    span: value(['6s', '8 s'], [0, '1us', '1000h', '1000000h', '20s'], ['-1s']),
    ...some(0.7, { election: value([election, election, electionName], ['off']), mutex: value([mutex, mutex, mutex.algorithm], ['off']) }),
    ...some(0.4, {
      title: value(['A title'], ['', 't'.repeat(256)], ['t'.repeat(257)]),
      seed: value([seed], [0, 2 ** 32 - 1], [2 ** 32]),
      clock: word(choices.clock),
      tuning,
      fencing: value([true, 'on', 'off']),
      delay: delay(),
      loss: share(),
      expect: some(0.5, {
        leader: value([node(), 'nobody'], ['NONE'], [9]),
        leaders: value([1], [0], [-1]),
        entries: value([1], [0], [2 ** 53]),
        verdicts: value([{ 'election.one-leader': 'expected-violation' }]),
      }),
    }),
    ...(chance(0.2) && { links: value([[pick(linkFaults)()]]) }),
  };
  const commands = [
    ...linkFaults.map((fault) => () => fault() + durationSuffix()),
    () => `${pick(['kill', 'wipe', 'pause', 'freeze'])} ${node()}${durationSuffix()}`,
    () => `${pick(['stop', 'restart', 'resume', 'thaw', 'crash', 'commit'])} ${node()}`,
    () => `${pick(['step', 'lie'])} ${node()} ${time('300ms', '-1s')}`,
    () => 'heal',
    () => `nemesis --seed ${seed} --for 3s`,
    () => `switch --clock ${word(choices.clock)}`,
    () => `switch --mutex ${word(choices.mutex)}`,
    ...(file.election && file.election !== 'off' ? [() => `elect ${node()}`, () => `switch --election ${word(choices.election)}`] : []),
    ...(file.mutex && file.mutex !== 'off' ? [() => `enter ${node()}`] : []),
  ];
  const timeline = Array.from(
    { length: pick([0, 0, 1, 2, 4]) },
    () => `${value(['1s', '2500ms', '3s', '5s'], ['0s', '1us', '6s'], ['1h'])} ${pick(commands)()}`,
  );
  const whole = { ...file, timeline: value([timeline]) };
  return { value: whole, text: chance(0.2) ? JSON.stringify(whole, undefined, 2) : stringify(whole, { aliasDuplicateObjects: false }) };
}
