/** Builds an experiment (a run that is simulated in the browser) that resembles the live cluster. */
import type { HelloFrame, StateView } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { Experiment } from './experiment.ts';

/** The default think time of the live cluster: the mean time from leaving the critical section to the next request. */
const thinkMs = 2_000;
/** Commands that the console expands into single faults. Those faults are listed separately. */
const timelineCommands: readonly string[] = ['nemesis', 'profile', 'scenario'];

/** Copies the nodes, their current clocks and the algorithms. The active faults start at 3 s. */
export function experimentFromLiveCluster(
  { cluster }: Pick<HelloFrame, 'cluster'>,
  { nodes, setup, faults, clockLimits }: Pick<StateView, 'nodes' | 'setup' | 'faults' | 'clockLimits'>,
): Experiment {
  const clockOf = (name: string) => nodes.find((node) => node.name === name)?.clock;
  const { clock, election, mode, mutex } = setup ?? {};
  return {
    scenario: {
      nodes: cluster
        .toSorted((a, b) => a.id - b.id)
        .map(({ name, role }) => [
          name,
          role,
          Math.round((clockOf(name)?.errorUs ?? 0) / 1_000),
          Math.round(clockOf(name)?.driftPpm ?? 0),
        ]),
      thinkMs,
      ...(clockLimits.drifts === 'large' && { drifts: 'large' }),
    },
    instead: {
      ...(clock && { clock }),
      ...(election && { election }),
      ...(mode && { mode }),
      ...(mutex === undefined ? {} : { mutex }),
    },
    edits: faults
      .filter(({ verb }) => !timelineCommands.includes(verb))
      .map(({ verb, args }) => ['3s', verb, ...args].join(' ')),
  };
}
