import { expect, it } from 'vitest';
import { ActiveFaults } from '../../../../shared/monitor/active-faults.ts';
import { recordProcessFault } from '../../../../shared/monitor/commands/process-commands.ts';

it.each([
  ['stop', true],
  ['resume', true],
  ['restart', false],
])('after %s, the kill of a node is still listed: %s', (verb, isKilled) => {
  const monitor = { activeFaults: new ActiveFaults() };
  recordProcessFault(monitor, 'kill', 'kmc', null);
  recordProcessFault(monitor, verb, 'kmc', null);
  expect(monitor.activeFaults.isKilled('kmc')).toBe(isKilled);
});
