/** The elections, one a line. Whatever else knows their names, messages, timers and costs has them from here. */
import type { KindOf } from '../model/descriptor.ts';
import type { MessageOf } from '../model/schema.ts';
import { bully } from './bully/about.ts';
import { changRoberts } from './chang-roberts/about.ts';
import type { About, AboutVariant } from './descriptor.ts';
import { hirschbergSinclair } from './hirschberg-sinclair/about.ts';
import type { electionShapes } from './messages.ts';
import type { ElectionOptions } from './options.ts';
import { ring } from './ring/about.ts';
import { timed } from './timed/about.ts';
import type { Variant } from './variant.ts';

const all = [bully, ring, changRoberts, hirschbergSinclair, timed] as const;

type Named = (typeof all)[number];
type Each = Named | Extract<Named, { readonly safe: unknown }>['safe'];
type WordsOf<A> = A extends { variant(options: ElectionOptions): Variant<infer W> } ? W : never;

export type Algorithm = Named['name'];
export type ElectionKind = KindOf<Each>;
/** A compiler error here names a message kind that has no schema in `messages.ts`. */
export type ElectionMessage = MessageOf<Pick<typeof electionShapes, ElectionKind>>;
export type ElectionTimer = WordsOf<Each>['timer'];
export type Progress = WordsOf<Each>['state'];

export const electionNames: readonly Algorithm[] = all.map(({ name }) => name);
export const elections = Object.fromEntries<About>(all.map((about) => [about.name, about])) as Readonly<Record<Algorithm, About>>;

/** The election of this name, classic or safe. Where there is no safe variant, the classic one. */
export const aboutElection = (algorithm: Algorithm, mode: 'classic' | 'safe'): AboutVariant =>
  (mode === 'safe' ? elections[algorithm].safe : undefined) ?? elections[algorithm];

/** Whether there is such a variant. */
export const isVariant = (algorithm: Algorithm, mode: 'classic' | 'safe'): boolean => mode === 'classic' || elections[algorithm].safe !== undefined;
/** What is said where there is none. */
export const whichIsSafe = `only ${all.flatMap((about) => ('safe' in about ? [about.name] : [])).join(' and ')} has a safe variant`;

/** Which messages it is counted by. */
export const electionKinds = (algorithm: Algorithm, mode: 'classic' | 'safe'): readonly ElectionKind[] =>
  Object.keys(aboutElection(algorithm, mode).purposes) as ElectionKind[];

/** Whose message or timer it is; `undefined` for what belongs to no election. Bully's are those of both its variants. */
export const electionOfName = (name: string): Algorithm | undefined => owners.get(name);
const owners: ReadonlyMap<string, Algorithm> = new Map(
  all.flatMap((about: About & { readonly name: Algorithm }) =>
    [about, ...(about.safe === undefined ? [] : [about.safe])].flatMap(({ purposes, timers }) =>
      [...Object.keys(purposes), ...timers].map((name) => [name, about.name] as const),
    ),
  ),
);

/** Whether a message draws its receiver into an election. */
export const isDrawingIn = (kind: string): boolean => aboutKind(kind)?.drawsIn === kind;

/** Whether a message goes from one process to the next, and comes back to the sender where it cannot be delivered. */
export const isPassedOn = (kind: string): boolean => aboutKind(kind)?.forwards === true;

/** The election whose message this is; `undefined` for a message of anything else. */
export const aboutKind = (kind: string): About | undefined => elections[owners.get(kind) as Algorithm];

/** Whether a message is one of any election. */
export const isElectionKind = (kind: string): boolean => kinds.has(kind);
const kinds: ReadonlySet<string> = new Set(electionNames.flatMap((name) => [...electionKinds(name, 'classic'), ...electionKinds(name, 'safe')]));
