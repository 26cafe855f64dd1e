/** Lays out what happened in a run, in order: the scenario's commands, the journal, and some single events. */

import { describeDuration, describeSigned, formatElapsed } from '../../../shared/core/text/duration.ts';
import { formatAll, formatTimes, pluralise } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import type { Change, Episode } from '../../../shared/monitor/facts/episodes.ts';
import type { Journal } from '../../../shared/monitor/facts/journal.ts';
import { describeChangeInFull } from '../../../shared/monitor/sentences/changes.ts';
import { isRunning } from '../../../shared/monitor/steps/election/diagram.ts';
import { labelNodes } from '../../../shared/monitor/steps/node-labels.ts';
import type { NodeLabels } from '../../../shared/monitor/steps/story.ts';
import { explainerOf } from '../../../shared/monitor/steps/tell.ts';
import { listConfiguredFaults } from '../../../shared/runtime/faults/active-link-faults.ts';
import { explainLinkFault } from '../../../shared/runtime/faults/descriptions.ts';
import { nodeOf } from '../../../shared/runtime/faults/intervals.ts';
import { suspends, takesDown } from '../../../shared/runtime/faults/overlap.ts';
import { isLinkFault } from '../../../shared/runtime/faults/types.ts';
import type { Style } from '../../../shared/runtime/sentences/grammar.ts';
import { endOf, type RunStart, type Scenario, type TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { formatAction } from '../../../shared/scenarios/text.ts';
import { wrapLine } from '../../common/cli/text.ts';
import { isAboutClocks } from './clock-lines.ts';
import type { EventLines, Line } from './event-lines.ts';

export function styleOf({ nodes }: Scenario): Style {
  const { nameOf } = labelNodes(nodes);
  const listNodes: Style['listNodes'] = (ids) => formatAll(ids.toSorted((a, b) => a - b).map(nameOf));
  return { tense: 'past', nameOf, listNodes, formatSpan: describeDuration, formatSigned: describeSigned };
}

export function formatStory(run: RunStart, journal: Journal, events: EventLines, columns: number): readonly string[] {
  const lines = listLines(run, journal, events).filter(({ trueUs }) => trueUs <= endOf(run));
  const timeOf = ({ trueUs = 0 }: Partial<Line> = {}): string => formatElapsed(Math.max(0, trueUs - run.from));
  const timeWidth = timeOf(lines.at(-1)).length + 2;
  const format = (time: string, text: string): readonly string[] =>
    wrapLine(`${time.padStart(timeWidth)}  ${printable(text)}`, columns, ' '.repeat(timeWidth + 4));
  const dropped = journal.droppedEpisodes + journal.droppedChanges + events.dropped;
  const { all, told } = events.entries;
  return [
    ...(dropped === 0
      ? []
      : format('...', `The run is long, so ${pluralise(dropped, 'early line is', 'early lines are')} left out`)),
    ...lines.flatMap((line) => format(timeOf(line), line.text)),
    ...(told === all ? [] : format('', `In all, nodes entered the critical section ${formatTimes(all)}`)),
  ];
}

function listLines(run: RunStart, journal: Journal, events: EventLines): readonly Line[] {
  const { scenario, from, hasUnknownFaults } = run;
  const nodeLabels = labelNodes(scenario.nodes);
  const commands = hasUnknownFaults ? [] : scenario.timeline;
  const keyOf = (entry: TimelineEntry): string => `${from + entry.at} ${isLinkFault(entry) ? '' : nodeOf(entry)}`;
  const isIn = (keys: ReadonlySet<string>, { trueUs, node }: Line): boolean =>
    keys.has(`${trueUs} ${node === undefined ? '' : nodeLabels.nameOf(node)}`);
  // A change needs no line of its own if a command or a crash at the lock says the same.
  const told = new Set(commands.filter(({ verb }) => verb !== 'enter' && verb !== 'elect').map(keyOf));
  for (const one of journal.episodes)
    if (one.kind === 'crash') told.add(`${one.fromUs} ${nodeLabels.nameOf(one.node)}`);
  const stops = new Set(commands.filter((entry) => suspends(entry) || takesDown(entry)).map(keyOf));
  const steps = Object.groupBy(events.lines, (line) => (isIn(stops, line) ? 'last' : 'other'));
  const start = journal.changes.find(({ kind }) => kind === 'started');
  const tellEpisodes = (isTold: (kind: Episode['kind']) => boolean): readonly Line[] =>
    journal.episodes
      .filter(({ kind }) => isTold(kind))
      .flatMap((episode) => tellEpisode(episode, nodeLabels, scenario));
  return [
    // A node takes its steps of an instant before it is paused or killed.
    ...(steps.last ?? []),
    ...commands.map((entry) => ({ trueUs: from + entry.at, text: describeCommand(entry, scenario) })),
    ...journal.changes
      .filter((change) => change !== start && (hasUnknownFaults || change.kind !== 'command'))
      .flatMap((change) => tellChange(change, nodeLabels))
      .filter((line) => !isIn(told, line)),
    ...tellEpisodes((kind) => kind !== 'overlap'),
    ...(steps.other ?? []),
    ...tellEpisodes((kind) => kind === 'overlap'),
  ].sort((a, b) => a.trueUs - b.trueUs);
}

function describeCommand(entry: TimelineEntry, scenario: Scenario): string {
  const remaining = entry.verb === 'heal' ? listConfiguredFaults(scenario).map((one) => explainLinkFault(one, '')) : [];
  const note = remaining.length === 0 ? '' : ` (as configured, ${remaining.join('; ')})`;
  return `> ${formatAction(entry)}${note}`;
}

/** Each node of a change gets a line with its own time. */
function tellChange(change: Change, { nameOf }: NodeLabels): readonly Line[] {
  const { kind, fromUs, events, rejoins = [] } = change;
  // A switch and a partition are episodes too.
  if (kind === 'switched' || kind === 'partitioned') return [];
  if (kind === 'healed' || kind === 'link-fault' || kind === 'command' || kind === 'stalled')
    return [{ trueUs: fromUs, text: describeChangeInFull(change, nameOf) }];
  return events.map((event) => {
    const { trueUs, node } = event;
    const own = { nodes: [node], events: [event], rejoins: rejoins.filter((one) => one.node === node) };
    return { trueUs, node, text: describeChangeInFull({ ...change, ...own }, nameOf) };
  });
}

function tellEpisode(episode: Episode, nodeLabels: NodeLabels, scenario: Scenario): readonly Line[] {
  // The entries of competing requests have their own lines.
  if (episode.kind === 'crowd' || (episode.kind === 'convergence' && !isAboutClocks(scenario))) return [];
  const label = episode.kind === 'election' && !isRunning(episode, Number.POSITIVE_INFINITY) ? 'Election: ' : '';
  return [{ trueUs: episode.fromUs, text: label + explainerOf(episode).headline(episode, nodeLabels) }];
}
