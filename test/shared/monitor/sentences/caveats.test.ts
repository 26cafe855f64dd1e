/** The caveats shown above all results: the accuracy of true time, and nodes of another version. */
import { describe, expect, it } from 'vitest';
import type { HostView } from '../../../../shared/monitor/frames/live-frames.ts';
import { caveatsOf, maxHostSkewUs } from '../../../../shared/monitor/sentences/caveats.ts';

const host = (maximumUs: number | null, source: HostView['source'] = 'chronyd'): HostView => ({
  nodes: ['kmc'],
  source,
  estimatedUs: null,
  maximumUs,
});

describe('the caveats', () => {
  it('are empty on one host', () => {
    expect(maxHostSkewUs([host(null, 'counter')])).toBe(0);
    expect(caveatsOf({ hosts: [host(null, 'counter')], nodes: [] })).toEqual([]);
  });

  it.each<[what: string, hosts: readonly HostView[], skewUs: number, expected: string]>([
    ['two hosts with known errors', [host(1_000), host(2_500)], 3_500, 'may be 3.5 ms apart'],
    ['three hosts, of which the two worst count', [host(1_000), host(4_000), host(3_000)], 7_000, 'may be 7 ms apart'],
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
    expect(caveatsOf({ hosts, nodes: [] })).toEqual([expect.stringContaining(expected)]);
  });

  it('name the nodes of another version, and the remedy', () => {
    const nodes = [{ name: 'kmc', hasOtherVersion: true }, { name: 'mit' }, { name: 'sols', hasOtherVersion: true }];
    expect(caveatsOf({ hosts: [], nodes })).toEqual([expect.stringMatching(/kmc, sols: restart all nodes together/)]);
  });
});
