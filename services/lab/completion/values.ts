/**
 * The values that an option or an argument can take. They come from its choices, from its parser, or else from its
 * placeholder, such as `<node>` or `<file>`. Each source loads its modules only when it is asked, because the user is
 * waiting for the answer to a Tab.
 */
import { type Argument, type Command, Option } from 'commander';
import { matchName } from '../../../shared/core/text/names.ts';
import type { NamesParser } from '../../common/cli/options.ts';

/** An option or an argument on a command line. */
export interface Slot {
  readonly command: Command;
  readonly input: Option | Argument;
  /** The arguments before the cursor. */
  readonly args: readonly string[];
  /** The values of the options before the cursor, by name. */
  readonly options: ReadonlyMap<string, string>;
}

export interface Values {
  readonly names?: readonly string[];
  /** If one word can combine several names, returns the separators that may follow `start`. */
  readonly separatorsAfter?: (start: string) => readonly string[];
  /** Names that cannot be combined with others. */
  readonly alone?: readonly string[];
  readonly paths?: 'files' | 'folders' | undefined;
}

type Source = (slot: Slot) => Values | Promise<Values>;

export async function findValues(slot: Slot): Promise<Values> {
  const { command, input } = slot;
  if (input.argChoices !== undefined) return { names: input.argChoices };
  const { names, isList } = (input.parseArg ?? {}) as Partial<NamesParser<unknown>>;
  if (names !== undefined) return isList ? commaSeparated(names) : { names };
  const key = input instanceof Option ? input.long : input.name();
  const placeholder = input instanceof Option ? (/<([\w-]+)/.exec(input.flags)?.[1] ?? '') : input.name();
  return (sourcesByCommand[`${command.name()} ${key}`] ?? sourcesByPlaceholder[placeholder])?.(slot) ?? {};
}

const commaSeparated = (names: readonly string[]): Values => ({ names, separatorsAfter: () => [','] });

async function findNodeNames({ options }: Slot, role?: 'member'): Promise<readonly string[]> {
  const nodes = await (await import('./nodes.ts')).findNodes(options.get('project'));
  return nodes.filter((node) => role === undefined || node.role === role).map(({ name }) => name);
}

const files: Source = () => ({ paths: 'files' });
const nodes: Source = async (slot) => ({ names: await findNodeNames(slot) });
const members: Source = async (slot) => ({ names: await findNodeNames(slot, 'member') });
const processes: Source = async (slot) => ({ names: [...(await findNodeNames(slot)), 'console'] });
const messages: Source = async () => ({ names: (await import('../../../shared/runtime/wire/wire.ts')).messageKinds });
const loadChoices = async () => (await import('../../../shared/runtime/node/switch-arguments.ts')).choices;

const sourcesByPlaceholder: Readonly<Record<string, Source>> = {
  node: nodes,
  listeners: nodes,
  link: async (slot) => ({
    names: await findNodeNames(slot),
    alone: ['all'],
    separatorsAfter: (start) => (/[/:]/.test(start) ? [] : ['/', ':']),
  }),
  sides: async (slot) => ({
    names: await findNodeNames(slot),
    separatorsAfter: (start) => (start.includes(':') ? [','] : start.includes('/') ? [',', '/'] : [',', '/', ':']),
  }),
  message: messages,
  kind: messages,
  scenario: async () => ({
    names: (await import('../../../shared/scenarios/catalog/index.ts')).scenarios.map(({ name }) => name),
    paths: 'files',
  }),
  assignment: async () => {
    const { assignmentNames, exampleNames } = await import('../../../shared/teaching/assignments/types.ts');
    return { names: [...assignmentNames, ...exampleNames], paths: 'files' };
  },
  file: files,
  history: files,
  command: files,
  folder: () => ({ paths: 'folders' }),
};

/** The inputs whose placeholder does not say what they take. A key is the command, and the option or the argument. */
export const sourcesByCommand: Readonly<Record<string, Source>> = {
  'kill node': processes,
  'stop node': processes,
  'restart node': processes,
  'pause node': processes,
  'resume node': processes,
  'enter node': members,
  'elect --from': members,
  'diff other': files,
  'nemesis --kinds': async () =>
    commaSeparated((await import('../../../shared/runtime/faults/nemesis.ts')).nemesisKinds),
  'exercise --algorithm': async ({ args: [name = ''] }) => ({
    names:
      matchName(name, ['ring']) === undefined
        ? (await loadChoices()).mutex
        : (await import('../../../shared/teaching/exercises/reader/election.ts')).ringAlgorithms,
  }),
  'search name': async () => {
    const [{ election, mutex }, { canModelCheck }] = await Promise.all([
      loadChoices(),
      import('../../../shared/simulation/model-check/locks.ts'),
    ]);
    return { names: [...election, ...mutex.filter(canModelCheck), 'register'] };
  },
  'search --mutant': async ({ args: [name = ''] }) => {
    const lock = matchName(name, (await loadChoices()).mutex);
    return lock === undefined
      ? {}
      : { names: (await import('../../../shared/simulation/model-check/lock-mutants.ts')).mutantNamesOf(lock) };
  },
  'check --stage': async ({ args: [name = ''] }) => {
    const { loadAssignment } = await import('../../grader/check/assignment.ts');
    try {
      return { names: loadAssignment(name).stages.map((stage) => stage.name) };
    } catch {
      return { names: [] };
    }
  },
};
