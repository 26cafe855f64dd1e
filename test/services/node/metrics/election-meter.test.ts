/** The election metrics that a node derives from its own events. */
import { expect, it } from 'vitest';
import { createMeters } from '../../../../services/common/metrics.ts';
import { ElectionMeter } from '../../../../services/node/metrics/election-meter.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';

const at = (trueUs: number, kind: string, more: object = {}) =>
  ({ node: 2, trueUs, kind, ...more }) as unknown as HistoryEvent;

function setUp(exporter: 'member' | 'device' = 'member') {
  const meters = createMeters(exporter, {
    peers: [],
    members: [],
    rules: [],
    kinds: [],
    clock: [],
    election: ['ring'],
    mutex: [],
  });
  return { meters, meter: new ElectionMeter(['ring'], 'classic', meters) };
}

it('counts elections, and measures the time from the first start to the result', async () => {
  const { meters, meter } = setUp();
  const states = async () =>
    [...(await meters.text()).matchAll(/lockstep_election_state\{state="(\w+)"\} 1/g)].map(([, state]) => state);
  expect(await states()).toEqual(['follower']);

  meter.observe(at(1_000_000, 'election.started', { number: 1 }));
  expect(await states()).toEqual(['candidate']);
  meter.observe(at(1_300_000, 'election.started', { number: 2 }));
  meter.observe(at(1_500_000, 'election.elected', { leader: 2 }));
  expect(await states()).toEqual(['leader']);
  // This node has no election in progress, so another node's announcement records no duration.
  meter.observe(at(2_000_000, 'election.stepped-down'));
  meter.observe(at(2_500_000, 'election.elected', { leader: 5 }));
  expect(await states()).toEqual(['follower']);

  const text = await meters.text();
  expect(text).toContain('lockstep_election_started_total{algorithm="ring"} 2');
  expect(text).not.toContain('algorithm="bully"');
  expect(text).toContain('lockstep_election_duration_seconds_sum{algorithm="ring"} 0.5');
  expect(text).toContain('lockstep_election_duration_seconds_count{algorithm="ring"} 1');
});

it.each(['member', 'device'] as const)(
  'a %s counts leader changes, but not re-elections of the same leader',
  async (exporter) => {
    const { meters, meter } = setUp(exporter);
    const changes = async () =>
      Number(/lockstep_election_leader_changes_seen_total (\d+)/.exec(await meters.text())?.[1]);
    for (const number of [1, 2, 3, 4, 5])
      meter.observe(at(number, 'election.elected', { leader: 5, term: { number, node: 5, incarnation: 1 } }));
    expect(await changes()).toBe(0);
    meter.observe(at(6, 'election.elected', { leader: 4 }));
    meter.observe(at(7, 'election.elected', { leader: 4 }));
    expect(await changes()).toBe(1);
    // A period without a leader is not a leader change.
    meter.observe(at(8, 'election.stepped-down'));
    meter.observe(at(9, 'election.elected', { leader: 4 }));
    expect(await changes()).toBe(1);
    meter.observe(at(10, 'election.elected', { leader: 5 }));
    expect(await changes()).toBe(2);
  },
);

it('keeps timing an election across an unrelated switch, but not across a change of mode', async () => {
  const { meters, meter } = setUp();
  const duration = async (what: 'sum' | 'count') =>
    Number(new RegExp(`duration_seconds_${what}\\{algorithm="ring"\\} ([\\d.]+)`).exec(await meters.text())?.[1]);
  meter.observe(at(1_000_000, 'election.started', { number: 1 }));
  meter.switchTo(['ring'], 'classic');
  meter.observe(at(1_500_000, 'election.elected', { leader: 5 }));
  expect([await duration('count'), await duration('sum')]).toEqual([1, 0.5]);

  meter.observe(at(2_000_000, 'election.started', { number: 2 }));
  meter.switchTo(['ring'], 'safe');
  meter.observe(at(2_500_000, 'election.elected', { leader: 5 }));
  expect(await duration('count')).toBe(1);
});
