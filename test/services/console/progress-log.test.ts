/** The console's log lines about the whole cluster. */
import pino from 'pino';
import { expect, it } from 'vitest';
import { progressLogger } from '../../../services/console/progress-log.ts';
import { describeLastResult } from '../../../shared/monitor/sentences/election-result.ts';
import { nodeView, stateView } from '../../helpers/unit/frames.ts';

const url = 'http://127.0.0.1:8080/#token=secret';
const up = (name) => nodeView(name, { errorUs: 0 }, { state: 'running' });
const down = (name, state = 'down') => nodeView(name, { errorUs: null }, { up: false, state });
const healthy = stateView({ leader: 'mit', spreadUs: 310, nodes: [up('kmc'), up('mit')] });
const status = "the leader is mit; the members' clocks are 0.31 ms apart (spread)";
const afterElection = (beganUs, leader) => ({
  ...healthy,
  elections: {
    last: {
      algorithm: 'bully',
      leader,
      winners: leader === null ? [] : [leader],
      term: '2.2.7',
      beganUs,
      durationUs: 112_000,
      sent: 5,
      delivered: 4,
    },
  },
});

/** Returns a function that passes a state to the logger at an instant, and returns the logged messages. */
function start(webUrl, ...more) {
  let now = 0;
  const lines: string[] = [];
  const logProgress = progressLogger(
    pino({}, { write: (line) => lines.push(JSON.parse(line).msg) }),
    webUrl,
    () => now,
    ...more,
  );
  return (ms, state) => {
    now = ms;
    logProgress(state);
    return lines.splice(0);
  };
}

it('logs the status as soon as every member is seen, and then every ten seconds', () => {
  const at = start(url);
  expect(at(100, { ...healthy, nodes: [up('kmc'), down('mit')] })).toEqual([]);
  expect(at(200, { ...healthy, leader: null, spreadUs: 980_000 })).toEqual([
    "there is no leader; the members' clocks are 980 ms apart (spread)",
  ]);
  expect(at(10_100, healthy)).toEqual([]);
  expect(at(10_200, healthy)).toEqual([status]);
});

it('logs the status also if a member never starts', () => {
  const state = { ...healthy, leader: 'kmc', spreadUs: null, nodes: [up('kmc'), down('mit')] };
  expect(start(url)(10_000, state)).toEqual(['the leader is kmc; mit is down']);
});

it('says in the status that the lock needs a node that is down', () => {
  const mutex = { algorithm: 'ricart-agrawala', obstacle: { until: 'restart', nodes: ['kmc'], state: 'down' } };
  const state = { ...healthy, nodes: [down('kmc'), up('mit')], mutex };
  expect(start(url)(10_000, state)).toEqual([`${status}; kmc is down; the lock is waiting for kmc`]);
});

it('logs once that a node is down, and that it is up again', () => {
  const at = start(url);
  const without = { ...healthy, nodes: [down('kmc'), up('mit')] };
  at(0, healthy);
  expect([at(1, without), at(2, without), at(3, healthy)]).toEqual([['kmc is down'], [], ['kmc is up and running']]);
});

it('does not call a paused or a starting node down', () => {
  const at = start(url);
  const withKmc = (state) => ({ ...healthy, nodes: [down('kmc', state), up('mit')] });
  at(0, healthy);
  expect(at(10_000, withKmc('paused'))).toEqual(['kmc is paused', `${status}; kmc is paused`]);
  expect(at(10_001, withKmc('down'))).toEqual(['kmc is down']);
  expect(at(20_000, withKmc('starting'))).toEqual([`${status}; kmc is starting`]);
});

const resultLine = ({ elections }, subject = 'election (Bully)') => `${subject}: ${describeLastResult(elections.last)}`;

it('logs each election once', () => {
  const at = start(url);
  const [won, open] = [afterElection(5, 'mit'), afterElection(9, null)];
  at(0, healthy);
  expect([at(1, won), at(2, won), at(3, open)]).toEqual([[resultLine(won)], [], [resultLine(open)]]);
});

it('corrects the count of an election when a paused node gets its message', () => {
  const at = start(url);
  const before = afterElection(5, 'mit');
  const after = { ...before, elections: { last: { ...before.elections.last, delivered: 5 } } };
  at(0, before);
  expect([at(1, after), at(2, after)]).toEqual([[resultLine(after, 'the same election, after a late message')], []]);
});

it('logs an election again if a paused candidate wins it late', () => {
  const at = start(url);
  const [open, won] = [afterElection(5, null), afterElection(5, 'mit')];
  at(0, healthy);
  expect([at(1, open), at(2, won)]).toEqual([[resultLine(open)], [resultLine(won)]]);
});

it('repeats the URL every minute, unless a launcher shows it', () => {
  const at = start(url);
  expect([at(60_000, healthy), at(110_000, healthy)]).toEqual([[status, `open the web UI at ${url}`], [status]]);
  expect(start(undefined)(60_000, healthy)).toEqual([status]);
});

it('logs a verdict each time it becomes bug', () => {
  const at = start(url);
  const withVerdict = (verdict) => ({
    ...healthy,
    verdicts: [{ rule: 'election.agreement', verdict, detail: 'kmc follows kmc' }],
  });
  const line = 'the verdict of election.agreement is bug: kmc follows kmc';
  at(0, healthy);
  expect(['bug', 'bug', 'expected-violation', 'bug'].map((verdict, i) => at(i, withVerdict(verdict)))).toEqual([
    [line],
    [],
    [],
    [line],
  ]);
});

it('names every leader of a split brain', () => {
  const nodes = [nodeView('kmc', {}, { leader: 'kmc', term: '2.1.7' }), up('mit')];
  expect(start(url)(0, { ...healthy, nodes })).toEqual([
    "there are 2 leaders: kmc (term 2), mit (term 1); the members' clocks are 0.31 ms apart (spread)",
  ]);
});

it('logs at once that the clocks are stuck, repeats it with each status, and says when they agree again', () => {
  const at = start(url);
  const frozen = { ...healthy, nodes: [nodeView('kmc', { driftPpm: -1e6 }, { state: 'running' }), up('mit')] };
  const stuck = expect.stringMatching(/kmc has a frozen clock.* thaw kmc/);
  at(0, healthy);
  expect([at(1, frozen), at(2, frozen), at(10_000, frozen)]).toEqual([[stuck], [], [status, stuck]]);
  expect([at(10_001, healthy), at(10_002, healthy)]).toEqual([[expect.stringMatching(/^The clocks agree/)], []]);
});

it("logs the members' spread, and that of all clocks, under their keys", () => {
  const entries = [];
  const logProgress = progressLogger(pino({}, { write: (line) => entries.push(JSON.parse(line)) }), url, () => 0);
  const mobile = nodeView('mobile', { errorUs: 50_000, driftPpm: -1e6 }, { state: 'running', role: 'device' });
  logProgress({ ...healthy, nodes: [...healthy.nodes, mobile] });
  expect(entries).toMatchObject([
    { spreadUs: 310 },
    { clocks: { kind: 'stuck', spreadUs: 50_000, node: 'mobile', reason: 'frozen', remedy: 'thaw' } },
  ]);
});

it('names the command that brings a node back, once after each kill through the console', () => {
  const at = start(url, (node) => `revive ${node}`);
  const advice = (state) => at(0, state).filter((line) => line.includes('revive'));
  const crashed = { ...healthy, nodes: [up('kmc'), down('mit')] };
  const faults = [{ verb: 'kill', args: ['mit'] }];
  const told = ['to bring mit back, press Restart in the web UI, or type: revive mit'];
  const states = [{ ...healthy, faults }, { ...crashed, faults }, { ...crashed, faults }, healthy, crashed];
  expect([...states, { ...crashed, faults }].map(advice)).toEqual([[], told, [], [], [], told]);
});

it('names that command only when it would work', () => {
  let command: string | undefined;
  const at = start(url, () => command);
  const killed = { ...healthy, nodes: [up('kmc'), down('mit')], faults: [{ verb: 'kill', args: ['mit'] }] };
  const advice = () => at(0, killed).filter((line) => line.includes('to bring'));
  expect(advice()).toEqual([]);
  command = 'revive';
  expect(advice()).toEqual([expect.stringContaining('type: revive')]);
});

it('logs each part of a switch once, but not the first setup', () => {
  const at = start(url);
  const first = {
    number: 0,
    election: 'bully',
    mode: 'classic',
    clock: 'berkeley',
    discipline: 'offset',
    mutex: 'central',
  };
  const second = { ...first, number: 1, election: 'ring', mutex: null };
  const switches = (setup) => at(0, { ...healthy, setup }).filter((line) => line.includes('is now'));
  expect([null, first, null, second, second].map(switches)).toEqual([
    [],
    [],
    [],
    ['the election algorithm is now ring (it was bully)', 'the lock is now off (it was central)'],
    [],
  ]);
});

it('says at once that no member runs, but not while the cluster starts', () => {
  const at = start(url);
  const without = (state) => ({ ...healthy, leader: null, nodes: [down('kmc', state), down('mit', state)] });
  expect(at(100, without('starting'))).toEqual([]);
  at(200, healthy);
  expect(at(300, without('down')).at(-1)).toMatch(/^No member is running/);
});
