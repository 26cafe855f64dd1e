import { broadcastTimeouts, type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { safeBully } from '../safe-bully/descriptor.ts';
import { directElection } from '../variant.ts';
import { bully as createAlgorithm } from './bully.ts';
import { cost, timeoutsOf } from './cost.ts';
import { purposes } from './purposes.ts';

export const bully = {
  name: 'bully',
  title: 'Bully',
  rule: 'a node sends ELECTION to every higher node. If none answers OK, it wins and sends COORDINATOR to all.',
  source: ['Garcia-Molina 1982', "IEEE ToC C-31(1):48-59, in Tanenbaum's form"],
  purposes,
  commands: ['bully.coordinator'],
  timers: ['bully.answer', 'bully.coordinator'],
  joinKind: 'bully.election',
  safety: synchronousModel,
  liveness: synchronousModel,
  cost: (conditions, participants) => cost(conditions, participants),
  worst: { calls: 'lowest', form: 'n² − 1' },
  timeouts: broadcastTimeouts,
  laps: 0,
  variant: directElection((options) => createAlgorithm(timeoutsOf(options))),
  safe: safeBully,
} as const satisfies ElectionDescriptor;
