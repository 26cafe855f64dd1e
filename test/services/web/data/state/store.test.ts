import { beforeEach, describe, expect, it } from 'vitest';
import { Store } from '../../../../../services/web/data/state/store.ts';
import { toLogSentence } from '../../../../../shared/monitor/sentences/events.ts';
import { event, hello, nodeView, stateView, tick } from '../../../../helpers/unit/frames.ts';

let store: Store;
beforeEach(() => {
  store = new Store();
  store.apply(hello, 0);
});

/** Advances the display past the live delay, so that it shows all received data. */
const catchUp = (): void => store.updateDisplay(1e9);
const events = (...list: ReturnType<typeof event>[]) => ({ v: 1, seq: 3, type: 'events', events: list }) as const;
const texts = (): readonly string[] => {
  catchUp();
  const shown = store.events.between(0, store.playback.at(1e9)).toReversed();
  return shown.flatMap((one) => toLogSentence(one, store.nameOf)?.text.replaceAll('\u00a0', ' ') ?? []);
};
/** In milliseconds. */
const curve = (name: string, which: 'error' | 'deviation' | 'bound') =>
  store.curves.between(0, 1e9).map(({ points }) => {
    const us = points[hello.cluster.findIndex((node) => node.name === name)]?.[`${which}Us`] ?? null;
    return us === null ? null : us / 1_000;
  });
const curveTimes = (toUs = 1e9) => store.curves.between(0, toUs).map(({ atUs }) => atUs);

describe('ticks', () => {
  it('all go into the curves, and update the numbers four times a second', () => {
    for (let i = 0; i < 5; i += 1)
      store.apply(tick(1_000_000 + i * 100_000, stateView({ spreadUs: i })), 1_000 + i * 100);
    expect(curve('kmc', 'error')).toEqual([1, 1, 1, 1, 1]);
    expect(store.shown.value?.spreadUs).toBe(0);
    store.updateDisplay(1_650);
    expect(store.shown.value?.spreadUs).toBe(3);
    expect(store.shownUs()).toBe(1_300_000);
    store.updateDisplay(1_800);
    expect(store.shown.value?.spreadUs).toBe(3);
    store.updateDisplay(1_900);
    expect(store.shown.value?.spreadUs).toBe(4);
    expect(store.snapshots.at(1_150_000)?.state.nodes.find(({ name }) => name === 'kmc')?.clock.errorUs).toBe(1_000);
  });

  it('store the offset error beside the bound, and a gap if there is no estimate', () => {
    store.apply(tick(1_000_000), 0);
    store.apply(
      tick(1_100_000, stateView({ nodes: [nodeView('kmc', { offsetFromLeaderUs: null, boundUs: null })] })),
      100,
    );
    expect(curve('kmc', 'deviation')).toEqual([0.05, null]);
    expect(curve('kmc', 'bound')).toEqual([0.9, null]);
    expect(curve('mit', 'error')).toEqual([1, null]);
  });

  it('update part of a full state, as totals do, and leave the rest unchanged', () => {
    const { leader, term, nodes, mutex, ledger, ...totals } = stateView();
    const moment = { leader, term, nodes, mutex, ledger, spreadUs: 7 };
    store.apply({ v: 1, seq: 2, type: 'tick', atUs: 900_000, state: moment }, 0);
    expect(store.shown.value).toBeUndefined();
    store.apply(tick(1_000_000), 0);
    store.apply({ v: 1, seq: 3, type: 'totals', state: { ...totals, truth: 'several-hosts' } }, 100);
    store.apply({ v: 1, seq: 4, type: 'tick', atUs: 1_300_000, state: moment }, 300);
    store.updateDisplay(800);
    expect(store.shown.value).toEqual(stateView({ spreadUs: 7, truth: 'several-hosts' }));
  });

  it('are available from time zero if the first snapshot of the run is stored, and otherwise from the oldest one', () => {
    store.apply(tick(100_000), 0);
    expect(store.snapshots.sinceUs).toBe(0);
    const later = new Store();
    later.apply(hello, 0);
    later.apply(tick(9_000_000), 0);
    expect(later.snapshots.sinceUs).toBe(9_000_000);
  });

  it('still give the first seconds their curves when a simulated run is computed minutes ahead', () => {
    for (let i = 1; i <= 3_000; i += 1) store.apply(tick(i * 100_000), 0);
    expect(curveTimes(13e6).length).toBeGreaterThanOrEqual(12);
  });

  it('give a node that is down no curve', () => {
    store.apply(tick(1_000_000, stateView({ nodes: [nodeView('kmc', {}, { up: false })] })), 0);
    expect(curve('kmc', 'error')).toEqual([null]);
  });

  it('select a follower, unless the user has chosen a node', () => {
    store.apply(tick(1_000_000), 0);
    expect(store.selected.value).toBe('kmc');
    expect(store.chosen.value).toBeUndefined();
    store.chosen.value = 'mit';
    store.apply(tick(2_000_000), 1_000);
    expect(store.selected.value).toBe('mit');
  });
});

describe('state changes', () => {
  const leaderDown = stateView({
    leader: null,
    term: null,
    nodes: [nodeView('kmc'), nodeView('mit', {}, { up: false, state: 'down' })],
  });

  /** Sends two states, and the console's notes between them. */
  function change(before, after, ...notes) {
    store.apply(tick(1_000_000, before), 0);
    store.apply(events(...notes), 0);
    store.apply(tick(1_100_000, after), 100);
  }

  it('end a fault, at the last known state if the page was away', () => {
    const fault = (id, sinceUs) => ({ id, verb: 'kill', args: ['kmc'], sinceUs });
    store.apply(tick(1e6, stateView({ faults: [fault(1, 0.9e6), fault(2, 0.9e6), fault(3, 0.9e6)] })), 0);
    store.apply(tick(2e6, stateView({ faults: [fault(2, 0.9e6), fault(3, 0.9e6)] })), 0);
    store.apply(tick(30e6, stateView({ faults: [fault(3, 0.9e6), fault(4, 20e6)] })), 0);
    expect([...store.lanes.faults.values()].map(({ fromUs, toUs }) => [fromUs, toUs])).toEqual([
      [0.9e6, 2e6],
      [0.9e6, 2e6 + 1],
      [0.9e6, Infinity],
      [20e6, Infinity],
    ]);
  });

  it('are announced when the leader crashes', () => {
    change(stateView(), leaderDown, event(1, 'node.silent', { node: 2, state: 'down' }));
    catchUp();
    expect(store.announcement.value).toBe('there is no leader');
    expect(store.shown.value?.leader).toBeNull();
  });

  it('are announced when the cluster recovers', () => {
    const nodes = [nodeView('kmc'), nodeView('mit', {}, { state: 'running' })];
    change(leaderDown, stateView({ leader: 'kmc', term: '2.1.7', nodes }), event(1, 'node.heard', { node: 2 }));
    expect(store.announcement.value).toBe('the leader is kmc (term 2)');
  });

  it('do not include a term whose incarnation only became known', () => {
    change(stateView({ term: '1.2.0' }), stateView({ term: '1.2.7' }));
    expect(store.announcement.value).toBe('');
  });
});

describe('events', () => {
  it('become sentences, with names for ids', () => {
    store.apply(events(event(1, 'cristian.failed', { of: 2, reason: 'timeout' }), event(2, 'berkeley.sampled', {})), 0);
    store.apply(tick(1_000_000), 0);
    expect(texts()).toEqual(['kmc could not read the clock of mit: no answer arrived in time']);
  });

  it('are applied once, however often they are sent', () => {
    const frame = events(
      event(1, 'node.started'),
      event(2, 'clock.status', { status: 'synchronized', why: 'first-sample' }),
    );
    store.apply(frame, 0);
    store.apply(frame, 0);
    store.apply(tick(1_000_000), 0);
    expect(texts()).toEqual(['kmc knows its offset, within an error bound', 'kmc started']);
  });
});

it('takes an event of the backlog only if the page lacks it', () => {
  const [started, stopped] = [event(1, 'node.started'), event(5, 'node.stopped')];
  store.apply(events(started), 0);
  store.apply(
    { v: 1, seq: 4, type: 'backlog', lastSeq: 9, events: [started, stopped], bars: { bars: [], silences: [] } },
    0,
  );
  store.apply(events(stopped), 0);
  store.apply(tick(1_000_000), 0);
  expect(texts()).toEqual(['kmc crashed', 'kmc started']);
});

describe('a restarted console', () => {
  const restarted = { ...hello, epoch: 2 };
  const eventAt = (seq: number, trueUs: number, kind: string) => ({ ...event(seq, kind), trueUs });

  it('renumbers its events, and each is kept once', () => {
    store.apply(events(eventAt(80, 1_000, 'node.started'), eventAt(90, 2_000, 'node.stopped')), 0);
    store.apply(restarted, 0);
    store.apply(
      events(eventAt(1, 1_000, 'node.started'), eventAt(2, 2_000, 'node.stopped'), eventAt(3, 3_000, 'node.started')),
      0,
    );
    store.apply(events({ ...eventAt(4, 1_500, 'node.started'), node: 2 }), 0);
    store.apply(tick(1_000_000), 0);
    expect(texts()).toEqual(['kmc started', 'kmc crashed', 'mit started', 'kmc started']);
  });

  it('leaves the page its copy of the last run, unless it continues that run', () => {
    const journalOf = (id: string, changes = []) =>
      ({ type: 'journal', run: { id, gaps: [] }, episodes: [], changes, curve: { samples: [] } }) as const;
    const changes = [{ id: 1, kind: 'started', fromUs: 0 }];
    store.apply(journalOf('first', changes), 0);
    store.apply(restarted, 0);
    store.apply(journalOf('first', changes), 0);
    expect([store.journal.changes, store.lastRun]).toEqual([changes, undefined]);
    store.apply({ ...hello, epoch: 3 }, 0);
    store.apply(journalOf('second'), 0);
    expect([store.journal.changes, store.lastRun?.journal.changes]).toEqual([[], changes]);
  });

  it('causes no announcement while it does not know yet which nodes are up', () => {
    const down = stateView({
      leader: null,
      nodes: [nodeView('kmc', {}, { up: false }), nodeView('mit', {}, { up: false })],
    });
    store.apply(tick(1_000_000), 0);
    store.apply(restarted, 0);
    store.apply(tick(1_100_000, down), 100);
    expect(store.announcement.value).toBe('');
  });

  it('continues the curves, unless its true time has another origin', () => {
    store.apply(tick(9_000_000), 0);
    store.apply({ ...hello, epoch: 2, wallUs: 3_000 }, 0);
    expect(curveTimes()).toEqual([9_000_000]);
    store.apply({ ...hello, epoch: 3, wallUs: 9_000_000 }, 0);
    store.apply(tick(2_000_000), 100);
    store.apply(events(event(1, 'node.started')), 100);
    store.apply(tick(2_300_000), 400);
    expect(curveTimes()).toEqual([2_000_000, 2_300_000]);
    expect(texts()).toEqual(['kmc started']);
  });
});

describe("the console's backlog", () => {
  const past = {
    v: 1,
    seq: 2,
    type: 'past',
    atUs: [800_000, 900_000, 1_000_000],
    nodes: [
      {
        errorUs: [480_000, 2_500, 1_000],
        deviationUs: [null, 70, 50],
        boundUs: [null, 950, 900],
        driftPpm: [],
        earlyCorrections: [],
      },
      {
        errorUs: [-500_000, null, 1_000],
        deviationUs: [null, null, 50],
        boundUs: [null, null, 900],
        driftPpm: [],
        earlyCorrections: [],
      },
    ],
  } as const;

  it('fills the curves before the first tick', () => {
    store.apply(past, 0);
    store.apply(tick(1_000_000), 0);
    store.apply(tick(1_100_000), 100);
    expect(curve('kmc', 'error')).toEqual([480, 2.5, 1, 1]);
    expect(curve('kmc', 'deviation')).toEqual([null, 0.07, 0.05, 0.05]);
    expect(curve('mit', 'error')).toEqual([-500, null, 1, 1]);
    expect(curve('mit', 'bound')).toEqual([null, null, 0.9, 0.9]);
  });

  it('fills the gap of a lost connection', () => {
    store.apply(tick(700_000), 0);
    store.apply(tick(800_000), 100);
    store.apply(hello, 0);
    store.apply(past, 400);
    expect(curveTimes()).toEqual([700_000, 800_000, 900_000, 1_000_000]);
  });
});

describe('a paused view', () => {
  it('is unchanged while the curves grow, and shows the newest state on resume', () => {
    store.apply(tick(1_000_000, stateView({ spreadUs: 1 })), 0);
    store.playback.toggle(0);
    store.apply(tick(2_000_000, stateView({ spreadUs: 2 })), 1_000);
    store.apply(events(event(1_500, 'node.started')), 1_000);
    expect(store.shown.value?.spreadUs).toBe(1);
    expect(texts()).toEqual([]);
    expect(curve('kmc', 'error')).toHaveLength(2);
    store.playback.toggle(1_000);
    catchUp();
    expect(store.shown.value?.spreadUs).toBe(2);
    expect(texts()).toEqual(['kmc started']);
  });
});

describe('another cluster at the same URL', () => {
  it('starts new curves', () => {
    store.apply(tick(1_000_000), 0);
    store.apply({ ...hello, cluster: [{ id: 9, name: 'p9', role: 'member' }] }, 0);
    expect(curveTimes()).toEqual([]);
  });
});
