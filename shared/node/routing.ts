/**
 * To which part of a member a message or a timer belongs, as the descriptors of its algorithms say. What belongs to none of them is the
 * lock's, which has descriptors of its own.
 */

import { clockRules } from '../clocks/index.ts';
import type { Algorithm } from '../elections/config.ts';
import { aboutElection, electionOfName } from '../elections/index.ts';
import { upkeepKinds } from '../locks/index.ts';
import type { Choice, Since } from './setup.ts';
import type { Node } from './words.ts';

type Message = Node['message']['kind'];
type Timer = Node['timer'];
export type Part = 'detector' | 'election' | 'clock' | 'mutex' | 'ledger' | 'node';

const abouts = Object.values(clockRules);
const named = (part: Part, names: readonly string[]): readonly (readonly [string, Part])[] => names.map((name) => [name, part]);

const ofDetector: readonly Message[] = ['heartbeat.beat', 'heartbeat.ack'];
const ofNode: readonly Message[] = ['node.leader', 'node.switch', 'node.switched', 'node.outrun'];

const parts: ReadonlyMap<string, Part> = new Map([
  ...abouts.flatMap(({ purposes, timers }) => named('clock', [...Object.keys(purposes), ...timers])),
  ...named('detector', [...ofDetector, 'heartbeat.check'] satisfies readonly (Message | Timer | string)[]),
  ...named('election', ['election.call', 'election.listen', 'election.retry'] satisfies readonly (Node['command']['kind'] | Timer)[]),
  ...named('node', [...ofNode, 'node.discover'] satisfies readonly (Message | Timer)[]),
  ...named('ledger', ['ledger.write', 'ledger.accepted', 'ledger.refused'] satisfies readonly Message[]),
]);

/** `name` is the kind of a message or a command, or a timer. */
export const partOf = (name: string): Part => parts.get(name) ?? (electionOfName(name) === undefined ? 'mutex' : 'election');

/** Which part of the setup a message belongs to. What keeps the cluster together, and the ledger, are never switched. */
export function switchedPartOf(kind: string): keyof Since | undefined {
  const part = partOf(kind);
  return part === 'clock' || part === 'election' || part === 'mutex' ? part : undefined;
}

/** Whether it is one of the election that runs, which does not know the votes of its safe variant, or of what all have in common. */
export const isOfElection = (name: string, { election, mode }: Pick<Choice, 'election' | 'mode'>): boolean => {
  const { purposes, timers } = aboutElection(election, mode);
  return electionOfName(name) === undefined || Object.hasOwn(purposes, name) || timers.includes(name as (typeof timers)[number]);
};

/** The timers of a clock rule, or of an election in both its variants. */
export const timersOf = (name: keyof typeof clockRules | Algorithm): readonly string[] =>
  name in clockRules
    ? clockRules[name as keyof typeof clockRules].timers
    : [...aboutElection(name as Algorithm, 'safe').timers, ...aboutElection(name as Algorithm, 'classic').timers];

/** Messages in which a leader orders something in its term: one of an older term is not obeyed. */
const commands: ReadonlySet<string> = new Set(abouts.flatMap(({ commands: orders }) => orders));
export const isCommand = (kind: string): boolean => commands.has(kind);

/** Messages that keep a cluster together, or look after a token or a session. */
const housekeeping: ReadonlySet<string> = new Set([...ofDetector, ...ofNode, ...upkeepKinds]);
export const isHousekeeping = (kind: string): boolean => housekeeping.has(kind);
