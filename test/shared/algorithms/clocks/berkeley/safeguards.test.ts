/** When a coordinator waits, and whose clocks it counts. */
import { expect, it } from 'vitest';
import { noteJump } from '../../../../../shared/algorithms/clocks/berkeley/fitted/spread-rounds.ts';
import { findReadingFault } from '../../../../../shared/algorithms/clocks/berkeley/safeguards/coordinator.ts';
import { reportedStatusOf, statusOf } from '../../../../../shared/algorithms/clocks/berkeley/safeguards/eligibility.ts';
import { awaitsMembers } from '../../../../../shared/algorithms/clocks/berkeley/safeguards/missing-members.ts';
import { compareReports } from '../../../../../shared/algorithms/clocks/berkeley/safeguards/outliers.ts';
import {
  hasJumpedSince,
  isFrozenSince,
} from '../../../../../shared/algorithms/clocks/berkeley/safeguards/stopwatch.ts';

const config = { gamma: 20 };
const member = { self: 4, members: [1, 2, 3, 4] };
const now = { raw: 100, mono: 100 };

it.each([
  ['a member that sends heartbeats is missing', {}, true],
  ['the clocks agree within their errors', { offset: 26 }, false],
  ['the same members answered before', { answered: [1, 2] }, false],
  ['it has begun to wait', { answered: [1, 2], refusals: 2 }, true],
  ['it has waited for three rounds', { refusals: 3 }, false],
  ['most members agree', { counted: [2, 3, 4] }, false],
  ['another rule counts most members', { counted: [1, 2, 4], rule: 'median' }, true],
  ['no member is missing', { member: { self: 4, members: [1, 2, 4] }, rule: 'median' }, false],
  ['a corrected clock appears', { reachable: [1, 2] }, true],
  ['a corrected clock appears that agrees', { reachable: [], offset: 1 }, false],
  ['an uncorrected clock appears', { reachable: [1, 2], status: 'uncorrected', sync: { updates: 0 } }, false],
  ['the missing member is down', { reachable: [], answered: [1, 2] }, false],
])('knows whether to wait for members if %s', (_, facts, waits) => {
  const { offset = 27, status = 'corrected', rule = 'gamma', counted = [2, 4] } = facts;
  const gathering = { statuses: new Map([1, 2].map((id) => [id, status])) };
  const state = { member, gathering, sync: { updates: 1 }, reachable: [3], answered: [2], refusals: 0, ...facts };
  const readings = [offset, 0].map((each, i) => ({ of: i + 1, offset: each, error: 3 }));
  expect(awaitsMembers(config, state, { readings, ownOffset: () => 0 }, { rule, counted })).toBe(waits);
});

it.each([
  [{}, /^$/],
  [{ received: { raw: 0, mono: 90 } }, /jumped/],
  [{ lastSent: { raw: 0, mono: 90 } }, /jumped/],
  [{ heardSinceJump: new Set([1]) }, /jumped/],
  [{ heardSinceJump: new Set([1, 2]) }, /^$/],
  [{ updates: 0 }, /slow/],
  [{ isAdopting: true }, /slow/],
  [{ updates: 0, error: 20 }, /^$/],
  [{ updates: 0, round: 3 }, /^$/],
  [{ updates: 0, statuses: new Map([[1, 'uncorrected']]) }, /^$/],
])('does not average readings from before a jump, or slow ones when it joins: %#', (facts, fault) => {
  const { updates = 1, round = 2, error = 21, received = now, isAdopting } = facts;
  const probed = new Map([received, now].map((at, i) => [i + 1, { received: at }]));
  const gathering = { probed, lastSent: now, statuses: new Map([[1, 'corrected']]), ...facts };
  const state = { member, round, sync: { updates } };
  expect(findReadingFault(config, state, gathering, { readings: [{ error }], isAdopting }, now) ?? '').toMatch(fault);
});

it('counts a clock as corrected after its bound was withdrawn', () => {
  const states = [{ updates: 0 }, { updates: 1 }, { updates: 0, corrected: {} }, { isRefusing: true }];
  const reports = [{}, { corrected: -21 }, { inStep: {} }, { status: 'refusing' }];
  const expected = ['uncorrected', 'corrected', 'corrected', 'refusing'];
  expect(states.map(statusOf)).toEqual(expected);
  expect(reports.map((one) => reportedStatusOf(config, { inStep: null, corrected: 20, ...one }))).toEqual(expected);
});

it('takes a clock for stopped if two polls find the same time, but not for a duplicate', () => {
  const hasStopped = (...polls) =>
    polls.reduce((last, [origin, arrived]) => compareReports(last, { origin, arrived }), undefined).hasStopped;
  expect([hasStopped([1, 5], [2, 5]), hasStopped([1, 5], [2, 5], [2, 5])]).toEqual([true, true]);
  expect([hasStopped([1, 5], [1, 5]), hasStopped([1, 5], [2, 5], [3, 6])]).toEqual([false, false]);
});

it('tells a jump of its own clock from a freeze', () => {
  const earlier = [100, 60, 59].map((raw) => ({ raw, mono: 90 }));
  expect(earlier.map((before) => hasJumpedSince(before, now, 20))).toEqual([false, false, true]);
  expect([...earlier, now].map((before) => isFrozenSince(before, now))).toEqual([true, false, false, false]);
});

it('counts only the peers that it has read since a jump', () => {
  const peer = (jumped, exchanges = [{}]) => ({ jumped, track: { exchanges } });
  const reports = [
    [1, peer(false), peer(false)],
    [1, peer(true), peer(true)],
    [2, undefined, peer(true, [])],
    [3, peer(false), peer(true)],
  ];
  const { heardSinceJump } = reports.reduce((gathering, report) => noteJump(gathering, ...report), {});
  expect(heardSinceJump).toEqual(new Set([3]));
});
