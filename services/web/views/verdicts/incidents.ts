/** The journal's changes and its new leaders, as a short list that explains the verdicts. */

import type { Change, Election, JournalPart } from '../../../../shared/monitor/facts/episodes.ts';
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeChangeInFull } from '../../../../shared/monitor/sentences/changes.ts';
import { type Tone, toWebSentence } from '../../../../shared/monitor/sentences/events.ts';

export interface Incident {
  readonly atUs: number;
  readonly text: string;
  readonly tone: Tone;
  readonly events: readonly [ConsoleEvent, ...ConsoleEvent[]];
}

export type NameOf = (id: unknown) => string;

function describeFault(change: Change, nameOf: NameOf): Incident {
  const { kind, fromUs: atUs, ended = [] } = change;
  const records = change.events.length > 0 ? change.events : ended.map((event) => ({ ...event, trueUs: atUs }));
  const events = records as Incident['events'];
  const isFault = kind === 'partitioned' || kind === 'link-fault';
  const tone = isFault ? 'bad' : kind === 'healed' ? 'good' : (toWebSentence(events[0], nameOf)?.tone ?? 'plain');
  return { atUs, text: describeChangeInFull(change, nameOf), tone, events };
}

function describeWins(wins: Election['wins'], nameOf: NameOf): readonly Incident[] {
  return wins.flatMap((win): readonly Incident[] => {
    const { node, term, trueUs: atUs } = win;
    const same = wins.filter((other) => other.term.number === term.number);
    // A leader takes up its term again after a short stall.
    if (same.find((other) => other.node === node) !== win) return [];
    // Two terms can have one number, which would look like two leaders in one term.
    const note = `. This is not ${nameOf(same[0]?.node)}’s term ${term.number}: a term also includes its leader’s id`;
    const text = `${toWebSentence(win, nameOf)?.brief}${same[0] === win ? '' : note}`;
    return [{ atUs, text, tone: 'good', events: [win] }];
  });
}

/** The incidents up to `atUs`, oldest first. */
export function incidentsAt(
  { journal }: { readonly journal: JournalPart },
  atUs: number,
  nameOf: NameOf,
): readonly Incident[] {
  const wins = journal.episodes.flatMap((episode) => (episode.kind === 'election' ? episode.wins : []));
  return [...journal.changes.map((change) => describeFault(change, nameOf)), ...describeWins(wins, nameOf)]
    .filter((incident) => incident.atUs <= atUs)
    .sort((a, b) => a.atUs - b.atUs);
}
