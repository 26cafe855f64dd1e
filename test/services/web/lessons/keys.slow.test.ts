/**
 * Each answer under "To think about" in the key of a sheet is checked against a run. A check gets the answer's text, and
 * looks there for the figures and names that it has measured. lessons.slow.test.ts checks the predictions.
 */
import { describe, expect, it } from 'vitest';
import { leaderCrashLesson } from '../../../../services/web/lessons/bully.ts';
import { holdoverLesson } from '../../../../services/web/lessons/cristian.ts';
import { discussions } from '../../../../services/web/lessons/discussions.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { happenedBefore } from '../../../../shared/algorithms/logical-clocks/vector.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { runEventsOfKind as eventsOf } from '../../../../shared/scenarios/catalog/expectations.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { inTab, play } from '../../../helpers/sim/lesson-play.ts';
import { runElection } from '../../../helpers/sim/run-election.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const five = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const simulate = (fields) => runScenario(scenarioOf({ lockstep: 6, nodes: five, span: '8s', ...fields }));
const builtIn = (wanted) => runScenario(scenarios.find(({ name }) => name === wanted));
const isViolated = (run, invariant) => verdictsOf(run).find(({ rule }) => rule === invariant).isViolated;

const nameOf = ({ scenario }, node) => scenario.nodes.find(({ id }) => id === node).name;
const after = (run, kind, s, name?) => eventsOf(run, kind, name).filter(({ trueUs }) => trueUs >= s * 1e6);
const winsAfter = (run, s) => after(run, 'election.elected', s).filter(({ node, leader }) => node === leader);
const winnersAfter = (run, s) => winsAfter(run, s).map(({ node }) => nameOf(run, node));
const messagesOf = (run, algorithm) =>
  eventsOf(run, 'message.received').filter(({ message }) => message.kind.startsWith(`${algorithm}.`));
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** A clock minus true time, in whole milliseconds. By default at the end of the run. */
function errorMsOf(run, name, atUs = run.scenario.span) {
  const line = eventsOf(run, 'clock.line', name).findLast(({ trueUs }) => trueUs <= atUs);
  return Math.round(errorAt(line, atUs) / 1_000) + 0;
}

const cristian = (tuning, fields) =>
  simulate({
    nodes: { master: {}, mobile: { role: 'device' } },
    clock: 'cristian',
    tuning: { cristian: { discipline: 'offset', samples: 1, ...tuning } },
    delay: '10ms',
    ...fields,
  });
const slowReplies = { links: ['delay master:mobile constant:30ms'] };

const berkeley = (timeline, span, tuning = {}) =>
  simulate({ delay: '5ms', tuning: { berkeley: tuning }, timeline, span });
const jumpsOf = (names) => names.map((name) => `7s step ${name} 500ms`);

const bully = (timeline, election = {}) => simulate({ election: { algorithm: 'bully', ...election }, timeline });
const split = '2s partition kmc,mit,tapmi/sols,master';

/** The delivered messages of one election. */
function deliveredIn(...election: Parameters<typeof runElection>) {
  const counts = Object.entries(runElection(...election).counts).map(([kind, { delivered }]) => [kind, delivered]);
  return { ...Object.fromEntries(counts), all: sum(counts.map(([, count]) => count)) };
}

const lock = (algorithm, mutex, fields) => simulate({ election: 'bully', mutex: { algorithm, ...mutex }, ...fields });
const requestsAt = (s, names) => names.map((name) => `${s}s enter ${name}`);

function costOf(algorithm, think, span) {
  const run = simulate({ mutex: { algorithm, think, hold: '20ms' }, span });
  return messagesOf(run, algorithm).length / eventsOf(run, 'mutex.entered').length;
}

/** The nodes that never enter after `victim` has crashed while `holder` was inside. */
function blockedBy(algorithm, victim, holder = victim) {
  const others = five.filter((name) => name !== victim);
  const timeline = [`3s enter ${holder}`, `3.4s kill ${victim}`, ...requestsAt(5, others)];
  const run = lock(algorithm, { hold: '500ms' }, { timeline, span: '12s' });
  expect(eventsOf(run, 'mutex.entered', holder)[0].trueUs).toBeLessThan(3.4e6);
  return others.filter((name) => after(run, 'mutex.entered', 5, name).length === 0);
}

/** The locks that a text names. */
const locksIn = (text) => [...text.matchAll(/`([\w-]+)`/g)].map(([, name]) => name).sort();
const sentenceOf = (text, words) => text.split('. ').find((sentence) => sentence.includes(words));

const checks: Record<string, readonly ((key: string) => void)[]> = {
  asymmetry: [
    (key) => {
      const nodes = { master: {}, mobile: { role: 'device', offset: '10ms' } };
      const [symmetric, asymmetric] = [cristian({}, { nodes, delay: '20ms' }), cristian({}, slowReplies)].map((run) => {
        const [{ roundTrip, server, clockUs }] = eventsOf(run, 'cristian.sampled');
        return { roundTrip, difference: server - clockUs };
      });
      expect(symmetric).toEqual(asymmetric);
      expect(key).toContain(`offset of ${nodes.mobile.offset.replace('ms', ' ms')} on a symmetric path`);
    },
    (key) => {
      const [few, many] = [8, 16].map((n) => errorMsOf(cristian({ samples: n, attempts: n }, slowReplies), 'mobile'));
      expect(many).toBe(few);
      expect(key).toContain(`the error is ${-few} ms with 8 samples, and also with 16`);
    },
  ],
  holdover: [
    (key) => {
      const lesson = holdoverLesson;
      const { rows } = play(lesson, inTab(lesson)).find(({ answer }) => answer).picture;
      expect(key).toContain(`grows by ${(rows.at(-1).boundUs - rows[0].boundUs) / 60 / 1_000} ms a second`);
    },
    (key) => expect(isViolated(builtIn(/run ([\w-]+)/.exec(key)[1]), /violates `(.+)`/.exec(key)[1])).toBe(true),
  ],
  jump: [
    (key) => {
      const two = berkeley(jumpsOf(['kmc', 'mit']), '22s');
      expect(five.map((name) => errorMsOf(two, name))).toEqual([0, 0, 0, 0, 0]);
      const apart = berkeley(
        five.map((name, i) => `7s step ${name} ${100 * (i + 1)}ms`),
        '14s',
      );
      // Without a majority, the leader waits for one more round.
      expect(after(apart, 'berkeley.round-finished', 7)[0].counted).toHaveLength(5);
      expect(key).toMatch(/both are brought back.*none is left out/);
    },
    (key) => {
      const run = berkeley(jumpsOf(['kmc', 'mit', 'tapmi']), '22s');
      expect(five.map((name) => errorMsOf(run, name))).toEqual([500, 500, 500, 500, 500]);
      expect(key).toContain('the two correct clocks are moved to them');
    },
  ],
  frozen: [
    (key) => {
      const run = berkeley(['7s freeze kmc'], '27s', { average: 'mean' });
      const behindMs = ['mit', 'tapmi', 'sols'].map((name) => -errorMsOf(run, name));
      expect(Math.min(...behindMs)).toBeGreaterThan(700);
      expect(Math.max(...behindMs)).toBeLessThan(1_000);
      expect(key).toContain('20 seconds after the freeze, the other followers are almost a second behind');
    },
    (key) => {
      const run = berkeley(['7s freeze master'], '16s');
      expect(after(run, 'berkeley.round-refused', 7)).not.toEqual([]);
      expect(after(run, 'berkeley.adjusted', 7)).toEqual([]);
      expect(five.slice(0, 4).map((name) => errorMsOf(run, name))).toEqual([0, 0, 0, 0]);
      expect(key).toContain('corrects no clock');
    },
  ],
  'logical-time': [
    (key) => {
      const events = eventsOf(simulate({ span: '1s' }), 'message.sent');
      const pairs = events.flatMap((a) => events.filter((b) => a !== b && a.lamport === b.lamport).map((b) => [a, b]));
      expect(pairs).not.toEqual([]);
      expect(pairs.filter(([a, b]) => happenedBefore(a.vector, b.vector))).toEqual([]);
      expect(key).toMatch(/^They are concurrent/);
    },
    (key) => {
      const run = lock('ricart-agrawala', {}, { timeline: ['2s enter kmc'], span: '3s' });
      const [{ message, vector }] = messagesOf(run, 'ricart-agrawala');
      expect([typeof message.time, Object.keys(vector).length]).toEqual(['number', five.length]);
      expect(key).toContain('one number, but a vector has one for each node');
    },
  ],
  leader: [
    (key) => {
      const texts = play(leaderCrashLesson, inTab(leaderCrashLesson))
        .map(({ text }) => text)
        .join();
      const [noticeS, electS] = [/no heartbeat for (\d+)/, /waits (\d+)/].map((ms) =>
        (Number(ms.exec(texts)[1]) / 1_000).toFixed(1),
      );
      expect(key).toContain(`noticing takes ${noticeS} s of missing heartbeats, and the election takes ${electS} s`);
    },
    (key) => {
      expect(after(bully(['2s kill kmc']), 'election.started', 2)).toEqual([]);
      expect(key).toMatch(/^No\./);
    },
  ],
  pause: [
    (key) => {
      const run = bully([`2s ${/`npx lockstep (.+)`/.exec(key)[1]}`]);
      expect([...after(run, 'heartbeat.suspected', 2), ...after(run, 'election.started', 2)]).toEqual([]);
      expect(key).toMatch(/^Nothing\./);
    },
    (key) => {
      const patient = { detector: { missed: 12 } };
      expect(winnersAfter(bully(['2s pause master --for 5s'], patient), 2)[0]).toBe('sols');
      const [usual, longer] = [{}, patient].map(
        (election) => winsAfter(bully(['2s kill master'], election), 2)[0].trueUs,
      );
      expect(longer).toBeGreaterThan(usual);
      expect(key).toMatch(/^No\./);
    },
  ],
  bully: [
    (key) => {
      const counts = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((id) => deliveredIn('bully', 10, [10], [id]).all);
      const fewest = Math.min(...counts);
      expect(key).toMatch(new RegExp(`^\`p${counts.indexOf(fewest) + 1}\`.*only the ${fewest} COORDINATOR`));
    },
    (key) => {
      const everyone = [1, 2, 3, 4, 5, 6, 7, 8, 9];
      const { all, election, ok, coordinator } = deliveredIn('bully', 10, [10], everyone);
      expect(key).toContain(`${all}: ${election} ELECTION, ${ok} OK and ${coordinator} COORDINATOR`);
      expect(
        sum(Object.values(runElection('bully', 10, [10], everyone).counts).map(({ attempted }) => attempted)) - all,
      ).toBe(10);
      expect(deliveredIn('bully', 10, [10], [1]).all).toBe(all);
    },
  ],
  ring: [
    (key) => {
      expect([3, 5, 8].map((n) => deliveredIn('ring', n + 1, [n + 1], [1]).all)).toEqual([6, 10, 16]);
      expect(key).toMatch(/^2n are delivered/);
    },
    (key) =>
      expect(key).toContain(
        `\`p2\` and \`p5\` as initiators, ${deliveredIn('ring', 8, [6, 7, 8], [2, 5]).all} messages`,
      ),
  ],
  worst: [
    (key) => {
      const counts = five.map((_, i) => deliveredIn('bully', 5, [], [i + 1]).all);
      const fewest = Math.min(...counts);
      expect(key).toMatch(new RegExp(`^\`${five[counts.indexOf(fewest)]}\` starts.*only ${fewest} COORDINATOR`));
    },
    (key) => {
      expect(key).toContain(`3n − 1 = ${deliveredIn('chang-roberts', 5, [], [1]).all} messages`);
      expect(key).toContain(`2n² = ${deliveredIn('ring', 5, [], [1, 2, 3, 4, 5]).all}.`);
    },
  ],
  split: [
    (key) => {
      const [cut, crashed] = [[split], ['2s kill sols', '2s kill master']].map((timeline) =>
        after(simulate({ election: 'bully', delay: '5ms', timeline }), 'message.received', 2.1, 'tapmi').map(
          ({ trueUs, from, message }) => [trueUs, from, message.kind],
        ),
      );
      expect(cut).not.toEqual([]);
      expect(cut).toEqual(crashed);
      expect(key).toContain('exactly what it would receive if the other side had crashed');
    },
    (key) => {
      const run = lock('central-lease', {}, { timeline: [split, ...requestsAt(6, ['kmc', 'sols'])] });
      expect(isViolated(run, 'mutex.exclusion')).toBe(true);
      expect(key).toContain('must not grant a lock');
    },
  ],
  majority: [
    (key) => {
      const run = bully([split], { mode: 'safe' });
      expect(after(run, 'election.stepped-down', 2, 'master')[0].trueUs).toBeLessThan(winsAfter(run, 2)[0].trueUs);
      expect(key).toContain('The old leader steps down before');
    },
    (key) => {
      const run = bully(
        ['kmc', 'mit', 'tapmi'].map((name) => `2s kill ${name}`),
        { mode: 'safe' },
      );
      expect([after(run, 'election.stepped-down', 2, 'master').length, winnersAfter(run, 2)]).toEqual([1, []]);
      expect(key).toContain('The leader steps down, and no node can win');
    },
  ],
  crowd: [
    (key) => {
      const { length } = messagesOf(lock('central-lease', {}, { timeline: requestsAt(4, five) }), 'central-lease');
      expect(key).toContain(`Five entries take ${length} messages`);
      expect(discussions.crowd.questions[0][0]).toContain(`${length / five.length} messages`);
    },
    (key) => {
      const run = builtIn(/run ([\w-]+)/.exec(key)[1]);
      const [win] = winsAfter(run, 3.1);
      const leaseUs = 1e6;
      expect(after(run, 'mutex.entered', 3.1)[0].trueUs - win.trueUs).toBeGreaterThanOrEqual(leaseUs);
    },
  ],
  token: [
    (key) => {
      expect(costOf('token-ring', 'saturated', '10s')).toBeCloseTo(1, 1);
      const [short, long] = ['4s', '8s'].map(
        (span) => messagesOf(lock('token-ring', {}, { timeline: ['2s enter kmc'], span }), 'token-ring').length,
      );
      expect(long).toBeGreaterThan(2 * short);
      expect(key).toMatch(/^One if every node.*no upper limit/);
    },
    (key) => {
      const timeline = ['2s enter kmc', '2.5s partition kmc/mit,tapmi,sols,master', '2.6s enter mit'];
      const run = lock('token-ring', { hold: '5s' }, { timeline });
      expect([after(run, 'mutex.regenerated', 2.5, 'master').length, isViolated(run, 'mutex.exclusion')]).toEqual([
        1,
        true,
      ]);
      expect(key).toContain('creates a second token');
    },
  ],
  permission: [
    (key) => {
      const ranked = (think, span) =>
        lockNames.map((name) => ({ name, cost: costOf(name, think, span) })).sort((a, b) => a.cost - b.cost);
      const [light, heavy] = [ranked('2s', '60s'), ranked('saturated', '6s')];
      expect(
        light
          .slice(0, 2)
          .map(({ name }) => name)
          .sort(),
      ).toEqual(['central', 'central-lease']);
      const [central, third] = key.match(/(?<=about )\d\.\d/g).map(Number);
      for (const [i, cost] of [central, central, third].entries())
        expect(Math.abs(light[i].cost - cost)).toBeLessThan(0.25);
      expect(key).toContain(`\`${light[2].name}\` is close`);
      expect(key).toContain(`At heavy load, \`${heavy[0].name}\``);
      expect(light.at(-1).name).toBe(heavy[0].name);
    },
    (key) => {
      // The holder crashes, then the leader, and then a node that does nothing.
      const outcomes = lockNames.map((name) => ({
        name,
        blocked: [blockedBy(name, 'kmc'), blockedBy(name, 'master', 'kmc'), blockedBy(name, 'mit', 'kmc')].map(
          ({ length }) => length,
        ),
      }));
      const namesOf = (matches) =>
        outcomes
          .filter(({ blocked }) => matches(blocked))
          .map(({ name }) => name)
          .sort();
      const survivors = namesOf((blocked) => sum(blocked) === 0);
      expect(locksIn(key.split('. ')[0])).toEqual(survivors);
      expect(namesOf((blocked) => blocked.join() === '4,0,0')).toContain('central');
      expect(sentenceOf(key, '`central` ')).toContain('but not that of the holder');
      const always = namesOf((blocked) => blocked.every((count) => count === 4));
      expect(always).toEqual(expect.arrayContaining(locksIn(sentenceOf(key, 'block every node'))));
      expect(locksIn(key)).toEqual(lockNames.toSorted());
    },
  ],
  lease: [
    (key) => expect(isViolated(builtIn(/run ([\w-]+)/.exec(key)[1]), 'ledger.value')).toBe(true),
    (key) => {
      const run = builtIn('holder-paused');
      expect([eventsOf(run, 'ledger.refused').length, isViolated(run, 'ledger.value')]).toEqual([1, false]);
      expect(key).toContain('The resource needs a condition on the write');
    },
  ],
};

describe.each(Object.entries(discussions))('%s', (name, { questions }) => {
  it.each(questions.map(([question, key], i) => [question, key, i] as const))('%s', (_, key, i) =>
    checks[name][i](key),
  );
});
