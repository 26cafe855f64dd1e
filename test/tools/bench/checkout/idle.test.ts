/** Reading the CPU time of containers, and grouping it into the figures of an idle cluster. */
import { expect, it } from 'vitest';
import { findCpuFile, parseCpuSeconds } from '../../../../tools/bench/checkout/cgroup.ts';
import { groupCpu } from '../../../../tools/bench/checkout/idle.ts';

it.each([
  ['version 2', '0::/system.slice/docker-abc123.scope\n', '/sys/fs/cgroup/system.slice/docker-abc123.scope/cpu.stat'],
  [
    'both versions',
    '5:cpuset:/docker/abc123\n4:cpu,cpuacct:/docker/abc123\n0::/docker/abc123\n',
    '/sys/fs/cgroup/cpuacct/docker/abc123/cpuacct.usage',
  ],
  ['an unrelated process with the same id', '0::/user.slice/session-2.scope\n', undefined],
])('finds the file with the CPU time: %s', (_, cgroups, file) => expect(findCpuFile(cgroups, 'abc123')).toBe(file));

it.each([
  ['usage_usec 2500000\nuser_usec 2000000\nsystem_usec 500000\n', 2.5],
  ['2500000000\n', 2.5],
  ['nr_periods 0\n', undefined],
  ['', undefined],
])('parses %j', (text, seconds) => expect(parseCpuSeconds(text)).toBe(seconds));

const state = { leader: 'master', nodes: ['kmc', 'master', 'ledger'].map((name) => ({ name })) };
const percents = { kmc: 4, master: 8, ledger: 2, console: 13, prometheus: 5 };

it('the total counts the nodes and the console, and not Prometheus', () => {
  expect(Object.fromEntries(groupCpu(new Map(Object.entries(percents)), state))).toEqual({
    'total of nodes and console': 27,
    console: 13,
    leader: 8,
    'mean of the other nodes': 3,
    'Prometheus, not in the total': 5,
  });
});

it.each(Object.keys(percents))('a cluster without %s has no figures', (missing) => {
  const running = new Map(Object.entries(percents).filter(([service]) => service !== missing));
  expect(() => groupCpu(running, state)).toThrow(`the container of ${missing} is not running`);
});
