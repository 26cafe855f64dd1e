/** The nodes of the clock scenarios. */
import { nodeId } from '../../../core/protocol.ts';
import { milliseconds, ppm } from '../../../core/time.ts';
import type { ScenarioNode } from '../../scenario.ts';

const createNode = (
  id: number,
  name: string,
  role: 'member' | 'device',
  offsetMs: number,
  drift: number,
): ScenarioNode => ({
  id: nodeId(id),
  name,
  role,
  offset: milliseconds(offsetMs),
  drift: ppm(drift),
});

/** A time server and one client device. */
export const serverAndDevice = (offsetMs: number, drift: number, serverDrift = 0): readonly ScenarioNode[] => [
  createNode(5, 'master', 'member', 0, serverDrift),
  createNode(101, 'mobile', 'device', offsetMs, drift),
];

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

/** The first clock is the master's. The others go to KMC, MIT, TAPMI and SOLS, in that order. */
export function memberGroup(
  ...clocks: readonly (readonly [offsetMs: number, drift: number])[]
): readonly ScenarioNode[] {
  const [master = [0, 0], ...others] = clocks;
  return [
    ...others.map(([offset, drift], i) => createNode(i + 1, names[i] ?? `p${i + 1}`, 'member', offset, drift)),
    createNode(5, 'master', 'member', ...master),
  ];
}

/** The device MOBILE. */
export const mobileDevice = (offsetMs: number, drift: number): ScenarioNode =>
  createNode(101, 'mobile', 'device', offsetMs, drift);
