/** Formats Bully and ring elections in the lab sheet's wording. */

import { manualElectionOf } from '../../../checkers/run-checker.ts';
import type { NodeId } from '../../../core/protocol.ts';
import type { HistoryEvent } from '../../../runtime/history.ts';
import { electionConfigOf } from '../../../runtime/tuning.ts';
import type { Run } from '../../scenario.ts';
import { asOnSheet, type SheetWording } from '../sheet-wording.ts';

export function formatBullySheet(
  { history, scenario }: Run,
  nameOf: (id: NodeId) => string = String,
  wording: SheetWording = asOnSheet,
): readonly string[] {
  const election = manualElectionOf(history, electionConfigOf(scenario), true);
  if (election === undefined) return [];
  const { crashed, initiators, members } = election;
  const electionMessages = history.filter((e) => e.kind === 'message.sent' && e.message.kind === 'bully.election');
  const hasAnswered = (by: NodeId, to: NodeId): boolean =>
    history.some(
      (e) => e.kind === 'message.received' && e.node === to && e.from === by && e.message.kind === 'bully.ok',
    );
  const lines = members.flatMap((from) =>
    members
      .filter((to) => electionMessages.some((e) => e.node === from && e.kind === 'message.sent' && e.to === to))
      .map((to) => `Message from process ${nameOf(to)} to ${nameOf(from)} is ${hasAnswered(to, from) ? 'OK' : 'NIL'}`),
  );
  return [
    ...(crashed.length === 0 ? [] : initiators).map((id) => `Process ${nameOf(id)} noticed the crash`),
    ...crashed.map((id) => `Process ${nameOf(id)} is crashed`),
    ...initiators.map((id) => `Process ${nameOf(id)} is initiating the election`),
    ...lines,
    ...lastWinner(history).map((id) => `Process ${nameOf(id)} ${wording.coordinator}`),
  ];
}

export function formatRingSheet(
  { history, scenario }: Run,
  nameOf: (id: NodeId) => string = String,
  wording: SheetWording = asOnSheet,
): readonly string[] {
  const election = manualElectionOf(history, electionConfigOf(scenario), true);
  if (election === undefined) return [];
  const { crashed, initiators } = election;
  const lists = history.flatMap((e) =>
    e.kind === 'message.sent' && e.message.kind === 'ring.election'
      ? [`[${e.message.list.map(nameOf).join(', ')}]`]
      : [],
  );
  return [
    ...(crashed.length === 0 ? [] : initiators).map((id) => `process ${nameOf(id)} noticed the crash`),
    ...crashed.map((id) => `process ${nameOf(id)} is crashed`),
    ...initiators.map((id) => `process ${nameOf(id)} is initiating the election`),
    ...[...new Set(lists)].map((list) => `${wording.list} ${list}`),
    ...lastWinner(history).map((id) => `Process ${nameOf(id)} is the new coordinator`),
  ];
}

/** The last winner since the first election started, as a list of at most one node. */
function lastWinner(history: readonly HistoryEvent[]): readonly NodeId[] {
  const start = history.findIndex((e) => e.kind === 'election.started');
  const won = history
    .slice(Math.max(0, start))
    .flatMap((e) => (e.kind === 'election.elected' && e.leader === e.node ? [e.node] : []));
  return won.slice(-1);
}
