/** Every kind of output shows a clock that is ahead with a positive offset, and the history keeps the opposite sign. */

import pino from 'pino';
import { describe, expect, it } from 'vitest';
import { eventLogger } from '../../services/common/event-log/event-log.ts';
import { formatStatusTable, plain } from '../../services/lab/terminal/table.ts';
import { Store } from '../../services/web/data/state/store.ts';
import { toOffset } from '../../shared/core/offset.ts';
import { milliseconds } from '../../shared/core/time.ts';
import { foldCsv } from '../../shared/histories/exports/csv.ts';
import { toLogSentence } from '../../shared/monitor/sentences/events.ts';
import { formatEstimate, formatTrueOffset } from '../../shared/monitor/sentences/format.ts';
import { scenarios } from '../../shared/scenarios/catalog/index.ts';
import { checkRun, finalClocks, type Run, type Scenario } from '../../shared/scenarios/scenario.ts';
import { runScenario } from '../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../helpers/run-report.ts';
import { realLimits } from '../helpers/unit/clock-limits.ts';
import { event, hello, nodeView, stateView, tick } from '../helpers/unit/frames.ts';
import { solve } from '../helpers/unit/solve.ts';

const runOf = (name: string, change: Partial<Scenario> = {}): Run =>
  runScenario({ ...(scenarios.find((scenario) => scenario.name === name) ?? expect.fail(name)), ...change });
const reportOf = (run: Run): string => formatRunReport(run, checkRun(run), { withTranscript: true }).join('\n');
const withSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');

it('converts zero to zero, and leaves an unknown value unknown', () =>
  expect([0, null].map(toOffset)).toEqual([0, null]));

describe('a clock that is 80 ms ahead', () => {
  // The last event of this run is the start of the slew.
  const run = runOf('slew-backward', { span: milliseconds(1_000) });
  const clock = [...finalClocks(run).values()].find(({ errorUs }) => errorUs > 0) ?? expect.fail();

  it('is positive in the keys of the state, from which the metrics are set', () => {
    expect(clock.offsetFromLeaderUs).toBeCloseTo(80_000, -3);
    expect(clock.trueOffsetFromLeaderUs).toBeCloseTo(80_000, -3);
  });

  it('is positive in the transcript', () =>
    expect(reportOf(run)).toMatch(/mobile +~ error \+80\.000 ms .* offset \+80\.000 ms/));

  it('is positive in the report', () =>
    expect(reportOf(run)).toMatch(/mobile error \+80\.\d+ ms, offset \+80\.\d+ ms ±\S+ ms, true offset \+80\.\d+ ms/));

  it('is positive in the table of status', () => {
    const table = formatStatusTable(stateView({ nodes: [nodeView('kmc', clock), nodeView('mit')] }), plain);
    expect(table.join('\n')).toMatch(/kmc .* \+80\.\d+ ms +\+80\.\d+ ms +±/);
  });

  it('is positive in the web UI', () => {
    expect(withSpaces(formatEstimate(clock))).toMatch(/^\+80\.\d+ ms ±/);
    expect(withSpaces(formatTrueOffset(clock))).toMatch(/^\+80\.\d+ ms$/);
  });

  it('gets a negative correction', () => expect(reportOf(run)).toContain('cristian.read of=master by=-80.000 ms'));

  it('stays negative in the history and in CSV', () => {
    expect(run.history).toContainEqual(expect.objectContaining({ errorUs: 80_000, offsetUs: -80_000 }));
    const rows: string[] = [];
    const csv = foldCsv(run.scenario.nodes, (row) => rows.push(row));
    for (const each of run.history) csv.observe(each);
    csv.finish();
    expect(rows.join()).toContain('""offsetUs"":-80000');
  });
});

describe('a clock that jumps 3 ms ahead', () => {
  const run = runOf('outlier');
  const status =
    run.history.find((e) => e.kind === 'clock.status' && e.node === 1 && e.status === 'disrupted') ?? expect.fail();
  const change = /the offset from the leader changed by \+3(?:\.0+)?\s?ms/;

  function logOf(format: 'text' | 'json'): string {
    const lines: string[] = [];
    const logEvent = eventLogger(
      pino({}, { write: (line) => lines.push(line) }),
      String,
      'gamma',
      format,
      () => realLimits,
    );
    logEvent(status);
    // The text format names a disruption once it has lasted.
    logEvent({ ...status, kind: 'clock.line', trueUs: status.trueUs + 11e6 } as never);
    return lines.join('');
  }

  it('is positive in the verdict', () =>
    expect(reportOf(run)).toMatch(/kmc reports an offset of \S+ ms ±\S+ ms, but the true offset is \+3\.000 ms/));

  it('is positive in the reading of the master', () =>
    expect(reportOf(run)).toContain('berkeley.sampled of=kmc offset=+3.000 ms'));

  it('is positive in the reason for its status: in the transcript, the logs and the web UI', () => {
    const shown = event(1, status.kind, { ...status });
    expect(reportOf(run)).toMatch(/kmc +\* clock\.status .* the offset from the leader changed by \+3\.000 ms/);
    expect(logOf('text')).toMatch(change);
    expect(logOf('json')).toMatch(change);
    expect(toLogSentence(shown, String)?.text).toMatch(change);
  });
});

it('charts a clock above zero if it is further ahead than its node believes', () => {
  const store = new Store();
  const past = { errorUs: [0], deviationUs: [2_000], boundUs: [5_000], driftPpm: [0], earlyCorrections: [null] };
  store.apply(hello, 0);
  store.apply({ v: 1, seq: 1, type: 'past', atUs: [900_000], nodes: [past, past], setups: [] }, 0);
  store.apply(
    tick(
      1_000_000,
      stateView({ nodes: [nodeView('kmc', { offsetFromLeaderUs: 1_000, trueOffsetFromLeaderUs: 4_000 })] }),
    ),
    0,
  );
  expect(store.curves.between(0, 1e6).map(({ points }) => points[0].deviationUs)).toEqual([2_000, 3_000]);
});

describe('an exercise', () => {
  it('on Berkeley gives a clock that is ahead a positive offset and a negative adjustment', () =>
    expect(solve('berkeley', { clocks: 'A=3:00,B=3:20' }).working.join('\n')).toMatch(
      /B +3:20 +\+20 min .* = -10 min/,
    ));

  it('on Cristian says which clients are ahead', () =>
    expect(solve('cristian', { clients: 'A=+2s,B=-1s,C=0s' }).working.filter((line) => /^\w/.test(line))).toEqual([
      "A starts 2 s ahead of the server's clock (offset +2 s).",
      "B starts 1 s behind the server's clock (offset -1 s).",
      "C starts equal to the server's clock (offset 0).",
    ]));

  it('with the times of a question says that the client is ahead, and gives it a negative adjustment', () => {
    const { working, result } = solve('cristian', { t0: '5:00:10', t1: '5:00:12', 'server-time': '5:00:08' });
    expect(working).toContain("By this estimate, the client's clock is 3 s ahead of the server's.");
    expect(result).toMatchObject({ adjustmentUs: -3e6 });
  });
});
