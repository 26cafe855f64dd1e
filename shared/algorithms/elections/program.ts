/** The descriptor of an election that a user's program provides. Its message cost and timeouts are unknown. */
import { missingProgram, programDescriptor } from '../../core/program.ts';
import { type ElectionDescriptor, synchronousModel } from './descriptor.ts';

export const program = {
  ...programDescriptor,
  purposes: { 'program.election': 'request' },
  timers: ['program.election-timer'],
  forwards: true,
  anyLeads: true,
  safety: synchronousModel,
  liveness: synchronousModel,
  cost: () => ({}),
  worst: { calls: 'all', form: 'unknown' },
  timeouts: [],
  // An election may take as long as ten trips of a message through all members. The limit is high, because a program
  // chooses its own timeouts.
  laps: 10,
  variant() {
    throw missingProgram('election');
  },
} as const satisfies ElectionDescriptor;
