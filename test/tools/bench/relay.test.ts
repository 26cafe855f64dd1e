import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { Alarms } from '../../../services/common/alarm.ts';
import { stream } from '../../../shared/core/random.ts';
import { constantDelay } from '../../../shared/runtime/faults/delay.ts';
import { createPreciseDelay } from '../../../tools/bench/relay.ts';

it('sends no packet after it was closed during the last moments of a delay', async ({ onTestFinished }) => {
  let nowNs = process.hrtime.bigint();
  const clock = vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => nowNs);
  onTestFinished(() => clock.mockRestore());
  const alarms = new Alarms();
  const send = vi.fn();
  createPreciseDelay(alarms)(constantDelay(1_000), stream(1, 'test'), send);
  await setImmediate();
  alarms.stop();
  nowNs += 2_000_000n;
  await setImmediate();
  expect(send).not.toHaveBeenCalled();
});
