/** What is said above everything else: on which truth the numbers stand, and that versions are mixed. */
import { describe, expect, it } from 'vitest';
import { caveatsOf, maxHostSkewUs } from '../../../../../services/console/protocol/caveats.ts';
import type { HostView } from '../../../../../services/console/protocol/live-frames.ts';

const host = (maximumUs: number | null, source: HostView['source'] = 'chronyd'): HostView => ({
  nodes: ['kmc'],
  source,
  estimatedUs: null,
  maximumUs,
});

describe('what is said of the truth', () => {
  it('is nothing on one host', () => {
    expect(maxHostSkewUs([host(null, 'counter')])).toBe(0);
    expect(caveatsOf({ hosts: [host(null, 'counter')], builds: [] })).toEqual([]);
  });

  it.each<[what: string, hosts: readonly HostView[], apart: number, says: string]>([
    ['two that know their errors', [host(1_000), host(2_500)], 3_500, 'may be 3.5 ms apart'],
    ['more, of which the two worst count', [host(1_000), host(4_000), host(3_000)], 7_000, 'may be 7.0 ms apart'],
    ['one that nobody keeps', [host(1_000), host(null, 'unknown')], Number.POSITIVE_INFINITY, 'true time is unknown'],
    ['counters that mean nothing elsewhere', [host(null, 'counter'), host(null, 'counter')], Number.POSITIVE_INFINITY, 'set TRUE_TIME=hosts'],
  ])('of %s', (_, hosts, apart, says) => {
    expect(maxHostSkewUs(hosts)).toBe(apart);
    expect(caveatsOf({ hosts, builds: [] })).toEqual([expect.stringContaining(says)]);
  });

  it('names who runs what while versions are mixed', () => {
    const builds = [
      { version: '1.0.0', wire: 1, nodes: ['kmc', 'mit'] },
      { version: '1.1.0', wire: 2, nodes: ['sols'] },
    ];
    expect(caveatsOf({ hosts: [], builds })).toEqual(['mixed versions: 1.0.0 (wire 1) on kmc, mit; 1.1.0 (wire 2) on sols']);
    expect(caveatsOf({ hosts: [], builds: builds.slice(1) })).toEqual([]);
  });
});
