/**
 * `lockstep search`: model checking. Explores every order of events in a small cluster, and prints the shortest
 * counterexample. The cluster runs a lock, an election, or the ledger's register, which rejects writes with an old
 * fencing token.
 */

import { type Command, Option } from 'commander';
import { stringify } from 'yaml';
import type { Algorithm, Mode } from '../../../../shared/algorithms/elections/config.ts';
import type { BuiltInLock } from '../../../../shared/algorithms/locks/index.ts';
import { type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { scenarioFormat } from '../../../../shared/formats/version.ts';
import { locksWithTopology } from '../../../../shared/runtime/node/catalogue.ts';
import { choices, isVariant, whichIsSafe } from '../../../../shared/runtime/wire/wire.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { searchElection } from '../../../../shared/simulation/model-check/elections.ts';
import type { Search, SearchResult } from '../../../../shared/simulation/model-check/explore.ts';
import { findLockMutation, mutantNamesOf } from '../../../../shared/simulation/model-check/lock-mutants.ts';
import {
  canModelCheck,
  type LockBounds,
  quorumsOf,
  searchLock,
} from '../../../../shared/simulation/model-check/locks.ts';
import { searchRegister } from '../../../../shared/simulation/model-check/register.ts';
import type { Timeline } from '../../../../shared/simulation/model-check/replay.ts';
import { reproduce } from '../../../../shared/simulation/model-check/reproduce.ts';
import { exitCodes, Failure, reasonOf, usageFailure } from '../../../common/cli/failure.ts';
import { type LongTask, runLongTask } from '../../../common/cli/long-task.ts';
import { integerIn, parseQuorumsOption, unusedOptionWarnings } from '../../../common/cli/options.ts';
import { withSmallHeap } from '../../../common/engine.ts';
import { memoryLimit } from '../../../common/threads/threads.ts';
import { addChecksum, uneditedFile } from '../../../common/user-files/file-kinds.ts';
import { openOutput } from '../../../common/user-files/output.ts';

const examples = `
Examples:
  npx lockstep search ricart-agrawala
  npx lockstep search bully --timers 1 --scenario two-leaders.yaml    then: npx lockstep run two-leaders.yaml --transcript
  npx lockstep search bully --mode safe --timers 1
  npx lockstep search lamport --nodes 2 --reorder
  npx lockstep search maekawa --no-yields
  npx lockstep search maekawa --quorums "1,2,3/2,3/3" --mutant leaves-out-the-displaced
  npx lockstep search roucairol-carvalho --crashes 1 --json
  npx lockstep search register --unfenced
`;

/**
 * The length of a critical section. It is shorter than half a lease, so that a holder leaves before it has to renew the
 * lease.
 */
const holdTime = milliseconds(200);

/**
 * A search stops this far below the memory of its machine or container. The limit of Node's heap does not matter, because
 * the states are stored outside it. `process.availableMemory` would stop it too early where it counts the file cache as
 * used: in a container, and in older versions of Node on macOS.
 */
const reservedBytes = 32 * 2 ** 20;
const isMemoryFull = (): boolean => process.memoryUsage.rss() + reservedBytes > memoryLimit();
const memoryAdvice = 'Too little memory is left to finish the search. Search with fewer nodes, entries or faults.';

/** Why a search was stopped early, and how far it had come. */
interface Stop {
  readonly cause: 'interrupted' | 'out of memory';
  readonly depth: number;
}

interface Flags {
  readonly nodes: number;
  readonly entries: number;
  readonly crashes: number;
  readonly losses: number;
  readonly timers: number;
  readonly reorder?: boolean;
  readonly yields: boolean;
  readonly quorums?: readonly (readonly NodeId[])[];
  readonly mutant?: string;
  readonly unfenced?: boolean;
  readonly mode: Mode;
  readonly states: number;
  readonly scenario?: string;
  readonly json?: boolean;
}
type SearchOutcome = SearchResult & { readonly timelines?: readonly Timeline[] };

export function registerSearch(program: Command): void {
  program
    .command('search <name>')
    .description(
      'model-check an algorithm: explore every interleaving of a small cluster and print the shortest counterexample',
    )
    .addHelpText('before', examples)
    .option(
      '--nodes <n>',
      'number of members; in an election, the member with the highest id has crashed',
      integerIn(1, 5),
      3,
    )
    .option('--entries <n>', 'critical section requests per member', integerIn(1, 5), 1)
    .option('--crashes <n>', 'maximum number of crashes, each followed by a restart', integerIn(0, 3), 0)
    .option('--losses <n>', 'maximum number of lost messages', integerIn(0, 3), 0)
    .option('--timers <n>', 'maximum number of timeouts that expire too early', integerIn(0, 3), 0)
    .option('--reorder', 'allow messages on a link to arrive out of order')
    .option(
      '--no-yields',
      "in Maekawa's lock, an arbiter (voter) never asks for its vote back, so a deadlock is possible",
    )
    .option(
      '--quorums <sets>',
      "each member's quorum in Maekawa's lock, including the member itself (default: a grid)",
      parseQuorumsOption,
    )
    .option('--mutant <name>', 'check a lock with one of its deliberate bugs; an unknown name lists them')
    .option('--unfenced', 'the ledger accepts every write, without checking fencing tokens')
    .addOption(
      new Option('--mode <mode>', 'classic is the textbook Bully election; safe needs a majority')
        .choices(choices.mode)
        .default('classic'),
    )
    .addOption(
      new Option('--states <n>', 'stop after this many states').argParser(integerIn(1, 10_000_000)).default(1_000_000),
    )
    .option('--scenario <file>', 'write the counterexample to this file, as a scenario for `lockstep run`')
    .option('--json', 'print one JSON object')
    .action(async (name: string, flags: Flags, command: Command) => {
      const search = startSearch(name, flags);
      if (flags.scenario !== undefined) openOutput(flags.scenario, counterexampleFile);
      const { outcome, stop } = await withSmallHeap(() =>
        runLongTask(flags, (task) => runSearch(search, flags.states, task)),
      );
      const { states, complete, violation, timelines } = outcome;
      for (const line of unusedOptionWarnings(command, [name], optionScopes)) console.error(line);
      // Print the result first, because writing the scenario can fail.
      if (flags.json !== true) console.log(describeOutcome(outcome, stop).join('\n'));
      if (stop?.cause === 'out of memory') console.error(memoryAdvice);
      if (flags.scenario !== undefined && violation !== null)
        writeScenario(flags.scenario, name, flags, violation.rule, timelines);
      if (flags.scenario !== undefined && violation === null)
        console.error(
          `${flags.scenario} was not written: ${complete ? 'no violation was found' : 'the search did not finish'}`,
        );
      if (flags.json === true)
        console.log(JSON.stringify({ states, complete, violation, ...(stop && { partial: true }) }));
      process.exitCode = exitCodeOf(outcome, stop);
    });
}

function describeOutcome({ states, complete, violation }: SearchOutcome, stop: Stop | undefined): readonly string[] {
  if (stop !== undefined)
    return [
      `Partial result: ${stop.cause} after ${states} states. A counterexample may exist, with ${pluralise(stop.depth, 'step')} or more.`,
    ];
  if (violation === null)
    return [`${states} states, ${complete ? 'no violation found' : 'search incomplete: raise --states'}`];
  return [
    `${violation.rule} is violated after ${pluralise(violation.steps.length, 'step')}, found in ${states} states:`,
    ...violation.steps.map((step, i) => `${`${i + 1}`.padStart(3)}. ${step}`),
  ];
}

function exitCodeOf({ complete, violation }: SearchOutcome, stop: Stop | undefined): number {
  if (stop?.cause === 'interrupted') return exitCodes.interrupted;
  return violation === null && complete ? exitCodes.success : exitCodes.failed;
}

/** The options that apply only to some algorithms. */
const optionScopes: Readonly<Record<string, readonly string[]>> = {
  entries: choices.mutex,
  losses: [...choices.mutex, ...choices.election],
  timers: [...choices.mutex, ...choices.election],
  reorder: choices.mutex,
  yields: locksWithTopology('quorums'),
  mode: choices.election,
  unfenced: ['register'],
};

async function runSearch(
  search: Search<SearchOutcome>,
  maxStates: number,
  task: LongTask,
): Promise<{ readonly outcome: SearchOutcome; readonly stop: Stop | undefined }> {
  let stop: Stop | undefined;
  for (;;) {
    const step = search.next(stop !== undefined);
    if (step.done === true) return { outcome: step.value, stop };
    if (!task.shouldPause()) continue;
    const { states, depth } = step.value;
    task.show(`${states} of at most ${maxStates} states, at depth ${depth}`);
    await task.pause();
    if (task.signal.aborted) stop = { cause: 'interrupted', depth };
    else if (isMemoryFull()) stop = { cause: 'out of memory', depth };
  }
}

function startSearch(name: string, { states: maxStates, mode, ...flags }: Flags): Search<SearchOutcome> {
  const { nodes, crashes, losses, timers } = flags;
  const lockOption = Object.entries({ quorums: flags.quorums, mutant: flags.mutant }).find(
    ([, value]) => value !== undefined,
  );
  if (lockOption !== undefined && !isOneOf(choices.mutex, name))
    throw usageFailure(`--${lockOption[0]} applies only to locks, and ${name} is not a lock`);
  if (flags.mutant !== undefined && flags.scenario !== undefined)
    throw usageFailure('--scenario: a scenario cannot run a mutant');
  if (name === 'register')
    return searchRegister({ nodes, crashes, fencing: flags.unfenced !== true, mostStates: maxStates });
  if (isOneOf(choices.election, name)) {
    if (nodes < 2)
      throw usageFailure('--nodes: an election needs at least two members, because the highest has crashed');
    if (!isVariant(name as Algorithm, mode))
      throw usageFailure(`--mode safe: ${whichIsSafe}; ${name} has no safe mode`);
    return searchElection(name as Algorithm, mode, { nodes, crashes, losses, timers, mostStates: maxStates });
  }
  if (!isOneOf(choices.mutex, name))
    throw usageFailure(
      `there is no ${name} to search: use one of ${[...choices.mutex, ...choices.election, 'register'].join(', ')}`,
    );
  const lock = name as BuiltInLock;
  if (!canModelCheck(lock)) throw usageFailure(`${name} depends on timers, and time does not pass in model checking`);
  const mutation = flags.mutant === undefined ? undefined : findLockMutation(lock, flags.mutant);
  if (flags.mutant !== undefined && mutation === undefined)
    throw usageFailure(`--mutant: the mutants of ${lock} are ${mutantNamesOf(lock).join(', ')}`);
  return searchLock(lock, { ...flags, ...quorumsFor(lock, flags), hold: holdTime, mostStates: maxStates }, mutation);
}

function quorumsFor(
  lock: BuiltInLock,
  { nodes, quorums: requested }: Pick<Flags, 'nodes' | 'quorums'>,
): Pick<LockBounds, 'quorums'> {
  if (requested === undefined) return {};
  if (!locksWithTopology('quorums').includes(lock))
    throw usageFailure(`--quorums: ${lock} has no quorums; use ${locksWithTopology('quorums').join(' or ')}`);
  try {
    const members = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
    return { quorums: quorumsOf(requested, members) };
  } catch (error) {
    throw usageFailure(`--quorums: ${reasonOf(error)}`);
  }
}

const isOneOf = (names: readonly string[], name: string): boolean => names.includes(name);

const counterexampleFile = uneditedFile('a counterexample', /^lockstep: \d+\nname: search-/);

/**
 * Writes the counterexample as a scenario file, but only if a run of that scenario violates `invariant`. The verdicts
 * of that run become the expected verdicts in the file.
 */
function writeScenario(
  path: string,
  name: string,
  flags: Flags,
  invariant: string,
  timelines: SearchOutcome['timelines'],
): void {
  const found =
    timelines === undefined
      ? 'this search has no lock, and lets any process enter at any time; `lockstep run holder-paused-unfenced` shows a lost update'
      : reproduce(invariant, timelines, (timeline) => {
          const read = readScenario(toScenarioFile(name, flags, invariant, timeline));
          if (!read.ok) throw new Failure(read.errors.join('\n'));
          return read.scenario;
        });
  if (typeof found === 'string')
    throw new Failure(`${path} was not written, because no scenario reproduces this violation: ${found}`);
  const violations = found.verdicts.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'at-risk');
  const verdicts = Object.fromEntries(violations.map((each) => [each.rule, each.verdict]));
  const text = stringify(
    { ...toScenarioFile(name, flags, invariant, found.timeline), seed: found.seed, expect: { verdicts } },
    { lineWidth: 160 },
  );
  openOutput(path, counterexampleFile).write([addChecksum(text)]);
}

function toScenarioFile(
  name: string,
  { nodes, mode, yields, quorums: sets }: Flags,
  invariant: string,
  timeline: Timeline,
): object {
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const isElection = isOneOf(choices.election, name);
  const mutex = {
    algorithm: name,
    hold: `${holdTime / 1e3}ms`,
    yields,
    ...(sets && { quorums: sets }),
    links: 'fair-loss',
  };
  return {
    lockstep: scenarioFormat.version,
    name: `search-${name}`,
    title: `A counterexample to ${invariant}, found by model checking ${name}.`,
    nodes: Object.fromEntries(ids.map((id) => [`p${id}`, { id }])),
    election: isElection ? { algorithm: name, mode, begins: 'manual' } : { begins: 'manual' },
    ...(isElection ? {} : { mutex }),
    delay: 'constant:1ms',
    // The checker reports starvation only after a wait of more than 10 s, so a lock needs a longer run.
    span: isElection ? '12s' : '30s',
    timeline: [...(isElection ? [`2s kill p${nodes}`] : []), ...timeline],
  };
}
