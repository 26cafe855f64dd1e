/** The descriptor of the Chang-Roberts election: publication, assumptions and message cost. */
import type { Duration } from '../../../core/time.ts';
import { type ElectionDescriptor, ringTimeouts, synchronousModel } from '../descriptor.ts';
import { onRing, timeoutOfHighest, withShorterWait } from '../on-ring.ts';
import { applyMutant } from '../options.ts';
import { classic } from '../variant.ts';
import { changRoberts as createAlgorithm } from './chang-roberts.ts';
import { cost } from './cost.ts';

export const changRoberts = {
  name: 'chang-roberts',
  title: 'Chang and Roberts',
  rule: 'ELECTION carries the highest number so far round the ring. The node that gets its own number back wins.',
  source: 'E. Chang and R. Roberts 1979, CACM 22(5):281-283',
  purposes: { 'chang-roberts.election': 'request', 'chang-roberts.elected': 'announcement' },
  timers: ['chang-roberts.lap'],
  forwards: true,
  joinKind: 'chang-roberts.election',
  safety: synchronousModel,
  liveness: synchronousModel,
  cost,
  worst: { calls: 'lowest', form: '3n − 1' },
  timeouts: ringTimeouts,
  laps: 3,
  variant(options) {
    const hopsWithin = timeoutOfHighest(options);
    const algorithm = createAlgorithm((members) => (2 * options.answerWithin * members) as Duration, hopsWithin);
    return classic(
      withShorterWait(onRing(options.ring, applyMutant(options, algorithm)), hopsWithin, {
        timer: 'chang-roberts.lap',
        laps: 1,
      }),
    );
  },
} as const satisfies ElectionDescriptor;
