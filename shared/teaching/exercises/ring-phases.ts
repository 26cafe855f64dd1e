/** The phases of Hirschberg and Sinclair's election, and the messages of each. */

import { eventsOf } from './cluster.ts';
import type { Election, Outcome } from './election.ts';
import { toTable, type WorkingLine } from './format.ts';
import { idToJson, processNamer } from './processes.ts';

interface Phase {
  /** From 0. */
  readonly phase: number;
  readonly candidates: readonly (string | number)[];
  readonly probes: number;
  readonly replies: number;
}

export function listPhases(election: Election, { history }: Outcome): readonly Phase[] {
  const messages = eventsOf(history, 'message.received').flatMap(({ message }) =>
    message.kind === 'hirschberg-sinclair.probe' || message.kind === 'hirschberg-sinclair.reply' ? message : [],
  );
  return [...Map.groupBy(messages, ({ phase }) => phase)].map(([phase, own]) => {
    const probes = own.filter(({ kind }) => kind === 'hirschberg-sinclair.probe').length;
    const candidates = election.ids.filter((id) => own.some(({ candidate }) => candidate === id));
    return { phase, candidates: candidates.map((id) => idToJson(election, id)), probes, replies: own.length - probes };
  });
}

export function formatPhases(election: Election, outcome: Outcome): readonly WorkingLine[] {
  const winner = processNamer(election)(outcome.winner);
  const rows = listPhases(election, outcome).map(({ phase, candidates, probes, replies }) =>
    [phase, 2 ** phase, probes, replies, probes + replies, candidates.join(', ')].map(String),
  );
  if (rows.length === 0) return [`Process ${winner} wins, because no other process is running.`];
  return [
    `Process ${winner} wins, because only its PROBE goes all the way round. A higher process stops every other PROBE.`,
    ...toTable([['Phase', 'Distance', 'PROBE', 'REPLY', 'Messages', 'Candidates'], ...rows], 6),
    `ELECTED then goes round once, in ${outcome.counts['hirschberg-sinclair.elected']} messages.`,
  ];
}
