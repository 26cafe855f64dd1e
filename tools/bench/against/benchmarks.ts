/**
 * The measurements that run one of each checkout's own benchmarks: `bench simulator`, `bench mutex` and
 * `bench failover`.
 */
import { z } from 'zod';
import { etcdVersion } from '../etcd.ts';
import { runJsonCommand } from './checkout.ts';
import type { Measurement, MeasurementContext } from './measurement.ts';

const simulatorOutput = z.object({ clusterHoursPerCpuMinute: z.number(), eventsPerSecond: z.number() });

export const simulator: Measurement = {
  title: 'speed of the simulator with all checkers',
  rounds: 3,
  async measure({ turns, quick }) {
    for (const { checkout, show, record } of turns()) {
      show('bench simulator');
      const output = await runJsonCommand(
        checkout,
        ['bench', 'simulator', ...(quick ? ['--clusters', '2'] : [])],
        simulatorOutput,
      );
      record('cluster-hours', 'per CPU-minute', output.clusterHoursPerCpuMinute);
      record('events', 'per CPU-second', output.eventsPerSecond);
    }
  },
};

/** Returns the arguments that choose the system to compare with. */
function baselineArgs({ note }: MeasurementContext): readonly string[] {
  const version = etcdVersion();
  note(
    version === undefined
      ? 'etcd is not installed here, so only Lockstep is measured'
      : `etcd ${version} ran beside each checkout`,
  );
  return ['--with', version === undefined ? 'none' : 'etcd'];
}

const toEtcd = (name: string) => ({ name: `${name} / etcd`, numerator: name, denominator: 'etcd' });

const mutexOutput = z.object({ locks: z.array(z.object({ system: z.string(), perSecond: z.number() })) });

export const locks: Measurement = {
  title: 'entries into the critical section, with five contenders',
  rounds: 1,
  quotients: ['central', 'central-lease', 'token-ring'].map(toEtcd),
  async measure(context) {
    const args = ['bench', 'mutex', ...baselineArgs(context), ...(context.quick ? ['--entries', '100'] : [])];
    for (const { checkout, show, record } of context.turns()) {
      show('bench mutex');
      for (const { system, perSecond } of (await runJsonCommand(checkout, args, mutexOutput)).locks)
        record(system, 'per second', perSecond);
    }
  },
};

const failoverOutput = z.object({
  cases: z.array(
    z.object({
      system: z.string(),
      mode: z.string().nullable(),
      settings: z.string(),
      medianMs: z.number(),
    }),
  ),
});

export const failover: Measurement = {
  title: 'time until a paused leader is replaced, with default settings',
  rounds: 3,
  quotients: ['classic', 'safe'].map(toEtcd),
  async measure(context) {
    const args = [
      ...['bench', 'failover', '--fault', 'pause', '--trials', '1'],
      ...baselineArgs(context),
      ...(context.quick ? ['--rest', '0'] : []),
    ];
    for (const { checkout, show, record } of context.turns()) {
      show('bench failover');
      const { cases } = await runJsonCommand(checkout, args, failoverOutput);
      for (const { system, mode, settings, medianMs } of cases) {
        if (settings === 'default') record(mode ?? system, 'ms', medianMs);
      }
    }
  },
};
