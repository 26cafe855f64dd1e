import { exactly } from '../cost.ts';
import { type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { ringElection } from '../on-ring.ts';
import { lapTimeOf } from '../options.ts';
import { ring as createAlgorithm, type Ring } from './ring.ts';

export const ring = {
  name: 'ring',
  title: 'Ring',
  rule: 'ELECTION goes round the ring and collects the ids. COORDINATOR then announces the highest id.',
  source: ['Le Lann 1977', "IFIP Congress, pages 155-160, in Tanenbaum's form"],
  purposes: { 'ring.election': 'request', 'ring.coordinator': 'announcement' },
  picture: 'list-on-ring',
  timers: ['ring.lap'],
  safety: synchronousModel,
  liveness: synchronousModel,
  /**
   * Each initiator sends ELECTION once around the ring, and then COORDINATOR. Both messages are also sent to every
   * crashed node that is not yet suspected.
   */
  cost({ down, suspected = [] }, { alive, initiators }) {
    const delivered = alive.length === 1 ? 0 : alive.length * initiators;
    const attempted = {
      least: delivered + (down.length - suspected.length) * initiators,
      most: delivered + down.length * initiators,
    };
    const lap = { attempted, delivered: exactly(delivered) };
    return { 'ring.election': lap, 'ring.coordinator': lap };
  },
  worst: { calls: 'all', form: '2n²' },
  laps: 2,
  ...ringElection<Ring>({
    create: (options) => createAlgorithm((members) => lapTimeOf(options, members)),
    identify: (message) =>
      message.kind === 'ring.coordinator'
        ? { origin: message.initiator, election: [message.incarnation, message.attempt], winner: message.term }
        : { origin: message.initiator, election: [message.incarnations[0], message.attempt], winner: undefined },
  }),
} as const satisfies ElectionDescriptor;
