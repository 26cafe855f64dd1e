/**
 * Wire versions: what programs of different builds agree on before they talk, so that a cluster can be updated node by node.
 *
 * A version is raised with each change of a schema, and `test/golden/wire/` holds what each of them was. A newer version may say more, in
 * fields that may be absent; a build that does not know them leaves them out (`known.ts`). What may no longer be said ends `least`.
 */
export interface Versions {
  /** The oldest that is still understood. */
  readonly least: number;
  /** The newest: that of this build. */
  readonly most: number;
}

/** Version 2 allows the node id 0. A version 1 build refuses a CLUSTER with that id, so it never receives one. */
export const wireVersions: Versions = { least: 1, most: 2 };

/** What both speak: the older of the two builds decides. `undefined` where that is too old for the other. */
export function common(ours: Versions, theirs: Versions): number | undefined {
  const version = Math.min(ours.most, theirs.most);
  return version >= Math.max(ours.least, theirs.least) ? version : undefined;
}
