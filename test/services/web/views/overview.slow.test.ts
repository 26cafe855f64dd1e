/**
 * What the Overview shows of simulated runs: the timeouts, and the last election of every
 * algorithm.
 */

import { describe, expect, it } from 'vitest';
import { sidesOf } from '../../../../services/web/components/leader/leader-layout.ts';
import { timeLeft } from '../../../../services/web/components/leader/timeouts.ts';
import { lockLineOf, verdictLineOf } from '../../../../services/web/data/analysis/summary-lines.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../../services/web/data/state/store.ts';
import { layOutInGroups, stepsFor } from '../../../../shared/diagrams/in-groups.ts';
import { textWidth } from '../../../../shared/diagrams/labels.ts';
import { describeChange } from '../../../../shared/monitor/sentences/changes.ts';
import { describeStep } from '../../../../shared/monitor/steps/arrows.ts';
import { electionDiagramOf, isStartUp, selectMessages } from '../../../../shared/monitor/steps/election/diagram.ts';
import { briefResultOf, describeOutcome } from '../../../../shared/monitor/steps/election/facts.ts';
import { switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { storeAfter } from '../../../helpers/browser/simulated-store.ts';

it('blames no fault while the nodes start', () => {
  expect(verdictLineOf(storeAfter(0.1).state).tone).not.toBe('warn');
});

it.each([
  [[], 120],
  [['30s kill master'], 120],
  [['120s kill master'], 180],
  [['590s kill master'], 600],
])('lets the home page’s run with %j last %i seconds', (edits, spanS) => {
  const cluster = new SimulatedCluster(prepareExperiment({ scenario: homeScenario.name, edits }, [homeScenario]));
  expect(cluster.run.scenario.span).toBe(spanS * 1e6);
});

describe('a timeout', () => {
  const leftAt = ({ store }, follower, atUs) => {
    const { nodes } = store.snapshots.at(atUs).state;
    return timeLeft(store, nodes[follower - 1], nodes[4], atUs);
  };

  it.each(['kill master', 'pause master 5s', 'partition kmc,mit,tapmi/sols,master'])(
    'runs down after %s, until the suspicion',
    (fault) => {
      const run = storeAfter(8, [`6s ${fault}`]);
      const { trueUs } = run.store.events
        .between(6e6, 8e6)
        .find(({ kind, node, peer }) => kind === 'heartbeat.suspected' && node === 1 && peer === 5);
      expect(leftAt(run, 1, 5e6)).toBeUndefined();
      expect(leftAt(run, 1, 6.1e6)).toBeGreaterThan(0.5);
      expect(leftAt(run, 1, trueUs - 1_000)).toBeLessThan(0.01);
      expect(leftAt(run, 1, trueUs + 1_000)).toBeUndefined();
    },
  );

  it.each(['kill master', 'pause master 5s', 'partition kmc,mit,tapmi/sols,master'])(
    'runs after %s, before the suspicion is known',
    (fault) => {
      const run = storeAfter(6.5, [`6s ${fault}`]);
      expect(leftAt(run, 1, 6.4e6)).toBeCloseTo(1 - 0.4 / 0.875, 0);
      expect(leftAt(run, 4, 6.4e6) === undefined).toBe(fault.startsWith('partition'));
    },
  );
});

describe('the last election', () => {
  const modes = [...switchable.election.map((election) => ({ election })), { election: 'bully', mode: 'safe' }];
  const cases = modes.flatMap((instead) =>
    [5, 10].flatMap((nodes) => [1, 2, 3].map((seed) => ({ instead, nodes, seed }))),
  );

  it.each(cases)(
    'of $instead with $nodes members, seed $seed, has every message after its causes, in the width of a laptop',
    ({ instead, nodes, seed }) => {
      const options = { scenario: { nodes, spanS: 14 }, seed, instead: { ...instead, mutex: null } };
      const { store, cluster, nameOf, state } = storeAfter(
        14,
        [`6s kill ${storeAfter(5, [], options).state.leader}`],
        options,
      );
      const election = store.journal.lastAt('election', 14e6);
      expect(election.fromUs).toBeGreaterThan(6e6);
      expect(election.winners.map(nameOf)).toEqual([state.leader]);
      const isOwn = ({ kind, message, trueUs }) =>
        kind === 'message.sent' &&
        message.kind.startsWith(`${instead.election}.`) &&
        trueUs >= election.fromUs &&
        trueUs <= election.toUs;
      expect(election.messages).toHaveLength(cluster.history.filter(isOwn).length);

      const lanes = Array.from({ length: nodes }, (_, i) => ({ id: i + 1, label: '' }));
      const diagram = electionDiagramOf(election, lanes, nameOf);
      const fontSize = nodes === 10 ? 12 : 13;
      const steps = stepsFor(diagram, 1_210, fontSize);
      const { arrows, width, headings, headingSize } = layOutInGroups(diagram, steps, 1_210, fontSize);
      expect(width).toBe(1_210);
      expect(headingSize).toBeGreaterThanOrEqual(12);
      for (const row of Map.groupBy(headings, ({ isRaised }) => isRaised).values()) {
        const edges = row.flatMap(({ fromX, toX, text }) =>
          [-1, 1].map((side) => (fromX + toX + side * textWidth(text, headingSize)) / 2),
        );
        expect(edges).toEqual(edges.toSorted((a, b) => a - b));
      }
      expect(arrows).toHaveLength(election.messages.length);
      expect(headings.map(({ text }) => text)).toEqual(
        expect.arrayContaining(['down', ...new Set(diagram.arrows.map(({ label }) => label))]),
      );
      for (const cause of arrows.filter(({ outcome }) => outcome === 'received'))
        for (const next of arrows)
          if (next.from === cause.to && next.sentUs > cause.endUs) expect(next.fromX).toBeGreaterThan(cause.toX);
    },
  );

  it.each([
    ['slow links', { delay: '1500ms', election: { begins: 'manual' } }],
    ['long timeouts', { election: { begins: 'manual', answerWithin: '3s', coordinatorWithin: '9s' } }],
  ])('with %s is the one that the checker counts', (_, settings) => {
    const file = {
      lockstep: 1,
      name: 'slow',
      nodes: 5,
      span: '60s',
      timeline: ['10s kill 5', '11s elect 1'],
      ...settings,
    };
    const { scenario } = readScenario(file);
    const cluster = new SimulatedCluster(prepareExperiment({ scenario: 'slow', edits: [] }, [scenario]));
    const store = new Store();
    store.apply(cluster.hello(1, 0), 0);
    while (cluster.uptoUs < 60e6) for (const frame of cluster.tick()) store.apply(frame, 0);
    const { beganUs, messages } = store.snapshots.last.state.elections.last;
    const election = store.journal.lastAt('election', 60e6);
    expect(election).toMatchObject({ fromUs: beganUs, messageCount: 20, isOver: true, isPartial: false });
    expect(Object.values(messages).reduce((sum, { attempted }) => sum + attempted, 0)).toBe(20);
  });

  it('after a pause shows the leader resume before it speaks', () => {
    const { absences, messages } = storeAfter(12, ['6s pause master 3s']).store.journal.lastAt('election', 12e6);
    expect(absences).toMatchObject([{ node: 5, state: 'paused' }]);
    expect(absences[0].toUs).toBeLessThanOrEqual(messages[0].sentUs);
  });

  it.each([
    [[], true],
    [['4s kill kmc'], true],
    [['2s kill master'], false],
    [['3s elect kmc'], false],
    [['1s pause master 8s'], false],
    [['1s kill master 3s', '1s kill sols 3s'], false],
  ])('after %j is that of the start: %s', (edits, expected) => {
    expect(isStartUp(storeAfter(11, edits).store.journal.lastAt('election', 11e6))).toBe(expected);
  });

  it.each([
    ['1s pause master 8s', 'resumes'],
    ['1s kill master 8s', 'starts up'],
  ])('after %s, marks that the node %s', (edit, text) => {
    const { store, nameOf } = storeAfter(11, [edit]);
    const election = store.journal.lastAt('election', 11e6);
    const { marks } = electionDiagramOf(election, [], nameOf);
    expect(marks.filter((mark) => ['starts up', 'resumes'].includes(mark.text))).toMatchObject([{ node: 5, text }]);
  });

  it('counts the sent and the delivered messages as the checker does, and marks its cause', () => {
    const { store, nameOf, state } = storeAfter(10, ['6s kill master']);
    const election = store.journal.lastAt('election', 10e6);
    const { delivered } = state.elections.last;
    expect(describeOutcome(election, nameOf)).toMatch(
      new RegExp(`^sols won in [\\d.]+.ms; ${election.messageCount} messages sent, ${delivered} delivered$`),
    );
    expect(electionDiagramOf(election, [], nameOf).marks.map(({ text }) => text)).toContain('no heartbeat');
  });

  it('has no duration if its winner waited longer before it began', () => {
    const election = {
      fromUs: 467_000,
      toUs: 467_000,
      starts: [{ node: 1, atUs: 467_000, suspicion: { atUs: 0 } }],
      winners: [1],
      wins: [{ node: 1 }],
      leaders: [],
      partition: null,
      durationUs: 5_000,
      delivered: 0,
      messageCount: 0,
    };
    expect(briefResultOf(election)).toMatchObject({ winners: [1], durationUs: null });
  });

  function selectionAfterCrash(nodes, election) {
    const options = { scenario: { nodes, spanS: 10 }, instead: { election, mutex: null } };
    const { store, nameOf } = storeAfter(10, [`6s kill ${nodes}`], options);
    const whole = store.journal.lastAt('election', 10e6);
    const { messages, omission } = selectMessages(whole, () => true);
    return { omission, ...electionDiagramOf(whole, [], nameOf, messages) };
  }

  it('of the ring follows one list, which grows by the id of each sender', () => {
    const { arrows, marks, omission } = selectionAfterCrash(5, 'ring');
    const delivered = arrows.filter(({ outcome }) => outcome === 'received');
    const senders = delivered.slice(0, 4).map(({ from }) => from);
    expect(delivered.map(({ label }) => label)).toEqual([
      ...senders.map((_, i) => `ELECTION [${senders.slice(0, i + 1).join(', ')}]`),
      ...senders.map(() => 'COORDINATOR'),
    ]);
    expect(marks.filter(({ kind }) => kind === 'step').map(({ node }) => node)).toEqual([senders[0]]);
    expect(omission).toMatchObject([{ kind: 'one-list-shown', initiator: senders[0] }]);
  });

  it('of ten members has only the messages of the winner', () => {
    const { arrows, omission } = selectionAfterCrash(10, 'bully');
    expect(arrows.filter(({ from, to }) => from !== 9 && to !== 9)).toEqual([]);
    expect(new Set(arrows.map(({ label }) => label))).toEqual(new Set(['ELECTION', 'OK', 'COORDINATOR']));
    expect(omission).toEqual([{ kind: 'winners-shown', winners: [9] }]);
    expect(selectionAfterCrash(5, 'bully').omission).toEqual([]);
  });

  it('is forgotten when a console that knows none takes over', () => {
    const { store } = storeAfter(3);
    expect(store.journal.lastAt('election', 3e6)).toBeDefined();
    store.apply({ ...store.hello.value, epoch: store.hello.value.epoch + 1 }, 0);
    expect(store.journal.lastAt('election', 3e6)).toBeUndefined();
  });

  it('of a user’s program has the program’s names, and its wait', () => {
    const message = (type, from, to, sentUs, outcome = 'received') => ({
      kind: `program.election.${type}`,
      from,
      to,
      sentUs,
      delayUs: 5_000,
      outcome,
    });
    const election = {
      algorithm: 'program',
      starts: [
        { node: 1, atUs: 0, reason: { kind: 'leader-suspected', peer: 3 }, suspicion: { atUs: 0, why: 'missed' } },
      ],
      results: [{ node: 2, leader: 2, atUs: 305_000 }],
      absences: [{ node: 3, fromUs: -900_000, toUs: null, state: 'down' }],
      winners: [2],
      leaders: [],
      late: [],
      messages: [
        message('hello', 1, 2, 0),
        message('yes', 2, 1, 5_000),
        message('hello', 2, 3, 5_000, 'unanswered'),
        message('me', 2, 1, 305_000),
      ],
    };
    const nameOf = (id) => `n${id}`;
    const diagram = electionDiagramOf(election, [{ id: 1 }, { id: 2 }, { id: 3 }], nameOf);
    expect(stepsFor(diagram, 1_210, 13).map((step) => describeStep(step, nameOf))).toEqual([
      'n3 goes down.',
      'n1 gets no heartbeat from the leader.',
      'n1 sends hello to n2.',
      'n2 sends yes to n1.',
      'n2 sends hello to n3. The message to n3 does not arrive, because n3 is down.',
      'n2 has waited 300\u00a0ms since sending hello.',
      'n2 sends me to n1.',
    ]);
  });

  it('names the leader whom a higher node replaces', () => {
    const starts = [3, 4].map((node) => ({ node, atUs: 0, reason: { kind: 'lower-leader', peer: 2 } }));
    const election = {
      algorithm: 'bully',
      starts,
      results: [],
      absences: [],
      winners: [],
      leaders: [],
      late: [],
      messages: [],
    };
    const nameOf = (id) => `n${id}`;
    const steps = stepsFor(electionDiagramOf(election, [{ id: 2 }, { id: 3 }, { id: 4 }], nameOf), 1_210, 13);
    expect(steps.map((step) => [step.label, describeStep(step, nameOf)])).toEqual([
      ['higher id than n2', 'n3 and n4 have a higher id than n2.'],
    ]);
  });
});

describe('the leader', () => {
  it.each([
    [[], 'The cluster started'],
    [['6s kill master', '6s kill sols'], 'master and sols crashed'],
    [['6s kill master', '6.5s kill sols'], 'sols crashed'],
    [['6s kill master', '7.8s kill sols'], 'sols crashed'],
    [['6s pause master 20s'], 'master was paused'],
    [['14s pause master 2s'], 'master resumed'],
    [['1s pause master 2s'], 'The cluster started'],
    [['6s stop mit'], 'mit stopped'],
    [['6s stop mit', '6s restart mit', '12s kill mit'], 'mit crashed'],
    [['4s kill master 2s'], 'master restarted'],
    [['6s partition kmc/mit'], 'The network was partitioned'],
    [['4s partition kmc/mit 2s'], 'The partition ended'],
  ])('after %j has the sentence %s', (edits, sentence) => {
    const { store } = storeAfter(17, edits);
    expect(describeChange(store.journal.changeAt(17e6), store.nameOf)).toBe(sentence);
  });

  it('has a side of its own in a partition', () => {
    const { state } = storeAfter(8, ['5s partition kmc,mit,tapmi,ledger/sols,master']);
    expect(sidesOf(state).map((side) => side.map(({ name }) => name).join())).toEqual(['kmc,mit,tapmi', 'sols,master']);
    expect(verdictLineOf(state)).toMatchObject({
      tone: 'bad',
      text: expect.stringContaining('two nodes in the critical section'),
    });
  });
});

it.each([
  [['idle', 'idle'], 'Nobody holds the lock.', 'plain'],
  [['held', 'wanted'], 'n0 holds the lock; 1 node is waiting.', 'plain'],
  [['held', 'held'], 'n0 and n1 hold the lock at the same time.', 'bad'],
])('says of the lock states %j: %s', (states, text, tone) => {
  expect(lockLineOf({ mutex: {}, nodes: states.map((state, i) => ({ name: `n${i}`, mutex: { state } })) })).toEqual({
    text,
    tone,
  });
});
