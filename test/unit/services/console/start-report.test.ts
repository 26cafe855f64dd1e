/** What the control room prints once, in containers: whoever wants to command needs the token in it. */
import { beforeEach, expect, it } from 'vitest';
import type { Config } from '../../../../services/console/config.ts';
import { startReport } from '../../../../services/console/start-report.ts';
import { nodeView, stateView } from '../web/frames.ts';

const config = {
  publicUrl: 'http://127.0.0.1:8080',
  grafanaUrl: null,
  prometheusUrl: null,
  access: { operatorToken: 'secret' },
} as unknown as Config;
const kmc = nodeView('kmc', { status: 'synchronized' });
const whole = stateView({ nodes: [kmc] });
const missing = stateView({ nodes: [kmc, nodeView('mit', {}, { up: false })] });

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

it('is printed once, when all are ready', () => {
  report(whole);
  report(whole);
  expect(links()).toBe(1);
  expect(lines[1]).toContain('Ready in');
});

it('says where to look also while a node is down', () => {
  report(missing);
  expect(lines).toEqual([]);
  nowMs = 5_000;
  report(missing);
  report(missing);
  expect(links()).toBe(1);
  expect(lines[1]).toBe('  Not ready yet: mit');
  report(whole);
  expect(lines.at(-3)).toContain('#token=secret');
});

it('does not name nodes that are up and only wait for their first correction', () => {
  nowMs = 5_000;
  report(stateView({ nodes: [kmc, nodeView('mit', { status: 'unknown' })] }));
  expect(lines[1]).toBe('  All nodes are up. Waiting for their clocks to be synchronized.');
  expect(links()).toBe(1);
});
