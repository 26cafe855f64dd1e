/** The releases that the compatibility tests cover. `released-files.ts` reads the files of each. */

export interface Release {
  readonly version: string;
  readonly commit: string;
  /** The number of its built-in scenarios. */
  readonly scenarios: number;
  /** The version in the marker of its state files, if they have one. */
  readonly stateVersion?: number;
  /** The format version of each of its files `history-*`, in the order of their names. */
  readonly historyVersions: readonly number[];
}

/** The oldest comes first. */
export const releases: readonly Release[] = [
  { version: 'pre-release', commit: '0913cc4', scenarios: 46, historyVersions: [1, 1, 1] },
  { version: '0.1.0', commit: '86be207', scenarios: 57, historyVersions: [2, 2, 2, 2] },
  { version: '0.2.0', commit: '6ff4177', scenarios: 57, stateVersion: 3, historyVersions: [3, 3, 3, 3, 3] },
  { version: '0.3.0', commit: '9d941c63', scenarios: 57, stateVersion: 3, historyVersions: [3] },
  { version: '0.4.0', commit: '690dceca', scenarios: 57, stateVersion: 3, historyVersions: [3] },
  { version: '0.5.0', commit: '8d7ef3b7', scenarios: 57, stateVersion: 3, historyVersions: [3, 4] },
  { version: '0.6.0', commit: 'd0694a04', scenarios: 57, stateVersion: 3, historyVersions: [5, 5, 5] },
  { version: '0.7.0', commit: '729c4230', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 6] },
  { version: '0.8.0', commit: 'afb936a7', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 5, 6] },
  { version: '0.9.0', commit: '87fdd1d8', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 5, 6] },
  { version: '0.10.0', commit: '4060a250', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 3, 5, 6] },
  { version: '0.11.0', commit: 'fe395f69', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 3, 5, 6] },
  { version: '0.12.0', commit: '9c3a22d1', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 3, 5, 6] },
  { version: '0.13.0', commit: 'b276c2f4', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 3, 5, 6] },
  { version: '0.14.0', commit: '9ab0245d', scenarios: 57, stateVersion: 3, historyVersions: [5, 6, 5, 3, 5, 6] },
];

/**
 * That release and all later ones. A test names the first release that has its kind of file, and so fails if a later
 * one lacks the file.
 */
export function releasesSince(version: string): readonly Release[] {
  const first = releases.findIndex((release) => release.version === version);
  if (first === -1) throw new Error(`there is no release ${version}`);
  return releases.slice(first);
}

export const commitsSince = (version: string): readonly string[] => releasesSince(version).map(({ commit }) => commit);

export const isSince = (commit: string, version: string): boolean => commitsSince(version).includes(commit);
