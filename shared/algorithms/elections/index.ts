/** The registry of election algorithms. All other code gets their names, messages, timers and costs from here. */
import type { KindOf } from '../../core/descriptor.ts';
import type { MessageOf } from '../../core/schema.ts';
import { bully } from './bully/descriptor.ts';
import { changRoberts } from './chang-roberts/descriptor.ts';
import type { ElectionDescriptor, VariantDescriptor } from './descriptor.ts';
import { hirschbergSinclair } from './hirschberg-sinclair/descriptor.ts';
import type { electionShapes } from './messages.ts';
import type { ElectionOptions } from './options.ts';
import { program } from './program.ts';
import { ring } from './ring/descriptor.ts';
import { timed } from './timed/descriptor.ts';
import type { Variant } from './variant.ts';

const builtIn = [bully, ring, changRoberts, hirschbergSinclair, timed] as const;
const all = [...builtIn, program] as const;

type ClassicDescriptor = (typeof all)[number];
type BuiltInDescriptor = (typeof builtIn)[number];
type AnyDescriptor = BuiltInDescriptor | Extract<ClassicDescriptor, { readonly safe: unknown }>['safe'];
type TypesOf<A> = A extends { variant(options: ElectionOptions): Variant<infer W> } ? W : never;

export type Algorithm = ClassicDescriptor['name'];
export type ElectionKind = KindOf<AnyDescriptor | typeof program>;
/** A compiler error here names a message kind that has no schema in `shared/algorithms/elections/messages.ts`. */
export type ElectionMessage = MessageOf<Pick<typeof electionShapes, ElectionKind>>;
export type ElectionTimer = TypesOf<AnyDescriptor>['timer'] | (typeof program)['timers'][number];
/** `undefined` stands for a user's program, which keeps its state in its own process. */
export type AlgorithmState = TypesOf<AnyDescriptor>['state'] | undefined;

export type BuiltInElection = BuiltInDescriptor['name'];
/**
 * The built-in elections, which need no user's program. These are the choices that Lockstep offers wherever it lists
 * elections.
 */
export const electionNames: readonly BuiltInElection[] = builtIn.map(({ name }) => name);
export const elections = Object.fromEntries<ElectionDescriptor>(
  all.map((descriptor) => [descriptor.name, descriptor]),
) as Readonly<Record<Algorithm, ElectionDescriptor>>;

/**
 * The descriptor of an algorithm in the given mode. In safe mode the winner needs majority votes. An algorithm without
 * that mode gets its classic descriptor.
 */
export const electionDescriptorOf = (algorithm: Algorithm, mode: 'classic' | 'safe'): VariantDescriptor =>
  (mode === 'safe' ? elections[algorithm].safe : undefined) ?? elections[algorithm];

/** Whether the algorithm supports this mode. */
export const supportsMode = (algorithm: Algorithm, mode: 'classic' | 'safe'): boolean =>
  mode === 'classic' || elections[algorithm].safe !== undefined;
/** The error text for an algorithm that has no safe variant. */
export const safeVariantHint = `only ${all.flatMap((descriptor) => ('safe' in descriptor ? [descriptor.name] : [])).join(' and ')} has a safe variant`;

/** The message kinds that count towards the algorithm's message cost. */
export const electionKinds = (algorithm: Algorithm, mode: 'classic' | 'safe'): readonly ElectionKind[] =>
  Object.keys(electionDescriptorOf(algorithm, mode).purposes) as ElectionKind[];

/**
 * The algorithm that owns a message kind or timer, or `undefined` if none does. Both variants of Bully count as
 * `bully`.
 */
export const electionOfName = (name: string): Algorithm | undefined => owners.get(name);
const owners: ReadonlyMap<string, Algorithm> = new Map(
  all.flatMap((descriptor: ElectionDescriptor & { readonly name: Algorithm }) =>
    [descriptor, ...(descriptor.safe === undefined ? [] : [descriptor.safe])].flatMap(({ purposes, timers }) =>
      [...Object.keys(purposes), ...timers].map((name) => [name, descriptor.name] as const),
    ),
  ),
);

/** The message kinds and timers of all election algorithms. */
export const electionKindsAndTimers: readonly string[] = [...owners.keys()];

/** Whether a message makes its receiver join an election. */
export const isJoinKind = (kind: string): boolean => electionOfKind(kind)?.joinKind === kind;

/** Whether a message is forwarded from node to node, and returned to the sender if it cannot be delivered. */
export const isForwardedKind = (kind: string): boolean => electionOfKind(kind)?.forwards === true;

/** The descriptor of the election that sends this message kind, or `undefined` if none does. */
export const electionOfKind = (kind: string): ElectionDescriptor | undefined =>
  elections[owners.get(kind) as Algorithm];

/** Whether any election sends this message kind. */
export const isElectionKind = (kind: string): boolean => kinds.has(kind);
const kinds: ReadonlySet<string> = new Set(
  all.flatMap(({ name }) => [...electionKinds(name, 'classic'), ...electionKinds(name, 'safe')]),
);
