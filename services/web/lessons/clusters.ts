/** The clusters that lessons simulate in a browser tab. Nothing happens in them until the lesson sends a command. */
import type { Experiment } from '../data/simulation/experiment/experiment.ts';

/** The time between the end of a part and the commands of the next one. */
export const commandDelayUs = 300_000;

const members = (names: readonly string[]) => names.map((name) => [name, 'member', 0, 0] as const);
const five = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

/**
 * As in a textbook, each correction comes from one reading, and all messages take equally long. So a student can check
 * the numbers by hand.
 */
export const berkeleyCluster: Experiment = {
  scenario: {
    file: `lockstep: 6
name: berkeley-lesson
nodes: { kmc: { offset: 8ms }, mit: { offset: -4ms }, tapmi: { offset: 14ms }, sols: { offset: -3ms }, master: {} }
tuning: { berkeley: { discipline: offset, probes: 1 } }
delay: 5ms
span: 26s`,
  },
  edits: [],
};

/** A time server and a client whose clock starts behind. Each clock is assumed to drift by at most `rhoPpm`. */
export const cristianCluster = (driftPpm: number, rhoPpm: number, spanS: number): Experiment => ({
  scenario: {
    file: `lockstep: 6
name: cristian-lesson
nodes: { master: {}, mobile: { role: device, offset: -320ms, drift: ${driftPpm}ppm } }
clock: cristian
tuning: { cristian: { discipline: offset, samples: 1, rho: ${rhoPpm}, period: 5s, voidAfter: 50s } }
delay: 10ms
span: ${spanS}s`,
  },
  edits: [],
});

/**
 * The messages are those of a first Berkeley round, before any clock is corrected. The clock of p1 is behind by more
 * than the delay of its request, and its reply arrives last.
 */
export const logicalTimeCluster: Experiment = {
  scenario: {
    file: `lockstep: 6
name: logical-time-lesson
nodes: { p1: { offset: -30ms }, p2: {}, p3: {} }
tuning: { berkeley: { discipline: offset, probes: 1 } }
delay: 10ms
links: [delay p3:p2 constant:20ms, delay p1:p3 constant:30ms]
span: 2s`,
  },
  edits: [],
};

export const electionCluster: Experiment = {
  scenario: { nodes: members(five), spanS: 12 },
  instead: { mutex: null },
  edits: [],
};

export const lockCluster: Experiment = {
  scenario: { nodes: [...members(five), ['ledger', 'ledger', 0, 0]], spanS: 12 },
  edits: [],
};

/** A token ring in which the token moves so slowly that the lesson can place its requests between two passes. */
export const tokenRingCluster: Experiment = {
  scenario: {
    file: `lockstep: 6
name: token-ring-lesson
nodes: { p1: {}, p2: {}, p3: {}, p4: {}, p5: {}, p6: {} }
election: {}
mutex: { algorithm: token-ring, think: off, idlePause: 800ms }
delay: 10ms
span: 16s`,
  },
  edits: [],
};

/**
 * As in a textbook, nodes are named by their ids, all messages take equally long, and only the node that is told to
 * starts an election.
 */
export const textbookCluster = (size: number, election: 'bully' | 'ring'): Experiment => ({
  scenario: {
    nodes: members(Array.from({ length: size }, (_, i) => `p${i + 1}`)),
    delay: 'constant:10ms',
    searched: true,
    spanS: 3,
  },
  instead: { election, mutex: null },
  edits: [],
});
