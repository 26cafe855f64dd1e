/** The metrics of a node follow its algorithms, its suspicions and its faults. */
import { expect, it } from 'vitest';
import { createNodeMetrics } from '../../../../services/node/metrics/node-metrics.ts';
import type { LocalSnapshot } from '../../../../services/node/runtime.ts';
import { applyClockFault, createOscillator, wander } from '../../../../shared/algorithms/clocks/oscillator.ts';
import { initialSyncState, type SyncState } from '../../../../shared/algorithms/clocks/sync-state.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import { microseconds, ppm, type TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';

const peer = (id: number, name: string, role: 'member' | 'device' | 'ledger' = 'member') => ({
  id: nodeId(id),
  name,
  role,
  host: name,
  port: 4100,
});
const self = peer(1, 'kmc');
const peers = [peer(2, 'mit'), peer(101, 'mobile', 'device'), peer(103, 'ledger', 'ledger')];
const nameOf = (id: number): string => peers.find((each) => each.id === id)?.name ?? `${id}`;
const links = { isUp: () => true, queued: () => 0 };
const sync: SyncState = initialSyncState;
const snapshot = {
  line: {},
  clock: {},
  reading: {},
  state: { role: 'device', clock: { state: { sync } } },
} as unknown as LocalSnapshot;
const at = (kind: string, more: object = {}) => ({ node: 1, trueUs: 1_000, kind, ...more }) as unknown as HistoryEvent;

const drift = ppm(80);
const start = 0 as TrueTime;

function setUp(wanders = ppm(0)) {
  let raw = createOscillator(
    start,
    microseconds(0),
    drift,
    wanders === 0 ? undefined : wander(wanders, stream(1, 'wander')),
  );
  const node = {
    role: 'member',
    clock: 'berkeley',
    election: electionDefaults,
    mutex: { ...mutexDefaults, algorithm: 'maekawa' },
  } as const;
  const config = {
    self,
    node,
    oscillator: { offset: microseconds(0), drift, wander: wanders },
    rules: [{ does: 'lose', probability: 0.1 }],
  } as const;
  const metrics = createNodeMetrics(
    { config, peers, version: '1', oscillator: () => raw, nameOf } as unknown as Parameters<
      typeof createNodeMetrics
    >[0],
    0,
  );
  return {
    observe: (event: HistoryEvent) => metrics.observe(event, 0),
    injectFault: (fault: Parameters<typeof applyClockFault>[2]) => {
      raw = applyClockFault(raw, start, fault);
    },
    text: () => metrics.text(snapshot, links),
  };
}

it('shows a suspected peer as down', async () => {
  const { observe, text } = setUp();
  expect(await text()).toContain('lockstep_peer_up{peer="mit"} 1');
  observe(at('heartbeat.suspected', { peer: 2, why: 'missed' }));
  expect(await text()).toContain('lockstep_peer_up{peer="mit"} 0');
  observe(at('heartbeat.trusted', { peer: 2, start: 1 }));
  expect(await text()).toContain('lockstep_peer_up{peer="mit"} 1');
});

it('after a switch, counts the new algorithms from zero and hides the old ones', async () => {
  const { observe, text } = setUp();
  observe(at('mutex.entered', { waited: 1 }));
  expect(await text()).toContain('lockstep_mutex_entries_total{algorithm="maekawa"} 1');
  observe(
    at('node.switched', {
      number: 1,
      generation: 1,
      clock: 'cristian',
      election: 'ring',
      mode: 'classic',
      mutex: 'raymond',
    }),
  );
  observe(at('mutex.entered', { waited: 1 }));
  const after = await text();
  for (const series of [
    'rounds_total{algorithm="cristian",result="ok"} 0',
    'election_started_total{algorithm="ring"} 0',
    'entries_total{algorithm="raymond"} 1',
  ])
    expect(after).toContain(series);
  for (const gone of ['maekawa', 'berkeley', 'bully']) expect(after).not.toContain(`"${gone}`);
});

it('keeps a lock request and an election if only the clock algorithm is switched', async () => {
  const { observe, text } = setUp();
  const switched = { generation: 0, election: 'bully', mode: 'classic', mutex: 'maekawa' };
  observe(at('mutex.requested'));
  observe(at('election.started', { number: 1, trueUs: 1_000_000 }));
  observe(at('node.switched', { ...switched, number: 1, clock: 'cristian' }));
  observe(at('election.elected', { leader: 2, trueUs: 1_500_000 }));
  const after = await text();
  expect(after).toContain('lockstep_mutex_state{state="wanted"} 1');
  expect(after).toContain('lockstep_election_duration_seconds_sum{algorithm="bully"} 0.5');
  observe(at('node.switched', { ...switched, number: 2, generation: 2, clock: 'cristian', mutex: 'raymond' }));
  expect(await text()).toContain('lockstep_mutex_state{state="idle"} 1');
});

it('counts injected clock faults separately from its own corrections', async () => {
  const { observe, text } = setUp();
  const before = await text();
  for (const kind of ['step', 'drift', 'freeze', 'strobe', 'wander'])
    expect(before).toContain(`lockstep_clock_faults_total{kind="${kind}"} 0`);
  observe(at('clock.fault', { fault: 'step', by: 500_000 }));
  observe(at('clock.fault', { fault: 'freeze' }));
  observe(at('clock.fault', { fault: 'thaw' }));
  const after = await text();
  expect([...after.matchAll(/lockstep_clock_faults_total\{kind="(\w+)"\} 1/g)].map(([, kind]) => kind)).toEqual([
    'step',
    'freeze',
  ]);
  expect(after).toContain('lockstep_clock_steps_total{direction="forward"} 0');
  observe(at('berkeley.adjusted', { by: -500_000, how: 'step' }));
  expect(await text()).toContain('lockstep_clock_steps_total{direction="backward"} 1');
});

it('shows the reading of each server for a device that queries several', async () => {
  const node = { role: 'device', clock: 'berkeley', servers: 'all' };
  const config = { self: peer(101, 'mobile', 'device'), node, oscillator: { drift, wander: 0 }, rules: [] };
  const device = createNodeMetrics(
    {
      config,
      peers,
      version: '1',
      oscillator: () => createOscillator(start, microseconds(0), drift),
      nameOf: () => 'mit',
    } as never,
    0,
  );
  device.observe(at('marzullo.sampled', { of: 2, offset: -500, error: 4_501, roundTrip: 9_000 }), 0);
  const text = await device.text(snapshot, links);
  for (const series of [
    'lockstep_peer_offset_seconds{peer="mit"} -0.0005',
    'lockstep_peer_round_trip_seconds{peer="mit"} 0.009',
    'lockstep_sync_round_trip_seconds_sum{algorithm="marzullo"} 0.009',
  ])
    expect(text).toContain(series);
});

it('shows the number of exchanges in the latest fit, and NaN for peers without a fit', async () => {
  const { observe, text } = setUp();
  const exchanges = async () =>
    [...(await text()).matchAll(/lockstep_peer_line_exchanges\{peer="\w+"\} (\w+)/g)].map(([, count]) => count);
  expect(new Set(await exchanges())).toEqual(new Set(['Nan']));
  observe(at('clock.fitted', { of: 2, exchanges: 256 }));
  observe(at('clock.fitted', { of: 2, exchanges: 32 }));
  expect((await exchanges()).filter((count) => count !== 'Nan')).toEqual(['32']);
});

it('does not count the configured wander as a fault', async () => {
  const { injectFault, text } = setUp(ppm(5));
  const wanders = async () => /lockstep_faults_active\{kind="wander"\} (\d)/.exec(await text())?.[1];
  expect(await wanders()).toBe('0');
  injectFault({ fault: 'wander', deviation: ppm(20), seed: 1 });
  expect(await wanders()).toBe('1');
  injectFault({ fault: 'steady' });
  expect(await wanders()).toBe('0');
});

it('shows the active faults, and drops those that have ended', async () => {
  const { observe, injectFault, text } = setUp();
  const activeFaults = async () =>
    [...(await text()).matchAll(/lockstep_faults_active\{kind="(\w+)"\} ([1-9])/g)].map(
      ([, kind, count]) => `${kind} ${count}`,
    );
  expect(await activeFaults()).toEqual(['loss 1']);
  observe(at('node.lies', { by: 5_000, to: [] }));
  observe(at('node.lies', { by: 9_000, to: [2] }));
  injectFault({ fault: 'freeze' });
  injectFault({ fault: 'strobe', by: microseconds(50) });
  injectFault({ fault: 'drift', rate: ppm(300) });
  expect(await activeFaults()).toEqual(['drift 1', 'freeze 1', 'strobe 1', 'lie 2', 'loss 1']);
  observe(at('node.lies', { by: 0, to: [] }));
  injectFault({ fault: 'thaw' });
  injectFault({ fault: 'drift', rate: drift });
  injectFault({ fault: 'steady' });
  expect(await activeFaults()).toEqual(['loss 1']);
});
