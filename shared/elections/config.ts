/** The configuration of an election: the algorithm, the mode (classic or safe) and the options. */
import { type Duration, microseconds, seconds } from '../time.ts';
import type { Algorithm } from './index.ts';
import { type ElectionOptions, optionDefaults } from './options.ts';

export type { Algorithm } from './index.ts';

/** In `safe` mode the winner needs the votes of a majority, and acts only while it holds a lease from a majority. Only Bully has this mode. */
export type Mode = 'classic' | 'safe';

export interface ElectionConfig extends ElectionOptions {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
}

export const electionDefaults: ElectionConfig = { ...optionDefaults, algorithm: 'bully', mode: 'classic' };

/** The timeout for an answer, given the one-way delay: a round trip plus 25%. */
export const answerTimeoutFor = (delay: Duration): Duration => microseconds(2.5 * delay);

/**
 * Scales the two election timeouts by the same factor, for a one-way delay of up to `delay`. No timeout gets shorter. The lease grows by two answer
 * timeouts, because four messages must travel before the lease is first renewed: the proposal, the votes, the announcement and the followers'
 * heartbeats.
 */
export function scaleTimeouts(delay: Duration, config: ElectionConfig): ElectionConfig {
  const factor = Math.max(1, answerTimeoutFor(delay) / config.answerWithin);
  if (factor === 1) return config;
  return {
    ...config,
    answerWithin: microseconds(factor * config.answerWithin),
    coordinatorWithin: microseconds(factor * config.coordinatorWithin),
    lease: microseconds(config.lease + 2 * answerTimeoutFor(delay)),
  };
}

/**
 * No elections, and heartbeats so rare that none is sent in practice: the highest node leads for ever. Use this configuration only for clock
 * synchronisation, because a lock needs failure detection.
 */
export const fixedLeaderConfig: ElectionConfig = { ...electionDefaults, begins: 'when-told', detector: { every: seconds(1_000_000), missed: 3 } };
/** An election starts only on command. */
export const manualElectionConfig: ElectionConfig = { ...electionDefaults, begins: 'when-told' };
