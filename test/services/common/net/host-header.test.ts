/**
 * The Host header must be an IP address or a name of the cluster. Any other name could point here through DNS
 * rebinding.
 */
import { expect, it } from 'vitest';
import { parseCluster } from '../../../../services/common/cluster.ts';
import { createHostCheck } from '../../../../services/common/net/host-header.ts';

const parsed = parseCluster('1=kmc@kmc.lab:4100,2=mit@mit:4100');
const isAllowed = createHostCheck(parsed.ok ? parsed.cluster : []);

it.each([
  'kmc:4101',
  'KMC',
  'kmc.lab:4100',
  'mit',
  'localhost:4101',
  'console',
  '127.0.0.1:4101',
  '10.0.0.9',
  '[::1]:4101',
])('accepts %s', (host) => expect(isAllowed(host)).toBe(true));
it.each(['evil.example', 'sols:4100', 'kmc.lab.evil.example', '', 'kmc/x', undefined])('rejects %s', (host) =>
  expect(isAllowed(host)).toBe(false),
);

it.each([
  ['console.lab:4100', true],
  ['console.lab.svc', true],
  ['mit.lab.svc.cluster.local:4100', true],
  ['console.other', false],
  ['console.lab.example', false],
  ['sols.lab', false],
])('in the Kubernetes namespace lab, %s is allowed: %s', (host, expected) => {
  expect(createHostCheck(parsed.ok ? parsed.cluster : [], 'lab')(host)).toBe(expected);
  expect(isAllowed(host)).toBe(false);
});
