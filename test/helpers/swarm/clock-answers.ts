/** Asks the page, `status` and the console's log about the clocks, and compares their sentences with the true clocks. */

import { expect } from 'vitest';
import { progressLogger } from '../../../services/console/progress-log.ts';
import { formatStatus, plain } from '../../../services/lab/terminal/table.ts';
import { statusLineOf } from '../../../services/web/data/analysis/status-line.ts';
import { judgeClocks } from '../../../shared/runtime/clock-agreement.ts';
import { errorAt, pendingAt } from '../../../shared/runtime/oracle.ts';
import { describeAgreement } from '../../../shared/runtime/sentences/clock-agreement.ts';

const fiveRoundsUs = 10e6;
/** A node's events reach the console up to this much before the snapshot of their instant. */
const leadUs = 300_000;
const obstacles = {
  refuses: /(\w+) is [^.;\n]*(?:\.\d[^.;\n]*)?, and refuses/,
  refused: /(\w+)(?:, the leader,)? is \d[^;\n]* which refuses/,
  far: /(\w+) is \d[^,;\n]* from the clock of \w+; to repair/,
  frozen: /(\w+) has a frozen clock/,
  jumping: /(\w+) has a clock that keeps jumping/,
  alone: /(\w+), the leader, waits for a second member/,
};

const inSyncUsOf = ({ scenario }) => (scenario.tuning.drifts === 'large' ? 200_000 : 10_000);

/** Such as `frozen kmc`. */
const obstacleIn = (text) =>
  Object.entries(obstacles).flatMap(([reason, pattern]) => {
    const [, name] = pattern.exec(text.replaceAll('\u00a0', ' ')) ?? [];
    return name === undefined ? [] : `${reason} ${name}`;
  })[0];

/** By incarnation: its events without messages and heartbeats, and how many events were read for that. */
const clockEvents = new WeakMap();
function clockEventsOf(all) {
  const { events, read } = clockEvents.get(all) ?? { events: [], read: 0 };
  events.push(...all.slice(read).filter(({ kind }) => /^(?:clock|berkeley|cristian|node)\.(?!sampled)/.test(kind)));
  clockEvents.set(all, { events, read: all.length });
  return events;
}

/** The running clocks at `atUs`, from the simulator's own events. */
function trueClocksAt(cluster, atUs) {
  const { truth, nodes } = cluster;
  return [...truth.values()].flatMap((all) => {
    const events = clockEventsOf(all).filter(({ trueUs }) => trueUs <= atUs);
    const last = (test) => events.findLast(test);
    const segment = last(({ kind }) => kind === 'clock.line');
    const { name, role } = nodes.find(({ id }) => id === all[0].node);
    if (segment === undefined || role === 'ledger' || last(({ kind }) => kind === 'node.stopped')) return [];
    const isCorrection = ({ kind }) => kind === 'berkeley.adjusted' || kind === 'cristian.read';
    const strobe = last(({ fault }) => fault === 'strobe' || fault === 'steady');
    return {
      name,
      role,
      errorUs: errorAt(segment, atUs),
      targetUs: errorAt(segment, atUs) + pendingAt(segment, atUs),
      isFrozen: last(({ fault }) => fault === 'freeze' || fault === 'thaw')?.fault === 'freeze',
      isJumping: strobe?.fault === 'strobe' && Math.abs(strobe.by) > inSyncUsOf(cluster),
      isRefusing: last((e) => isCorrection(e) || e.reason === 'panic')?.reason === 'panic',
      isUnanswered:
        !last(isCorrection) && last(({ kind }) => kind === 'berkeley.round-refused')?.reason === 'no peer answered',
    };
  });
}

const spreadOf = (clocks) => Math.max(...clocks.map((c) => c.errorUs)) - Math.min(...clocks.map((c) => c.errorUs));

/** Every obstacle that a view may name. */
function trueObstaclesOf(clocks, { leader, setup }) {
  const having = (reason, test) => clocks.filter(test).map(({ name }) => `${reason} ${name}`);
  const isAlone = setup?.clock === 'berkeley' && clocks.filter(({ role }) => role === 'member').length === 1;
  const alone = having('alone', ({ name, isUnanswered }) => isAlone && name === leader && isUnanswered);
  if (clocks.length < 2) return alone;
  const refusing = having('refuses', ({ isRefusing }) => isRefusing && spreadOf(clocks) > 1_000e6);
  const faulty = [...having('frozen', ({ isFrozen }) => isFrozen), ...having('jumping', ({ isJumping }) => isJumping)];
  const isWrong = ({ targetUs }) => Math.abs(targetUs) > 400e6;
  return [
    ...alone,
    ...faulty,
    ...refusing,
    ...(refusing.length > 0 ? having('refused', isWrong) : []),
    ...(faulty.length > 0 ? having('far', isWrong) : []),
  ];
}

/** If the entries of one instant give two different spreads, each must say whose it is. */
function compareSpreads(text) {
  const [status, first] = /\S+ clocks are ([^;]*) apart \(spread\)/.exec(text) ?? [];
  const [answer, second] = /^The clocks \D*(\d.*?) apart.*/m.exec(text) ?? [];
  if (status === undefined || answer === undefined || first === second) return;
  expect(status).toContain('members');
  expect(answer, status).toContain('devices');
}

/**
 * Call `ask` after each tick of the console, and `finish` five rounds after the last one that is to be checked.
 * `faultsUs` are the instants at which faults began or ended.
 */
export function watchClockAnswers(cluster, store, faultsUs, tell) {
  const entries = [];
  const write = (fields, text) => entries.push(text ?? fields);
  const logProgress = progressLogger({ info: write, warn: write }, undefined, () => cluster.sim.now() / 1_000);
  const promises = [];
  const seen = new Set();
  let ticks = 0;

  function ask() {
    const { atUs, state } = cluster.monitor.snapshot;
    const logged = entries.length;
    logProgress(state);
    compareSpreads(entries.slice(logged).join('\n'));
    ticks += 1;
    if (ticks % 3 !== 0 || atUs === 0) return;
    const shown = store.snapshots.last.state;
    const views = {
      page: `${statusLineOf(shown, () => undefined, atUs).text} ${describeAgreement(judgeClocks(shown))}`,
      status: formatStatus(state, { rows: 200, columns: 2_000, paint: plain }).join('\n'),
      log: entries.findLast((text) => /^The clocks|^No clock|^No member|^Fewer/.test(text)) ?? '',
    };
    const names = state.nodes.filter(({ up }) => up).map(({ name }) => name);
    const clocksAt = (us) => trueClocksAt(cluster, us).filter(({ name }) => names.includes(name));
    const clocks = clocksAt(atUs);
    const context = `at ${atUs / 1e6} s, the clocks are ${spreadOf(clocks)} us apart.\n${Object.values(views).join('\n')}\n${tell()}`;

    if (
      !state.nodes.some(({ role, up }) => role === 'member' && up) &&
      state.nodes.some((one) => one.state === 'down')
    ) {
      for (const view of Object.values(views)) expect(view, context).toContain('No member is running');
      expect(views.page, context).not.toMatch(/All is well|clocks agree/);
      return;
    }

    const [now, soon] = [clocks, clocksAt(atUs + leadUs)].map((some) => trueObstaclesOf(some, state));
    const named = obstacleIn(views.page);
    if (named !== undefined) expect([...now, ...soon], context).toContain(named);
    else
      expect(
        now.filter((one) => soon.includes(one)),
        context,
      ).toEqual([]);
    expect([obstacleIn(views.status), obstacleIn(views.log)], context).toEqual([named, named]);

    const isTogether = clocks.length < 2 || spreadOf(clocks) <= inSyncUsOf(cluster);
    if (/All is well|clocks agree/.test(views.page)) expect(isTogether, context).toBe(true);
    if (/clocks agree/.test(views.log)) expect(named, context).toBeUndefined();
    if (named === undefined)
      for (const view of ['page', 'status'])
        expect(/The clocks are .*apart/.test(views[view]), context).toBe(!isTogether);
    if (isTogether && named === undefined) expect(views.log, context).not.toMatch(/apart/);

    const isConverging = views.page.includes('converging');
    expect(views.status.includes('converging'), context).toBe(isConverging);
    if (isConverging) promises.push({ atUs, spreadUs: spreadOf(clocks), clocksAt, context });
    seen.add(named?.split(' ')[0] ?? (isTogether ? 'agree' : 'apart'));
  }

  /** Returns the kinds of answer that were checked. */
  function finish() {
    for (const { atUs, spreadUs, clocksAt, context } of promises) {
      const laterUs = atUs + fiveRoundsUs;
      if (laterUs > cluster.sim.now() || faultsUs.some((us) => us > atUs && us <= laterUs)) continue;
      expect(spreadOf(clocksAt(laterUs)), `five rounds after "converging" ${context}`).toBeLessThan(spreadUs);
      seen.add('converging');
    }
    return [...seen];
  }
  return { ask, finish };
}
