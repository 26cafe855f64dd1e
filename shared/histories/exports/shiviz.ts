/**
 * Exports a history as a log for ShiViz, which draws the happened-before relation (Beschastnikh, Wang, Brun and Ernst
 * 2016, "Debugging distributed systems", Communications of the ACM 59), and for TSViz, which adds a time axis (Nunes
 * and others 2017).
 *
 * Both tools call a node a host. They require a host's own entry in its vector clock to start at 1, and to increase by
 * one with each of its events. `shared/histories/causality.ts` computes such vectors.
 */

import { printable } from '../../core/text/printable.ts';
import { elapsed, type TrueTime } from '../../core/time.ts';
import { describeEvent, type Names, nameOf } from '../../formats/transcript.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { computeVectors, createHostNamer } from '../causality.ts';

/**
 * The regular expression that parses an event. The tools read it from the first line of the file; the second line is
 * the delimiter between runs.
 */
const parserPattern = (time: string): string => String.raw`(?<${time}>\S+) (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})`;

/** TSViz shows the text of an event as HTML, so a `<` that would open a tag is escaped too. */
const plainText = (text: string): string => printable(text).replaceAll(/<(?=[a-z/!?])/gi, String.raw`\u003c`);

/**
 * The name of each node as a ShiViz host. A host name must be one word, and the tools use it as the key of a JavaScript
 * object. So the node's id is appended to a name that is empty, already used, or a built-in property such as
 * `constructor`. `#` is reserved for the number of a restart.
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

function formatLog(
  history: readonly HistoryEvent[],
  names: Names,
  time: string,
  formatTime: (sinceUs: number) => string,
): readonly string[] {
  const from = history[0]?.trueUs ?? (0 as TrueTime);
  const events = history.filter(({ kind }) => kind !== 'clock.line');
  const hostOf = createHostNamer(events, hostNames(events, names));
  const vectors = computeVectors(events, hostOf);
  const lines = events.flatMap((event) => [
    `${formatTime(elapsed(from, event.trueUs))} ${plainText(describeEvent(event, names).trim())}`,
    `${hostOf(event)} ${JSON.stringify(vectors.get(event))}`,
  ]);
  return [parserPattern(time), '', ...lines];
}

/** Times in seconds since the first event. */
export const formatShivizLog = (history: readonly HistoryEvent[], names: Names): readonly string[] =>
  formatLog(history, names, 'at', (us) => (us / 1e6).toFixed(6));

/**
 * Times in nanoseconds since the first event, written as the digit 1 followed by 18 digits. TSViz expects the 19 digits
 * of a Unix time: it compares timestamps as strings, and drops their first three characters before it subtracts them.
 */
export const formatTsvizLog = (history: readonly HistoryEvent[], names: Names): readonly string[] =>
  formatLog(history, names, 'timestamp', (us) => `1${String(us).padStart(15, '0')}000`);
