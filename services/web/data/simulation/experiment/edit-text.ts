/**
 * The stored text of the edits that a scenario's timeline does not have:
 *
 * - `9s heal partition kmc/mit since 3s` ends the link fault that began at 3 s. The fault's number would not do, because
 *   it changes if an earlier edit is added or removed.
 * - `9s start nemesis 7 2min` and `9s start scenario NAME` start a timeline of faults, as the console does.
 * - `9s calm` ends that timeline and undoes the active faults.
 */
import type { FaultView } from '../../../../../shared/monitor/frames/live-frames.ts';

export const healPattern = /^(\S+) heal (\S+) (.+) since (\S+)$/;
export const timelinePattern = /^(\S+) (?:calm|start (nemesis|profile|scenario))((?: \S+)*)$/;

export const formatHeal = ({ verb, args, sinceUs }: FaultView): string =>
  ['heal', verb, ...args, 'since', `${sinceUs}us`].join(' ');

export const formatCommand = (verb: string, args: readonly (string | number)[]): string =>
  [...(['nemesis', 'profile', 'scenario'].includes(verb) ? ['start'] : []), verb, ...args].join(' ');

export const startsScenario = (line: string): boolean => timelinePattern.exec(line)?.[2] === 'scenario';
