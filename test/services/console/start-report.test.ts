/** The report that the console prints once in a container. It contains the token that commands need. */
import { beforeEach, expect, it } from 'vitest';
import type { Config } from '../../../services/console/config.ts';
import { startReport } from '../../../services/console/start-report.ts';
import { nodeView, stateView } from '../../helpers/unit/frames.ts';

const config = {
  publicUrl: 'http://127.0.0.1:8080',
  grafanaUrl: null,
  prometheusUrl: null,
  access: { operatorToken: 'secret' },
} as unknown as Config;
const kmc = nodeView('kmc', { status: 'synchronized' });
const allUp = stateView({ nodes: [kmc] });
const oneDown = stateView({ nodes: [kmc, nodeView('mit', {}, { up: false })] });

let lines: string[];
let nowMs: number;
let report: ReturnType<typeof startReport>;
beforeEach(() => {
  lines = [];
  nowMs = 0;
  report = startReport(
    config,
    (line) => lines.push(line),
    () => nowMs,
  );
});
const links = (): number => lines.filter((line) => line.includes('#token=secret')).length;

it('is printed once, when all nodes are ready', () => {
  report(allUp);
  report(allUp);
  expect(links()).toBe(1);
  expect(lines[1]).toBe('  Ready: all nodes are up, and their clocks are synchronised.');
});

it('prints the URL even while a node is down', () => {
  report(oneDown);
  expect(lines).toEqual([]);
  nowMs = 5_000;
  report(oneDown);
  report(oneDown);
  expect(links()).toBe(1);
  expect(lines[1]).toBe('  Waiting for mit to start.');
  report(allUp);
  expect(lines.at(-4)).toContain('#token=secret');
});

it('does not name nodes that are up and only wait for their first correction', () => {
  nowMs = 5_000;
  report(stateView({ nodes: [kmc, nodeView('mit', { status: 'unknown' })] }));
  expect(lines[1]).toBe('  All nodes are up. Waiting for their clocks to synchronise.');
  expect(links()).toBe(1);
});

it('suggests no node to kill before there is a leader', () => {
  nowMs = 5_000;
  report(stateView({ leader: null, term: null, nodes: [kmc] }));
  expect(lines[1]).toBe('  All nodes are up. Waiting for a leader.');
  expect(lines.join()).not.toContain('kill');
});

it('is not ready while the clocks are more than 10 ms apart', () => {
  report(stateView({ nodes: [kmc, nodeView('mit', { errorUs: 15_000 })] }));
  report(stateView({ nodes: [kmc, nodeView('mobile', { status: 'synchronized', offsetFromLeaderUs: -14_000 })] }));
  expect(lines).toEqual([]);
});
