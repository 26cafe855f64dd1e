/**
 * A history as a log for ShiViz, which draws who could have caused what (Beschastnikh, Wang, Brun and Ernst 2016,
 * "Debugging distributed systems", Communications of the ACM 59), and for TSViz, which draws it over time (Nunes and others 2017).
 *
 * Both want each host's own entry to start at 1 and to rise by one with each of its lines, as `causality.ts` counts.
 */
import type { HistoryEvent } from '../history.ts';
import { describeEvent, type Names, nameOf, printable } from '../report/transcript.ts';
import { counted, hosts } from '../sim/causality.ts';
import { elapsed, type TrueTime } from '../time.ts';

/** How a line is read: the tools take it from the first line of a file, and what separates several runs from the second. */
const parser = (time: string): string => String.raw`(?<${time}>\S+) (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})`;

/** TSViz shows the text of an event as HTML, so a `<` that would open a tag is escaped too. */
const plainText = (text: string): string => printable(text).replaceAll(/<(?=[a-z/!?])/gi, String.raw`\u003c`);

/**
 * A host is one word, and the tools use it as the key of a JavaScript object. A name that is empty, taken, or a property of every object gets
 * the node's id appended. `#` is reserved for the number of a restart.
 */
function hostNames(events: readonly HistoryEvent[], names: Names): Names {
  const ids = new Set(events.map(({ node }) => node));
  const taken = new Set<string>();
  return new Map(
    [...ids].map((id) => {
      let host = plainText(nameOf(names, id).replaceAll(/[\s#]/g, '-'));
      while (host === '' || taken.has(host) || host in Object.prototype) host = `${host}-${id}`;
      taken.add(host);
      return [id, host];
    }),
  );
}

function log(history: readonly HistoryEvent[], names: Names, time: string, at: (sinceUs: number) => string): readonly string[] {
  const from = history[0]?.trueUs ?? (0 as TrueTime);
  const events = history.filter(({ kind }) => kind !== 'clock.line');
  const hostOf = hosts(events, hostNames(events, names));
  const vectors = counted(events, hostOf);
  const lines = events.flatMap((event) => [
    `${at(elapsed(from, event.trueUs))} ${plainText(describeEvent(event, names).trim())}`,
    `${hostOf(event)} ${JSON.stringify(vectors.get(event))}`,
  ]);
  return [parser(time), '', ...lines];
}

/** Times in seconds since the first event. */
export const shiviz = (history: readonly HistoryEvent[], names: Names): readonly string[] => log(history, names, 'at', (us) => (us / 1e6).toFixed(6));

/**
 * Times in nanoseconds since the first event, as a 1 and 18 digits. TSViz expects the 19 digits of a Unix time: it compares timestamps as
 * strings, and drops their first three characters before it subtracts them.
 */
export const tsviz = (history: readonly HistoryEvent[], names: Names): readonly string[] =>
  log(history, names, 'timestamp', (us) => `1${String(us).padStart(15, '0')}000`);
