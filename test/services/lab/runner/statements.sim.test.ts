/**
 * What the summary of `run` says about order and waits. `checkStatements` compares each run with its history, and
 * carries out what is said to end a wait.
 */
import { describe, expect, it } from 'vitest';
import { drawChapterScenario } from '../../../helpers/swarm/chapter-scenario.ts';
import { checkStatements } from '../../../helpers/swarm/statement-oracle.ts';
import { checkSummary } from '../../../helpers/swarm/summary-oracle.ts';

const check = (nodes, span, timeline, ...settings) =>
  checkStatements(
    ['lockstep: 5', 'name: a', `nodes: [${nodes}]`, `span: ${span}`, `timeline: [${timeline}]`, ...settings].join('\n'),
  );
const bully = 'election: bully';

// Seed 15 has a short stall within a long one.
it.each([3, 4, 5, 6, 7, 8, 15])('says only what is true in the run of seed %i', (seed) => {
  expect(checkStatements(drawChapterScenario(seed)).lines).not.toEqual([]);
});

describe('the lines', () => {
  const secondCrash = () =>
    check(
      'p1, p2, p3, p4',
      '5s',
      '2s kill p4, 2.1s elect p1, 2.15s kill p3',
      'election: { algorithm: bully, begins: manual }',
      'delay: 10ms',
    );

  it('keep a crash during an election in its place', () =>
    expect(secondCrash().lines.slice(1, 5)).toEqual([
      '2.000 s  > kill p4',
      '2.100 s  > elect p1',
      expect.stringMatching(/^2.100 s {2}Election: /),
      '2.150 s  > kill p3',
    ]));

  it.each([
    ['an untrue crash', (lines) => lines.toSpliced(2, 0, '2.000 s  p3 crashed')],
    ['an untrue end of a pause', (lines) => lines.toSpliced(2, 0, '2.000 s  p4 resumed')],
    ['another order', (lines) => lines.toReversed()],
    ['a missing command', (lines) => lines.filter((line) => !line.includes('> elect'))],
    ['a missing leader', (lines) => lines.slice(1)],
  ])('are refused by the oracle if they have %s', (_, change) => {
    const { lines, run } = secondCrash();
    expect(() => checkSummary(change(lines), run, [])).toThrow();
  });

  it('let a paused node become the leader only after it has resumed', () => {
    const { lines } = check('a, b, c', '6s', '2s pause c --for 1s', bully);
    expect(lines.filter((line) => /pause|resumed|term 2/.test(line))).toEqual([
      '2.000 s  > pause c 1s',
      '2.858 s  b became the leader (term 2)',
      '3.000 s  c resumed',
      '3.000 s  c became the leader (term 2)',
    ]);
  });

  it.each([
    ['2s pause a --for 5s, 4s kill a', []],
    ['2s kill a, 3s pause a --for 1s, 5s slow a 2, 6s stall a 1s', []],
    ['2s pause a --for 5s, 3s resume a', []],
    ['2s pause a --for 5s, 3s restart a', []],
    ['2s pause a --for 1s, 2.5s pause a', []],
    ['2s stall a 5s, 3s stall a 1s', ['7.000 s  a resumed']],
    ['2s stall a 1s, 2.1s stall a 1s', ['3.100 s  a resumed']],
    ['2s pause a --for 1s, 2.5s pause a, 3.1s resume a', []],
    ['2s stall a 5s, 3s pause a --for 1s', ['7.000 s  a resumed']],
    ['2s stall a 2s, 3s pause a --for 2s', ['5.000 s  a resumed']],
    ['2s partition a/b --for 5s, 3s heal', []],
    ['2s partition a/b --for 5s', ['7.000 s  The partition ended']],
  ])('tell the ends of %s as they happened', (timeline, told) => {
    const { lines } = check('a, b, c', '10s', timeline, bully);
    expect(lines.filter((line) => / (?:resumed|ended)$/.test(line))).toEqual(told);
  });

  it.each([
    ['links: [partition a/b]', /> heal \(as configured, a is cut off from b\)$/],
    ['loss: 0.01', /> heal \(as configured, 1 % of traffic between all nodes is lost\)$/],
    ['links: [delay a/b constant:5ms]', /> heal$/],
  ])('say what heal leaves of %s', (setting, line) =>
    expect(check('a, b', '3s', '2s heal', bully, setting).lines).toContainEqual(expect.stringMatching(line)),
  );

  it('have each entry that a command asked for, and count the others', () => {
    const { lines } = check('a, b', '9s', '4s enter a', 'mutex: { algorithm: central, hold: 100ms, think: 1s }');
    expect(lines.map((line) => line.replace(/^\S+ s {2}/, ''))).toEqual([
      '> enter a',
      'a entered the critical section',
      expect.stringMatching(/^a left/),
      expect.stringMatching(/^In all, nodes entered/),
    ]);
  });
});

describe('the end', () => {
  const held = (algorithm, more = '') => `mutex: { algorithm: ${algorithm}, hold: 800ms, ${more} }`;
  const queue = '3s enter a, 3.3s enter b, 3.4s enter c';

  it('names a fixed coordinator that is down', () => {
    const { end, promise } = check('a, b, c', '15s', '3s kill c, 4s enter a, 4.5s enter b', 'mutex: central');
    expect(end).toMatch(
      /a and b are waiting for GRANT from c, which is down\. There is no election.* only when c restarts/,
    );
    expect(promise).toBe('restart');
  });

  it('promises no new token if no leader can come', () => {
    const mutex = 'mutex: { algorithm: token-ring, hold: 2s }';
    const { end, promise } = check('a, b, c', '10s', '2s enter c, 3s kill c, 4s enter a', mutex);
    expect(end).toMatch(/lost with c, which is down.* no election, so no node replaces the leader, c/);
    expect(promise).toBe('restart');
  });

  it('names a stalled node after the end of a shorter stall', () => {
    const mutex = 'mutex: { algorithm: ricart-agrawala, think: off }';
    const { end } = check('a, b', '5s', '1s stall a 20s, 2s stall a 1s, 4s enter b', mutex);
    expect(end).toMatch(/b is waiting for REPLY from a, which is paused/);
  });

  it('names a paused holder', () => {
    const { end, promise } = check('a, b, c, d', '12s', `${queue}, 3.5s pause a`, bully, held('central'));
    expect(end).toMatch(/d is waiting for RELEASE from a, which is paused\..* b and c are waiting for GRANT from d\./);
    expect(promise).toBe('return');
  });

  it.each([
    ['lease', held('central-lease'), 'a'],
    ['suspicion', held('central', 'onCrash: suspect'), 'a'],
    ['suspicion', held('lamport', 'onCrash: suspect'), 'a'],
    ['restart', held('maekawa'), 'a'],
    ['token', held('suzuki-kasami'), 'a'],
    ['election', held('central'), 'd'],
    ['token', held('raymond', 'tree: star'), 'a'],
    // The new token cannot pass the root of the tree.
    [undefined, held('raymond'), 'a'],
    [undefined, held('central', 'links: fair-loss'), 'a'],
  ])('promises %s after one crash under %s', (promise, mutex, victim) =>
    expect(check('a, b, c, d', '3.7s', `${queue}, 3.6s kill ${victim}`, bully, mutex).promise).toBe(promise),
  );

  it('promises no election without a majority', () => {
    const safe = 'election: { algorithm: bully, mode: safe }';
    const { end } = check('a, b', '8s', '3s kill b, 4s enter a', safe, 'mutex: central');
    expect(end).toMatch(/no coordinator.* Active fault: b is down\.$/);
  });

  it('promises nothing while the RELEASE of a crashed node is on its way', () => {
    const { end } = check('a, b', '9.5s', '6s enter a, 9s kill a', held('central'), 'delay: 1s');
    expect(end).toBe('At the end: b is waiting for RELEASE from a, which is down.');
  });

  it('names both nodes that are down', () => {
    const { end } = check('a, b, c, d', '10s', `${queue}, 3.6s kill a, 4s kill b`, bully, held('central'));
    expect(end).toMatch(/c is waiting for GRANT from d\. Active faults: a and b are down\.$/);
  });

  it.each(['c/a,b', 'c:a,b'])('names the partition %s beside a crash', (sides) => {
    const timeline = `2s kill c, 3s enter a, "2500ms partition ${sides}"`;
    expect(check('a, b, c', '8s', timeline, 'mutex: ricart-agrawala').end).toMatch(
      /a is waiting for REPLY from c.* Active faults: c is down; the network is partitioned\.$/,
    );
  });

  it('names a holder that is cut off', () => {
    const { end } = check('a, b, c, d', '4s', `${queue}, "3.5s partition a/b,c,d"`, held('central'));
    expect(end).toMatch(
      /d is waiting for RELEASE from a; b and c are waiting for GRANT from d\. Active fault: .* partitioned/,
    );
  });

  it('names a lost RELEASE', () => {
    const mutex = held('central', 'links: fair-loss');
    const { end } = check('a, b, c, d', '4s', `${queue}, 3.5s drop central.release`, mutex);
    expect(end).toBe('At the end: d is waiting for RELEASE from a; b and c are waiting for GRANT from d.');
  });

  it('leaves out a peer that the lock skips', () => {
    const mutex = 'mutex: { algorithm: ricart-agrawala, hold: 2s, onCrash: suspect }';
    const { end } = check('a, b, c', '9s', '2s kill a, 5s enter b, 6s enter c, 8500ms enter b', bully, mutex);
    expect(end).toBe('At the end: c is inside. b is waiting for REPLY from c. Active fault: a is down.');
  });

  it('reports no loss of a token that only a crashed node knew', () => {
    const timeline = '"2s partition c/a,b,d --for 3s", 4.5s kill c';
    expect(check('a, b, c, d', '7s', timeline, bully, 'mutex: suzuki-kasami').end).toBe('');
  });

  it.each(['3.1s', '3.2s'])('leaves out a permission that a restart has given back, for a request at %s', (time) => {
    const timeline = `2s enter b, 3s kill c, ${time} enter a, 3.15s restart b`;
    const { end } = check('a, b, c', '3.6s', timeline, 'mutex: roucairol-carvalho', 'delay: 100ms');
    expect(end).not.toContain('from b');
  });

  it('explains the old lock while only a crashed leader knows of a switch', () => {
    const timeline = '6s enter a, 6.1s enter b, 6.5s switch --mutex raymond, 6.51s kill c';
    const { end } = check('a, b, c', '6.52s', timeline, bully, held('ricart-agrawala'), 'delay: 100ms');
    expect(end).toContain('b is waiting for REPLY from a');
  });

  it('names those who wait when no fault is active', () =>
    expect(check('a, b, c, d', '3.5s', queue, bully, held('central')).end).toMatch(
      /a is inside.* b and c are waiting/,
    ));

  it('says that a wait has no end only of the nodes that need the crashed one', () => {
    const { end } = check(
      'a, b, c, d, e, f, g',
      '9s',
      '4s kill a',
      'mutex: { algorithm: raymond, hold: 500ms, think: saturated }',
    );
    expect(end).toMatch(/from a, which is down\. There is no timeout.* a restarts\. .* waiting for the TOKEN\.$/);
  });
});
