import type { Purpose } from '../../core/descriptor.ts';
import { type CatalogueEntry, catalogue } from '../../runtime/node/catalogue.ts';
import type { SetupView } from '../frames/live-frames.ts';

const senders = new Map(
  Object.values(catalogue).flatMap((entry) => Object.keys(entry.purposes).map((kind) => [kind, entry])),
);

export const findAlgorithm = (name: string | null | undefined): CatalogueEntry | undefined => catalogue[name ?? ''];
/** Returns the algorithm that sends this kind of message. Messages to and from the ledger belong to no algorithm. */
export const senderOf = (kind: string): CatalogueEntry | undefined => senders.get(kind);
export const purposeOf = (kind: string): Purpose =>
  senderOf(kind)?.purposes[kind] ?? (kind === 'ledger.write' ? 'request' : 'reply');

/** The name of an algorithm for people. */
export const titleOf = (name: string): string =>
  name === 'program' ? 'your program' : (findAlgorithm(name)?.title ?? name);

/** Names the cluster's algorithms for clocks, elections and the lock. A part that is off is left out. */
export function describeSetup(
  { clock, election, mode, mutex }: SetupView,
  hasFixedLeader: boolean,
): readonly { readonly part: string; readonly title: string }[] {
  return [
    { part: 'clocks', title: titleOf(clock) },
    ...(hasFixedLeader
      ? []
      : [{ part: 'election', title: `${titleOf(election)}${mode === 'safe' ? ', safe mode' : ''}` }]),
    ...(mutex === null ? [] : [{ part: 'lock', title: titleOf(mutex) }]),
  ];
}

/** The name and the idea of an algorithm. */
export function describeRule(name: string | undefined, mode?: string): string {
  if (name === 'program') return 'Your own program does this.';
  const rule = findAlgorithm(name)?.rule;
  if (name === undefined || rule === undefined) return '';
  return `${titleOf(name)}${mode === 'safe' ? ' with majority voting' : ''}: ${rule}`;
}

/** Whether a lock passes a token. */
export const hasToken = (algorithm: string | undefined): boolean =>
  Object.values(findAlgorithm(algorithm)?.purposes ?? {}).includes('token');

/** Whether the leader grants the lock. In Maekawa's algorithm, the members of a quorum do. */
export function hasCoordinator(algorithm: string | undefined): boolean {
  const { purposes = {}, topology } = findAlgorithm(algorithm) ?? {};
  return (
    topology === undefined && Object.values(purposes).some((purpose) => purpose === 'grant' || purpose === 'lease')
  );
}
