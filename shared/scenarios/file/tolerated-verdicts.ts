/** The checks that have changed since a scenario file or a history was written, as verdicts that must not fail its run. */
import { invariants } from '../../checkers/invariants.ts';
import type { ToleratedVerdict } from '../expected-verdicts.ts';

/** The invariants that a scenario file of version 1 could name. This list never changes. */
const invariantsOfVersion1: readonly string[] = [
  'clock.bound',
  'clock.steady',
  'clock.monotonic',
  'berkeley.average',
  'detector.suspicions',
  'election.one-leader',
  'election.one-lease',
  'election.one-per-term',
  'election.term-order',
  'election.no-stale-command',
  'election.agreement',
  'election.calm',
  'election.counts',
  'ring.winner',
  'ring.hops',
  'mutex.exclusion',
  'mutex.progress',
  'mutex.entries',
  'mutex.order',
  'mutex.bypass',
  'mutex.votes',
  'mutex.census',
  'mutex.counts',
  'mutex.fencing',
  'ledger.value',
];

interface Change {
  /** The last version of the scenario file from before the change. */
  readonly lastVersion?: number;
  /** The last release whose histories are from before the change: 4 stands for 0.4.x. */
  readonly lastRelease?: number;
  readonly rules: readonly string[];
  readonly when: ToleratedVerdict['when'];
}

const changes: readonly Change[] = [
  {
    lastVersion: 1,
    lastRelease: 1,
    rules: invariants.filter((rule) => !invariantsOfVersion1.includes(rule)),
    when: 'unnamed',
  },
  // A round in which a clock jumped was not checked.
  { lastVersion: 2, rules: ['berkeley.average'], when: 'unnamed' },
  // These invariants are new or stricter.
  { lastRelease: 4, rules: ['berkeley.average', 'clock.convergence', 'switch.agreement'], when: 'always' },
  // Several elections counted as one, which never fitted the formula.
  { lastVersion: 3, lastRelease: 5, rules: ['election.counts'], when: 'several-elections' },
  // Each copy of a duplicated message counted.
  { lastVersion: 4, lastRelease: 6, rules: ['election.counts', 'mutex.counts'], when: 'duplicates' },
  // The refusal of the last node to enter counted as a violation.
  { lastVersion: 5, lastRelease: 14, rules: ['mutex.fencing'], when: 'refused-write' },
];

const toVerdicts = ({ rules, when }: Change): readonly ToleratedVerdict[] => rules.map((rule) => ({ rule, when }));

export const toleratedInScenarioFile = (version: number): readonly ToleratedVerdict[] =>
  changes.filter(({ lastVersion }) => lastVersion !== undefined && version <= lastVersion).flatMap(toVerdicts);

/** `release` is a number such as `lastRelease`. */
export const toleratedInHistory = (release: number): readonly ToleratedVerdict[] =>
  changes.filter(({ lastRelease }) => lastRelease !== undefined && release <= lastRelease).flatMap(toVerdicts);
