/**
 * Maps each message kind and timer to a part of a member, using the descriptors of the clock and election algorithms. A
 * name that is not found here belongs to the lock, which has its own descriptors.
 */

import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import type { Algorithm } from '../../algorithms/elections/config.ts';
import { electionDescriptorOf, electionKindsAndTimers, electionOfName } from '../../algorithms/elections/index.ts';
import { upkeepKinds } from '../../algorithms/locks/index.ts';
import type { Choice, Since } from './setup.ts';
import type { Node } from './types.ts';

type Message = Node['message']['kind'];
type Timer = Node['timer'];
export type Part = 'detector' | 'election' | 'clock' | 'mutex' | 'ledger' | 'node';

const clockDescriptors = Object.values(clockAlgorithms);
const assignTo = (part: Part, names: readonly string[]): readonly (readonly [string, Part])[] =>
  names.map((name) => [name, part]);

const detectorKinds: readonly Message[] = ['heartbeat.beat', 'heartbeat.ack'];
const nodeKinds: readonly Message[] = ['node.leader', 'node.switch', 'node.switched', 'node.outrun'];

const parts: ReadonlyMap<string, Part> = new Map([
  ...assignTo('election', electionKindsAndTimers),
  ...clockDescriptors.flatMap(({ purposes, timers }) => assignTo('clock', [...Object.keys(purposes), ...timers])),
  ...assignTo('clock', ['program.request'] satisfies readonly Node['command']['kind'][]),
  ...assignTo('detector', [...detectorKinds, 'heartbeat.check'] satisfies readonly (Message | Timer | string)[]),
  ...assignTo('election', ['election.call', 'election.listen', 'election.retry'] satisfies readonly (
    | Node['command']['kind']
    | Timer
  )[]),
  ...assignTo('node', [...nodeKinds, 'node.discover'] satisfies readonly (Message | Timer)[]),
  ...assignTo('ledger', ['ledger.write', 'ledger.accepted', 'ledger.refused'] satisfies readonly Message[]),
]);

/** `name` is the kind of a message or a command, or a timer. */
export const partOf = (name: string): Part => parts.get(name) ?? 'mutex';

/** The switchable part that a message belongs to. Heartbeats, node messages and ledger messages belong to none. */
export function switchedPartOf(kind: string): keyof Since | undefined {
  const part = partOf(kind);
  return part === 'clock' || part === 'election' || part === 'mutex' ? part : undefined;
}

/**
 * Whether `name` belongs to the running election in its current mode, or is common to all elections. Only safe mode, in
 * which a leader needs a majority, has voting messages.
 */
export const isOfElection = (name: string, { election, mode }: Pick<Choice, 'election' | 'mode'>): boolean => {
  const { purposes, timers } = electionDescriptorOf(election, mode);
  return (
    electionOfName(name) === undefined ||
    Object.hasOwn(purposes, name) ||
    timers.includes(name as (typeof timers)[number])
  );
};

/** The timers of a clock algorithm, or of an election in both its modes, classic and safe. */
export const timersOf = (name: keyof typeof clockAlgorithms | Algorithm): readonly string[] =>
  name in clockAlgorithms
    ? clockAlgorithms[name as keyof typeof clockAlgorithms].timers
    : [
        ...electionDescriptorOf(name as Algorithm, 'safe').timers,
        ...electionDescriptorOf(name as Algorithm, 'classic').timers,
      ];

/** Messages with which a leader commands other nodes. A command from an older term is rejected. */
const commands: ReadonlySet<string> = new Set(clockDescriptors.flatMap(({ commands: kinds }) => kinds));
export const isCommand = (kind: string): boolean => commands.has(kind);

/** Background messages: heartbeats, node messages, and those that maintain a token or a session. */
const housekeeping: ReadonlySet<string> = new Set([...detectorKinds, ...nodeKinds, ...upkeepKinds]);
export const isHousekeeping = (kind: string): boolean => housekeeping.has(kind);
