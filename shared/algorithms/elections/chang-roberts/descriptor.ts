import type { Duration } from '../../../core/time.ts';
import { type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { announcementOf, ringElection, timeoutOfHighest } from '../on-ring.ts';
import { lapTimeOf } from '../options.ts';
import { type ChangRoberts, changRoberts as createAlgorithm } from './chang-roberts.ts';
import { cost } from './cost.ts';

export const changRoberts = {
  name: 'chang-roberts',
  title: 'Chang and Roberts',
  rule: 'ELECTION carries the highest id so far round the ring. The node that gets its own id back wins.',
  source: ['Chang and Roberts 1979', 'CACM 22(5):281-283'],
  purposes: { 'chang-roberts.election': 'request', 'chang-roberts.elected': 'announcement' },
  timers: ['chang-roberts.lap'],
  joinKind: 'chang-roberts.election',
  safety: synchronousModel,
  liveness: synchronousModel,
  cost,
  worst: { calls: 'lowest', form: '3n − 1' },
  laps: 3,
  ...ringElection<ChangRoberts>({
    create: (options) =>
      createAlgorithm((members) => (2 * lapTimeOf(options, members)) as Duration, timeoutOfHighest(options)),
    identify: (message) =>
      message.kind === 'chang-roberts.elected'
        ? announcementOf(message.term)
        : { origin: message.candidate, election: [message.incarnation, message.number], winner: undefined },
    shorterWait: { timer: 'chang-roberts.lap', laps: 1 },
  }),
} as const satisfies ElectionDescriptor;
