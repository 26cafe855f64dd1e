/** The descriptor and types of a clock algorithm that a user's program provides. */
import { type ProgramMessage, type ProgramTimer, programDescriptor } from '../../core/program.ts';
import type { Member, NodeId } from '../../core/protocol.ts';
import { type Duration, longest, shortest } from '../../core/time.ts';
import { type ClockDescriptor, type ClockWaits, remoteReadingAssumptions } from './descriptor.ts';
import type { StatusChanged, SyncState } from './sync-state.ts';

/** The program has made the clock jump by `by`. `bound` is the error bound that it claims, if it claims one. */
export interface ProgramAdjusted {
  readonly kind: 'program.adjusted';
  readonly by: Duration;
  readonly how: 'step';
  readonly bound: Duration | null;
}

export interface ProgramClock {
  readonly state: { readonly member: Member; readonly sync: SyncState };
  readonly message: ProgramMessage<'clock'>;
  readonly timer: ProgramTimer<'clock'>;
  /** Only a logical clock gets commands. */
  readonly command: {
    readonly kind: 'program.request';
    readonly request: { readonly type: 'local' | 'recall' } | { readonly type: 'send'; readonly peer: NodeId };
  };
  readonly event: ProgramAdjusted | StatusChanged;
}

export const program = {
  ...programDescriptor,
  purposes: { 'program.clock': 'request' },
  timers: ['program.clock-timer'],
  commands: [],
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay', 'no-crash'],
  /** A program's own timers are unknown, so it may wait as long as any built-in algorithm. */
  waits: (builtIn) => ({
    settle: longest(...builtIn.map(({ settle }) => settle)),
    period: longest(...builtIn.map(({ period }) => period)),
    roundTrip: shortest(...builtIn.map(({ roundTrip }) => roundTrip)),
  }),
  cost: () => Number.POSITIVE_INFINITY,
} as const satisfies ClockDescriptor<readonly ClockWaits[]>;
