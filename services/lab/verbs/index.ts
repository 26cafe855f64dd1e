/**
 * The verbs, under the headings of `lockstep help`, and where each is described. To load all of that takes longer than most verbs do, so a
 * command loads what describes its own verb, and help the whole.
 */
import type { Command } from 'commander';

type Register = (program: Command) => void;

const sources: Readonly<Record<string, readonly (readonly [verbs: string, register: () => Promise<Register>])[]>> = {
  'A cluster': [
    ['up', async () => (await import('./up.ts')).registerUp],
    ['demo', async () => (await import('./demo.ts')).registerDemo],
    ['status', async () => (await import('./status.ts')).registerStatus],
  ],
  'What its nodes do': [
    ['kill wipe stop restart pause resume', async () => (await import('./act.ts')).registerActs],
    ['elect', async () => (await import('./elect.ts')).registerElect],
    ['enter', async () => (await import('./enter.ts')).registerEnter],
    ['switch', async () => (await import('./switch.ts')).registerSwitch],
    ['agent', async () => (await import('./hands.ts')).registerHands],
  ],
  'Trouble for its clocks and processes': [
    [
      'step strobe drift wander sine leap flip steady freeze thaw lie stall slow crash',
      async () => (await import('./disturb.ts')).registerDisturbances,
    ],
    ['scramble', async () => (await import('./scramble.ts')).registerScramble],
  ],
  'Trouble for its links': [
    ['partition delay lose burst duplicate reorder corrupt hold break heal drop', async () => (await import('./links.ts')).registerLinks],
  ],
  'Trouble of all kinds': [['nemesis profile', async () => (await import('./nemesis.ts')).registerNemesis]],
  'Scenarios and recorded runs': [
    ['run', async () => (await import('./run.ts')).registerRun],
    ['scenarios', async () => (await import('./scenarios.ts')).registerScenarios],
    ['replay diff', async () => (await import('./replay.ts')).registerReplay],
    ['export', async () => (await import('./export.ts')).registerExport],
  ],
  'Experiments without a cluster': [
    ['compare', async () => (await import('./compare.ts')).registerCompare],
    ['search', async () => (await import('./search.ts')).registerSearch],
    ['mutants', async () => (await import('./mutants.ts')).registerMutants],
    ['simulate', async () => (await import('./simulate.ts')).registerSimulate],
  ],
  'This machine': [
    ['bench', async () => (await import('./bench.ts')).registerBench],
    ['doctor', async () => (await import('./doctor.ts')).registerDoctor],
    ['compose', async () => (await import('./compose.ts')).registerCompose],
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
