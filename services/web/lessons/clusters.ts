/** The clusters that lessons simulate in a browser tab. Nothing happens in them until a step sends a command. */
import type { Experiment } from '../simulation/experiment/experiment.ts';

/** The time between a step and the commands of the next one. */
export const commandDelayUs = 300_000;

const members = (names: readonly string[]) => names.map((name) => [name, 'member', 0, 0] as const);
const five = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

/** Five members with drifting clocks. */
export const clockCluster = (spanS: number): Experiment => ({
  scenario: { nodes: five.map((name, i) => [name, 'member', 4 * i - 8, 40 * i - 80]), spanS },
  instead: { mutex: null },
  edits: [],
});

export const electionCluster: Experiment = { scenario: { nodes: members(five), spanS: 12 }, instead: { mutex: null }, edits: [] };

export const lockCluster: Experiment = { scenario: { nodes: [...members(five), ['ledger', 'ledger', 0, 0]], spanS: 12 }, edits: [] };

/** As in a textbook, nodes are named by their ids, all messages take equally long, and only the node that is told to starts an election. */
export const textbookCluster = (size: number, election: 'bully' | 'ring'): Experiment => ({
  scenario: { nodes: members(Array.from({ length: size }, (_, i) => `p${i + 1}`)), delay: 'constant:10ms', searched: true, spanS: 3 },
  instead: { election, mutex: null },
  edits: [],
});
