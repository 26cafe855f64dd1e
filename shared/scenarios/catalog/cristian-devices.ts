/** The lab sheet's fourth program: two devices, MOBILE and LAPTOP, ask a time server for its time. */

import { nodeId } from '../../core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../core/time.ts';
import { uniformDelay } from '../../runtime/faults/delay.ts';
import type { Scenario } from '../scenario.ts';
import { countEvents, endsSynchronised, startsUnsynchronised } from './expectations.ts';
import { formatCristianSheet } from './lab-sheet.ts';

export const cristianDevices: Scenario = {
  name: 'cristian-devices',
  title: "Cristian's algorithm: MOBILE and LAPTOP synchronise their clocks with the master.",
  seed: 1,
  nodes: [
    { id: nodeId(5), name: 'master', role: 'member', offset: milliseconds(0), drift: ppm(20) },
    { id: nodeId(101), name: 'mobile', role: 'device', offset: milliseconds(480), drift: ppm(90) },
    { id: nodeId(102), name: 'laptop', role: 'device', offset: milliseconds(-310), drift: ppm(-70) },
  ],
  clock: 'cristian',
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  span: seconds(6),
  timeline: [],
  expectations: [
    startsUnsynchronised,
    {
      says: 'each device accepts a reading',
      met: (run) => ['mobile', 'laptop'].every((name) => countEvents(run, 'cristian.read', name) > 0),
    },
    endsSynchronised,
  ],
  labSheet: formatCristianSheet,
};

/** The lab sheet's first program: one client. */
export const cristianClient: Scenario = {
  ...cristianDevices,
  name: 'cristian-client',
  title: "Cristian's algorithm with a single client: MOBILE asks the master for its time.",
  nodes: cristianDevices.nodes.filter(({ name }) => name !== 'laptop'),
  expectations: [
    startsUnsynchronised,
    { says: 'the client accepts a reading', met: (run) => countEvents(run, 'cristian.read', 'mobile') > 0 },
    endsSynchronised,
  ],
};
