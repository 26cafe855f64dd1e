/**
 * The verbs, under the headings of `lockstep help`, and where each is described. To load all of that takes longer than most verbs do, so a
 * command loads what describes its own verb, and help the whole.
 */
import type { Command } from 'commander';

type Register = (program: Command) => void;

const sources: Readonly<Record<string, readonly (readonly [verbs: string, register: () => Promise<Register>])[]>> = {
  'A cluster': [
    ['up', async () => (await import('./cluster/up.ts')).registerUp],
    ['demo', async () => (await import('./cluster/demo.ts')).registerDemo],
    ['status', async () => (await import('./cluster/status.ts')).registerStatus],
  ],
  'What its nodes do': [
    ['kill wipe stop restart pause resume', async () => (await import('./faults/act.ts')).registerActs],
    ['elect', async () => (await import('./cluster/elect.ts')).registerElect],
    ['enter', async () => (await import('./cluster/enter.ts')).registerEnter],
    ['switch', async () => (await import('./cluster/switch.ts')).registerSwitch],
    ['agent', async () => (await import('./cluster/hands.ts')).registerHands],
  ],
  'Trouble for its clocks and processes': [
    [
      'step strobe drift wander sine leap flip steady freeze thaw lie stall slow crash',
      async () => (await import('./faults/disturb.ts')).registerDisturbances,
    ],
    ['scramble', async () => (await import('./faults/scramble.ts')).registerScramble],
  ],
  'Trouble for its links': [
    ['partition delay lose burst duplicate reorder corrupt hold break heal drop', async () => (await import('./faults/links.ts')).registerLinks],
  ],
  'Trouble of all kinds': [['nemesis profile', async () => (await import('./faults/nemesis.ts')).registerNemesis]],
  'Scenarios and recorded runs': [
    ['run', async () => (await import('./experiments/run.ts')).registerRun],
    ['scenarios', async () => (await import('./experiments/scenarios.ts')).registerScenarios],
    ['replay diff', async () => (await import('./experiments/replay.ts')).registerReplay],
    ['export', async () => (await import('./cluster/export.ts')).registerExport],
  ],
  'Experiments without a cluster': [
    ['compare', async () => (await import('./experiments/compare.ts')).registerCompare],
    ['search', async () => (await import('./experiments/search.ts')).registerSearch],
    ['mutants', async () => (await import('./experiments/mutants.ts')).registerMutants],
    ['simulate', async () => (await import('./experiments/simulate.ts')).registerSimulate],
  ],
  'This machine': [
    ['bench', async () => (await import('./experiments/bench.ts')).registerBench],
    ['doctor', async () => (await import('./cluster/doctor.ts')).registerDoctor],
    ['compose', async () => (await import('./cluster/compose.ts')).registerCompose],
  ],
};

/** Every source, with the verbs that it describes. */
export const verbSources = Object.entries(sources).flatMap(([heading, under]) =>
  under.map(([verbs, register]) => ({ heading, verbs: verbs.split(' '), register })),
);

/** Adds the verb of that name to a program; every one, in the order of help, where there is none of that name. */
export async function registerVerbs(program: Command, name: string | undefined): Promise<void> {
  const asked = verbSources.find(({ verbs }) => verbs.includes(name?.toLowerCase() ?? ''));
  for (const { heading, register } of asked === undefined ? verbSources : [asked]) {
    program.commandsGroup(`${heading}:`);
    (await register())(program);
  }
}
