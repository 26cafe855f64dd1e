/** Ready-made experiments for the Scenarios view. */

import type { CustomCluster } from './custom-cluster.ts';
import type { Experiment } from './experiment.ts';

/** Five members that request the critical section at random times, to write to the ledger. */
const fiveMembers: CustomCluster = { nodes: 5, thinkMs: 1_500 };

/** The first custom cluster of the Scenarios view. */
export const withoutFaults: Experiment = { scenario: fiveMembers, edits: [] };

/** Custom clusters to start from, with three levels of faults. */
export const customClusters: readonly {
  readonly name: string;
  readonly title: string;
  readonly experiment: Experiment;
}[] = [
  {
    name: 'no faults',
    title: 'Five members without faults. You choose the size, the network and the algorithms.',
    experiment: withoutFaults,
  },
  {
    name: 'common faults',
    title: 'Five members: two crash and restart, one is paused, and one clock jumps.',
    experiment: {
      scenario: fiveMembers,
      edits: ['6s kill master', '14s restart master', '24s pause kmc 3s', '36s kill tapmi 8s', '50s step mit 300ms'],
    },
  },
  {
    name: 'severe faults',
    title:
      'Five members without fencing: a partition, a paused leader, a node that lies about its clock, and random faults.',
    experiment: {
      scenario: fiveMembers,
      instead: { fencing: false },
      edits: [
        '5s partition kmc,mit,tapmi,ledger/sols,master 8s',
        '18s pause master 3s',
        '26s lie sols 400ms',
        '34s nemesis 7 20s',
      ],
    },
  },
];
