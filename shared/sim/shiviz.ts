/**
 * A history as a log for ShiViz, which draws who could have caused what (Beschastnikh, Wang, Brun and Ernst 2016,
 * "Debugging distributed systems", Communications of the ACM 59), and for TSViz, which draws it over time (Nunes and others 2017).
 *
 * Both want each host's own entry to start at 1 and to rise by one with each of its lines, as `causality.ts` counts.
 */
import type { HistoryEvent } from '../history.ts';
import { elapsed, type TrueTime } from '../time.ts';
import { counted, hosts } from './causality.ts';
import { describeEvent, type Names } from './transcript.ts';

/** How a line is read: the tools take it from the first line of a file, and what separates several runs from the second. */
const parser = (time: string): string => String.raw`(?<${time}>\S+) (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})`;

function log(history: readonly HistoryEvent[], names: Names, time: string, at: (sinceUs: number) => string): readonly string[] {
  const from = history[0]?.trueUs ?? (0 as TrueTime);
  const events = history.filter(({ kind }) => kind !== 'clock.line');
  const hostOf = hosts(events, names);
  const vectors = counted(events, hostOf);
  const lines = events.flatMap((event) => [
    `${at(elapsed(from, event.trueUs))} ${describeEvent(event, names).trim()}`,
    `${hostOf(event)} ${JSON.stringify(vectors.get(event))}`,
  ]);
  return [parser(time), '', ...lines];
}

/** Times in seconds since the first event. */
export const shiviz = (history: readonly HistoryEvent[], names: Names): readonly string[] => log(history, names, 'at', (us) => (us / 1e6).toFixed(6));

/** Times in whole nanoseconds, as TSViz reads them. */
export const tsviz = (history: readonly HistoryEvent[], names: Names): readonly string[] => log(history, names, 'timestamp', (us) => `${us * 1_000}`);
