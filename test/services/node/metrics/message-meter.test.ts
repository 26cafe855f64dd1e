/** The series of a program's message types. */
import { expect, it } from 'vitest';
import { createMeters } from '../../../../services/common/metrics.ts';
import { MessageMeter } from '../../../../services/node/metrics/message-meter.ts';

it('shows a new type as zero for one scrape, loses no count, and keeps the series after a switch', async () => {
  const meters = createMeters('member', {
    kinds: ['bully.ok'],
    clock: [],
    election: [],
    mutex: [],
    peers: [],
    members: [],
    rules: [],
  });
  const meter = new MessageMeter(['bully.ok'], meters);
  const scrape = async () =>
    Object.fromEntries(
      [...(await meter.scrape(meters.text)).matchAll(/kind="program.mutex.(\w+)",outcome="delivered"} (\d+)/g)].map(
        (m) => m.slice(1),
      ),
    );

  meter.count('program.mutex.request', 'delivered');
  expect(await scrape()).toEqual({ request: '1' });
  meter.count('program.mutex.reply', 'delivered');
  meter.count('program.mutex.reply', 'delivered');
  expect(await scrape()).toEqual({ request: '1', reply: '0' });
  meter.setKinds(['ring.election']);
  meter.count('program.mutex.reply', 'delivered');
  expect(await scrape()).toEqual({ request: '1', reply: '3' });
});
