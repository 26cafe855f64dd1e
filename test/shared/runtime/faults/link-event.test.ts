/** A link fault that a node records in its history can be read back. */
import { expect, it } from 'vitest';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { linkFaultOfRecord, linkFaultRecordOf } from '../../../../shared/runtime/faults/link-event.ts';

const links = { from: [1], to: [2] };

it.each([
  { verb: 'lose', links, probability: 0.25, message: 'bully.ok', nth: 2 },
  { verb: 'delay', links, delay: uniformDelay(5_000, 9_000) },
  { verb: 'burst', links: { from: [1] }, begins: 0.02, ends: 0.3 },
  { verb: 'partition', sides: [[1], [2, 3]], oneWay: true },
  { verb: 'break', links },
])('reads back $verb', (fault) => expect(linkFaultOfRecord(linkFaultRecordOf(fault, 1), 1)).toEqual(fault));
