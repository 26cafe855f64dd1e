/** The caveats shown above all results: the accuracy of true time, and mixed versions. */
import { describe, expect, it } from 'vitest';
import { caveatsOf, maxHostSkewUs } from '../../../../shared/monitor/frames/caveats.ts';
import type { HostView } from '../../../../shared/monitor/frames/live-frames.ts';

const host = (maximumUs: number | null, source: HostView['source'] = 'chronyd'): HostView => ({
  nodes: ['kmc'],
  source,
  estimatedUs: null,
  maximumUs,
});

describe('the caveats', () => {
  it('are empty on one host', () => {
    expect(maxHostSkewUs([host(null, 'counter')])).toBe(0);
    expect(caveatsOf({ hosts: [host(null, 'counter')], builds: [] })).toEqual([]);
  });

  it.each<[what: string, hosts: readonly HostView[], skewUs: number, expected: string]>([
    ['two hosts with known errors', [host(1_000), host(2_500)], 3_500, 'may be 3.5 ms apart'],
    [
      'three hosts, of which the two worst count',
      [host(1_000), host(4_000), host(3_000)],
      7_000,
      'may be 7.0 ms apart',
    ],
    [
      'a host whose clock is not synchronised',
      [host(1_000), host(null, 'unknown')],
      Number.POSITIVE_INFINITY,
      'true time is unknown',
    ],
    [
      'hosts that use their own counters',
      [host(null, 'counter'), host(null, 'counter')],
      Number.POSITIVE_INFINITY,
      'set TRUE_TIME=hosts',
    ],
  ])('describe true time for %s', (_, hosts, skewUs, expected) => {
    expect(maxHostSkewUs(hosts)).toBe(skewUs);
    expect(caveatsOf({ hosts, builds: [] })).toEqual([expect.stringContaining(expected)]);
  });

  it('list the nodes of each version if versions are mixed', () => {
    const builds = [
      { version: '1.0.0', wire: 1, nodes: ['kmc', 'mit'] },
      { version: '1.1.0', wire: 2, nodes: ['sols'] },
    ];
    expect(caveatsOf({ hosts: [], builds })).toEqual([
      'mixed versions: 1.0.0 (wire 1) on kmc, mit; 1.1.0 (wire 2) on sols',
    ]);
    expect(caveatsOf({ hosts: [], builds: builds.slice(1) })).toEqual([]);
  });
});
