/** `lockstep search`: every interleaving of a small cluster under a lock, an election or the fenced register, and the shortest way to a violation. */

import { writeFileSync } from 'node:fs';
import { type Command, Option } from 'commander';
import { stringify } from 'yaml';
import type { Algorithm, Mode } from '../../../../shared/elections/config.ts';
import type { MutexAlgorithm } from '../../../../shared/locks/config.ts';
import { searchElection } from '../../../../shared/model-check/elections.ts';
import type { Searched } from '../../../../shared/model-check/explore.ts';
import { type LockBounds, quorumsOf, searchable, searchLock } from '../../../../shared/model-check/locks.ts';
import { searchRegister } from '../../../../shared/model-check/register.ts';
import type { Timeline } from '../../../../shared/model-check/replay.ts';
import { reproduce } from '../../../../shared/model-check/reproduce.ts';
import { locksOn } from '../../../../shared/node/catalogue.ts';
import { type NodeId, nodeId } from '../../../../shared/protocol.ts';
import { scenarioOf } from '../../../../shared/scenario/file/reader.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { choices, isVariant, whichIsSafe } from '../../../../shared/wire.ts';
import { exitCodes, Failure, misused, reasonOf } from '../../failure.ts';
import { bugsOf, plantOf } from '../../mutants/planted.ts';
import { idle, quorums, whole } from '../../options.ts';

const examples = `
Examples:
  npx lockstep search ricart-agrawala
  npx lockstep search bully --timers 1 --scenario two-leaders.yaml    then: npx lockstep run two-leaders.yaml --transcript
  npx lockstep search bully --mode safe --timers 1
  npx lockstep search lamport --nodes 2 --reorder
  npx lockstep search maekawa --no-yields
  npx lockstep search maekawa --quorums 1,2,3/2,3/3 --mutant leaves-out-the-displaced
  npx lockstep search roucairol-carvalho --crashes 1 --json
  npx lockstep search register --unfenced
`;

/** Shorter than half a lease, so that a holder leaves before it has to renew. */
const hold = milliseconds(200);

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
type Found = Searched & { readonly timelines?: readonly Timeline[] };

export function registerSearch(program: Command): void {
  program
    .command('search <name>')
    .description('look at every interleaving of a small cluster, and print the shortest way to a violation')
    .addHelpText('before', examples)
    .option('--nodes <n>', 'members; in an election the highest of them has crashed', whole(1, 5), 3)
    .option('--entries <n>', 'how often each wants to enter', whole(1, 5), 1)
    .option('--crashes <n>', 'so many crash and start anew', whole(0, 3), 0)
    .option('--losses <n>', 'so many messages are lost', whole(0, 3), 0)
    .option('--timers <n>', 'so many time-outs run out earlier than they should', whole(0, 3), 0)
    .option('--reorder', 'messages overtake others on their link')
    .option('--no-yields', "Maekawa's arbiters do not ask grants back")
    .option('--quorums <sets>', "whom each asks under Maekawa's lock, itself among them (default: a grid)", quorums)
    .option('--mutant <name>', 'search a lock with one of its deliberate bugs, as `mutants` names them')
    .addOption(new Option('--planted <name>', 'the old name of --mutant').hideHelp().conflicts('mutant'))
    .option('--unfenced', 'the register takes every write')
    .addOption(new Option('--mode <mode>', 'how the winner of Bully comes to lead').choices(choices.mode).default('classic'))
    .addOption(new Option('--states <n>', 'give up after so many states').argParser(whole(1, 10_000_000)).default(1_000_000))
    .option('--scenario <file>', 'write the way to the violation there, as a scenario that `run` plays again')
    .option('--json', 'print one JSON object')
    .action((name: string, { planted, ...given }: Flags & { readonly planted?: string }, command: Command) => {
      const flags = planted === undefined ? given : { ...given, mutant: planted };
      const { timelines, ...found } = searched(name, flags);
      for (const line of idle(command, [name], listeners)) console.error(line);
      const { states, complete, violation } = found;
      const told =
        violation === null
          ? [`${states} states, ${complete ? 'and nothing wrong in any of them' : 'not searched to the end: --states'}`]
          : [
              `${violation.rule} after ${violation.steps.length} steps, found in ${states} states:`,
              ...violation.steps.map((step, i) => `${`${i + 1}`.padStart(3)}. ${step}`),
            ];
      // What was found is said also where no scenario can be made of it.
      if (flags.json !== true) console.log(told.join('\n'));
      if (flags.scenario !== undefined && violation !== null) write(flags.scenario, name, flags, violation.rule, timelines);
      if (flags.scenario !== undefined && violation === null) console.error(`${flags.scenario} was not written: no violation was found`);
      if (flags.json === true) console.log(JSON.stringify(found));
      process.exitCode = violation === null && complete ? exitCodes.held : exitCodes.failed;
    });
}

/** What only some searches listen to. */
const listeners: Readonly<Record<string, readonly string[]>> = {
  entries: choices.mutex,
  losses: [...choices.mutex, ...choices.election],
  timers: [...choices.mutex, ...choices.election],
  reorder: choices.mutex,
  yields: locksOn('quorums'),
  mode: choices.election,
  unfenced: ['register'],
};

function searched(name: string, { states: mostStates, mode, ...flags }: Flags): Found {
  const { nodes, crashes, losses, timers } = flags;
  const ofLocks = Object.entries({ quorums: flags.quorums, mutant: flags.mutant }).find(([, value]) => value !== undefined);
  if (ofLocks !== undefined && !isOneOf(choices.mutex, name)) throw misused(`--${ofLocks[0]} is for locks, and ${name} is none`);
  if (flags.mutant !== undefined && flags.scenario !== undefined) throw misused('--scenario: a scenario cannot run a mutant');
  if (name === 'register') {
    const { way, ...found } = searchRegister({ nodes, crashes, fencing: flags.unfenced !== true, mostStates });
    return found;
  }
  if (isOneOf(choices.election, name)) {
    if (nodes < 2) throw misused('--nodes: an election needs two at least, of whom the highest has crashed');
    if (!isVariant(name as Algorithm, mode)) throw misused(`--mode safe: ${whichIsSafe}, ${name} has none`);
    return searchElection(name as Algorithm, mode, { nodes, crashes, losses, timers, mostStates });
  }
  if (!isOneOf(choices.mutex, name))
    throw misused(`there is no ${name} to search: there are ${[...choices.mutex, ...choices.election, 'register'].join(', ')}`);
  const lock = name as MutexAlgorithm;
  if (!searchable(lock)) throw misused(`${name} rests on timers, and time does not pass in a search`);
  const plant = flags.mutant === undefined ? undefined : plantOf(lock, flags.mutant);
  if (flags.mutant !== undefined && plant === undefined) throw misused(`--mutant: ${lock} has ${bugsOf(lock).join(', ')}`);
  return searchLock(lock, { ...flags, ...quorumsFor(lock, flags), hold, mostStates }, plant);
}

function quorumsFor(lock: MutexAlgorithm, { nodes, quorums: asked }: Pick<Flags, 'nodes' | 'quorums'>): Pick<LockBounds, 'quorums'> {
  if (asked === undefined) return {};
  if (!locksOn('quorums').includes(lock)) throw misused(`--quorums: ${lock} has none, ${locksOn('quorums').join(' or ')} has`);
  try {
    const members = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
    return { quorums: quorumsOf(asked, members) };
  } catch (error) {
    throw misused(`--quorums: ${reasonOf(error)}`);
  }
}

const isOneOf = (names: readonly string[], name: string): boolean => names.includes(name);

/** Writes the file only if a run of it violates `rule`. The file expects the verdicts of that run. */
function write(path: string, name: string, flags: Flags, rule: string, timelines: Found['timelines']): void {
  const found =
    timelines === undefined
      ? 'this search has no lock, and lets any process enter at any time; `lockstep run holder-paused-unfenced` shows a lost update'
      : reproduce(rule, timelines, (timeline) => {
          const read = scenarioOf(fileOf(name, flags, rule, timeline));
          if (!read.ok) throw new Failure(read.errors.join('\n'));
          return read.scenario;
        });
  if (typeof found === 'string') throw new Failure(`${path} was not written, because no scenario reproduces this violation: ${found}`);
  const violations = found.verdicts.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'at-risk');
  const verdicts = Object.fromEntries(violations.map((each) => [each.rule, each.verdict]));
  try {
    writeFileSync(path, stringify({ ...fileOf(name, flags, rule, found.timeline), seed: found.seed, expect: { verdicts } }, { lineWidth: 160 }));
  } catch (error) {
    throw new Failure(`${path} cannot be written: ${reasonOf(error)}`);
  }
}

function fileOf(name: string, { nodes, mode, yields, quorums: sets }: Flags, rule: string, timeline: Timeline): object {
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const elects = isOneOf(choices.election, name);
  const mutex = { algorithm: name, hold: `${hold / 1e3}ms`, yields, ...(sets && { quorums: sets }), links: 'fair-loss' };
  return {
    lockstep: 1,
    name: `search-${name}`,
    title: `What a search of ${name} has found against ${rule}.`,
    nodes: Object.fromEntries(ids.map((id) => [`p${id}`, { id }])),
    election: elects ? { algorithm: name, mode, begins: 'when-told' } : { begins: 'when-told' },
    ...(elects ? {} : { mutex }),
    delay: 'constant:1ms',
    // A wait counts as a violation only after more than 10 s.
    span: elects ? '12s' : '30s',
    timeline: [...(elects ? [`2s kill p${nodes}`] : []), ...timeline],
  };
}
