/**
 * Lists the commands under the headings of `lockstep help all`, with the module that registers each. Loading all
 * modules would take longer than running most commands, so a command loads only its own module, and the lists in the
 * help come from summaries.json.
 */
import type { Command } from 'commander';
import { faultHeadings, summaries } from '../help/help.ts';

type Register = (program: Command) => void;

const sources: Readonly<Record<string, readonly (readonly [names: string, register: () => Promise<Register>])[]>> = {
  'Run a cluster': [
    ['up', async () => (await import('./cluster/up.ts')).registerUp],
    ['demo', async () => (await import('./cluster/demo.ts')).registerDemo],
    ['status', async () => (await import('./cluster/status.ts')).registerStatus],
    ['elect', async () => (await import('./cluster/elect.ts')).registerElect],
    ['enter', async () => (await import('./cluster/enter.ts')).registerEnter],
    ['switch', async () => (await import('./cluster/switch.ts')).registerSwitch],
    ['agent', async () => (await import('./cluster/agent.ts')).registerAgent],
  ],
  [faultHeadings.process]: [
    [
      'kill wipe stop restart pause resume',
      async () => (await import('./faults/processes.ts')).registerProcessCommands,
    ],
  ],
  [faultHeadings.node]: [
    [
      'step strobe drift wander sine leap flip steady freeze thaw lie stall slow crash',
      async () => (await import('./faults/nodes.ts')).registerNodeFaults,
    ],
    ['scramble', async () => (await import('./faults/scramble.ts')).registerScramble],
  ],
  [faultHeadings.network]: [
    [
      'partition delay lose burst duplicate reorder corrupt hold break heal drop',
      async () => (await import('./faults/links.ts')).registerLinkFaults,
    ],
  ],
  [faultHeadings.random]: [['nemesis profile', async () => (await import('./faults/nemesis.ts')).registerNemesis]],
  'Exercises, scenarios and simulations': [
    ['exercise', async () => (await import('./experiments/exercise.ts')).registerExercise],
    ['run', async () => (await import('./experiments/run.ts')).registerRun],
    ['scenarios', async () => (await import('./experiments/scenarios.ts')).registerScenarios],
    ['simulate', async () => (await import('./experiments/simulate.ts')).registerSimulate],
    ['compare', async () => (await import('./experiments/compare.ts')).registerCompare],
  ],
  Assignments: [
    ['new', async () => (await import('./programs/new.ts')).registerNew],
    ['check', async () => (await import('./programs/check.ts')).registerCheck],
    ['grade', async () => (await import('./programs/grade.ts')).registerGrade],
    ['sockets', async () => (await import('./programs/sockets.ts')).registerSockets],
  ],
  'Model checking': [['search', async () => (await import('./experiments/search.ts')).registerSearch]],
  'Recorded histories': [
    ['replay diff', async () => (await import('./experiments/replay.ts')).registerReplay],
    ['export', async () => (await import('./cluster/export.ts')).registerExport],
  ],
  Setup: [
    ['doctor', async () => (await import('./cluster/doctor.ts')).registerDoctor],
    ['compose', async () => (await import('./cluster/compose.ts')).registerCompose],
    ['completion', loadCompletion],
  ],
};

async function loadCompletion(): Promise<Register> {
  const { registerCompletion } = await import('./cluster/completion.ts');
  return (program) => registerCompletion(program, registerCommands);
}

/** Each module, with its heading and the commands that it registers. */
export const commandSources = Object.entries(sources).flatMap(([heading, modules]) =>
  modules.map(([names, register]) => ({ heading, commands: names.split(' '), register })),
);

type Source = (typeof commandSources)[number];

/**
 * Registers the command that `argv` names. Unless it is the first word, the list of commands may be printed, so the
 * other commands are registered from their summaries. A command that the program already has stays as it is.
 */
export async function registerCommands(program: Command, argv: readonly string[]): Promise<void> {
  const named = argv.map(findSource);
  if (named[0] !== undefined) return register(program, named[0], true);
  const requested = named.find((source) => source !== undefined);
  for (const source of commandSources) await register(program, source, source === requested);
}

const findSource = (word: string): Source | undefined =>
  commandSources.find(({ commands }) => commands.includes(word.toLowerCase()));

async function register(program: Command, source: Source, isLoaded: boolean): Promise<void> {
  if (program.commands.some((command) => source.commands.includes(command.name()))) return;
  program.commandsGroup(`${source.heading}:`);
  if (isLoaded) (await source.register())(program);
  else for (const name of source.commands) registerSummary(program, name);
}

function registerSummary(program: Command, name: string): void {
  const { term = name, description = '' } = summaries[name] ?? {};
  program.command(term).description(description);
}
