/**
 * Wire versions. Two builds agree on a version when they connect, so that a cluster can be upgraded node by node.
 *
 * `npm run generate` raises the version at the first schema change after a release, and records it in
 * `test/golden/wire/`. A newer version may add optional fields, which an older build drops
 * (`shared/runtime/wire/unknown-fields.ts`). An incompatible change raises `least`.
 */
export interface Versions {
  /** The oldest version that this build understands. */
  readonly least: number;
  /** The version of this build. */
  readonly most: number;
}

/**
 * Version 2 adds the node id 0 and the algorithm `program`. A version 1 build refuses to start with either, so it never
 * receives them. Version 3 adds only optional fields.
 */
export const wireVersions: Versions = { least: 1, most: 3 };

/** The version to use: that of the older build. `undefined` if it is too old for the other build. */
export function negotiateVersion(ours: Versions, theirs: Versions): number | undefined {
  const version = Math.min(ours.most, theirs.most);
  return version >= Math.max(ours.least, theirs.least) ? version : undefined;
}
