/** Experiments to begin with: how cruel the world is, and what is broken beside what is not. */
import type { Experiment } from './experiment.ts';
import type { Setup } from './setup.ts';

/** Five members with clocks of their own, who now and then want to write to the ledger. */
export const five: Setup = { nodes: 5, thinkMs: 1_500 };

/** Nothing goes wrong; processes die and stand still, as they do; and the network is split, clocks lie, and nothing guards the ledger. */
export const cruelties = {
  Calm: { scenario: five, edits: [] },
  Ordinary: { scenario: five, edits: ['6s kill master', '14s restart master', '24s pause kmc 3s', '36s kill tapmi 8s', '50s step mit 300ms'] },
  Cruel: {
    scenario: five,
    instead: { fencing: false },
    edits: ['5s partition kmc,mit,tapmi,ledger/sols,master 8s', '18s pause master 3s', '26s lie sols 400ms', '34s nemesis 7 20s'],
  },
} as const satisfies Readonly<Record<string, Experiment>>;

const named = (scenario: string): Experiment => ({ scenario, edits: [] });
/** What goes wrong, and the same where it does not. */
export const pairs: readonly {
  readonly title: string;
  readonly names: readonly [string, string];
  readonly runs: readonly [Experiment, Experiment];
}[] = [
  { title: 'A late write', names: ['without fencing tokens', 'with them'], runs: [named('holder-paused-unfenced'), named('holder-paused')] },
  { title: 'Maekawa’s lock', names: ['grants are kept', 'grants are given back'], runs: [named('maekawa-deadlock'), named('maekawa-yields')] },
  { title: 'A split network', names: ['Bully', 'Bully by votes'], runs: [named('split-classic'), named('split-safe')] },
];
