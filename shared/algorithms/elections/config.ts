/** The configuration of an election: the algorithm, the mode (classic or safe) and the options. */
import { type Duration, seconds } from '../../core/time.ts';
import type { Algorithm } from './index.ts';
import { type ElectionOptions, optionDefaults } from './options.ts';

export type { Algorithm } from './index.ts';

/**
 * In `safe` mode the winner needs the votes of a majority, and acts only while it holds a lease from a majority. Only
 * Bully has this mode.
 */
export type Mode = 'classic' | 'safe';

export interface ElectionConfig extends ElectionOptions {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
}

/** The settings that a user has chosen. `electionConfigOf` derives the rest. */
export type ElectionSettings = Partial<Omit<ElectionConfig, 'detector'>> & {
  readonly detector?: Partial<ElectionConfig['detector']>;
  /** Raises the default of `answerWithin`, to allow for a busy machine. Slow links can raise it further. */
  readonly minAnswerWithin?: Duration;
};

export const electionDefaults: ElectionConfig = { ...optionDefaults, algorithm: 'bully', mode: 'classic' };

/**
 * No elections, and heartbeats so rare that none is sent in practice: the highest node leads for ever. Use this
 * configuration only for clock synchronisation, because a lock needs failure detection.
 */
export const fixedLeaderConfig: ElectionConfig = {
  ...electionDefaults,
  begins: 'manual',
  detector: { every: seconds(1_000_000), missed: 3 },
};
/** An election starts only on command. */
export const manualElectionConfig: ElectionConfig = { ...electionDefaults, begins: 'manual' };
