/**
 * Tells what happened in a run, in a few lines and in order. Nodes that do the same at about the same time share a
 * line. The memory that this needs does not grow with the length of the run.
 */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeDuration, describeSigned } from '../../../shared/core/text/duration.ts';
import { formatAll, formatTimes, pluralise } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import { type Duration, formatDuration, minus, sum } from '../../../shared/core/time.ts';
import { absentNodesOf, explainWaits, waitsFor } from '../../../shared/monitor/frames/waits.ts';
import { purposeOf } from '../../../shared/monitor/lock/facts.ts';
import { maxInSyncUs } from '../../../shared/runtime/clock-agreement.ts';
import { explainLinkFault, explainNodeFault } from '../../../shared/runtime/faults/descriptions.ts';
import { isLinkFault } from '../../../shared/runtime/faults/types.ts';
import { type EventOf, type HistoryEvent, isMessageEvent } from '../../../shared/runtime/history.ts';
import { objectsOf, sentenceOf } from '../../../shared/runtime/sentences/events.ts';
import type { Group, Style } from '../../../shared/runtime/sentences/grammar.ts';
import { Reclaims } from '../../../shared/runtime/sentences/reclaims.ts';
import { listCounted } from '../../../shared/runtime/sentences/round.ts';
import { nameOf } from '../../../shared/simulation/report/transcript.ts';
import {
  isClusterRequest,
  namesOf,
  type RunStart,
  type Scenario,
} from '../../../shared/simulation/scenario/scenario.ts';
import { wrapLine } from '../terminal/text.ts';
import { RunWaits } from './run-waits.ts';

/** In order of importance. Each topic after `main` is told only if all its steps fit. */
const topics = [
  'main',
  'entries',
  'corrections',
  'offsets',
  'readings',
  'suspicions',
  'candidates',
  'followers',
  'requests',
] as const;
type Topic = (typeof topics)[number];

type Say = (group: Required<Group>) => string;
/** Without `say`, a step is the brief sentence of its event. */
type Action = readonly [topic: Topic, say?: Say];

interface Step {
  readonly topic: Topic;
  /** Since the start of the run. */
  readonly atUs: number;
  readonly subjects: NodeId[];
  /** The sentence without its subjects and objects. Steps in which it is equal can share a line. */
  readonly text: string;
  readonly say: Say;
  readonly objects: readonly NodeId[];
}

const sameTimeUs = 300_000;
/**
 * Entries follow one another, so a shared line would look like a violation. A fair lock serves requests in their order,
 * so they share a line only within the millisecond that it shows.
 */
const sharedWithinUs: Partial<Record<Topic, number>> = { entries: 0, requests: 1_000 };
/** More steps of a topic than any terminal shows. Later ones are only counted. */
const maxSteps = 200;

/** In other scenarios, the clocks are only the background. */
export const isAboutClocks = ({ election, mutex, timeline }: Scenario): boolean =>
  (election === undefined && mutex === undefined) ||
  timeline.some(({ verb }) => ['clock', 'lie', 'scramble', 'commit'].includes(verb));

export class Story {
  readonly #run: RunStart;
  readonly #names: ReadonlyMap<NodeId, string>;
  readonly #isAboutClocks: boolean;
  readonly #steps: Step[] = [];
  readonly #counts = new Map<Topic, number>();
  readonly #down = new Set<NodeId>();
  /** The last value that was told about a node, so that a repetition is left out. */
  readonly #told = new Map<string, string>();
  /** The readings of each node's current survey of the time servers. */
  readonly #surveys = new Map<NodeId, Map<NodeId, Duration>>();
  readonly #written = new Map<NodeId, EventOf<'mutex.written'>>();
  readonly #reclaims = new Reclaims();
  readonly #waits: RunWaits;
  #entries = 0;
  #hasHadRound = false;
  readonly #style: Style = {
    tense: 'present',
    nameOf: (id) => nameOf(this.#names, id),
    listNodes: (ids) => this.#list(ids),
    formatSpan: describeDuration,
    formatSigned: describeSigned,
  };

  constructor(run: RunStart) {
    this.#run = run;
    this.#names = namesOf(run.scenario);
    this.#isAboutClocks = isAboutClocks(run.scenario);
    this.#waits = new RunWaits(run, this.#style.nameOf);
  }

  observe(event: HistoryEvent): void {
    this.#waits.observe(event);
    if (!isMessageEvent(event.kind)) this.#select(this.#reclaims.explain(event));
    if (event.kind === 'node.stopped') this.#addLoss(event, event.node);
    else if (event.kind === 'message.sent' && this.#down.has(event.to) && purposeOf(event.message.kind) !== undefined)
      this.#addLoss(event, event.to);
  }

  /** Who still waits for a node that is down at the end of `span`, and what would end that wait. Empty if nobody does. */
  explainLastWaits(span: Duration): string {
    const waits = this.#waits.at(this.#run.from + span);
    return absentNodesOf(waits.obstacle).length === 0 ? '' : `At the end: ${explainWaits(waits).join(' ')}`;
  }

  #select(event: HistoryEvent): void {
    const action =
      this.#selectNode(event) ?? this.#selectElection(event) ?? this.#selectLock(event) ?? this.#selectClock(event);
    if (action !== undefined) this.#add(event, action);
  }

  /** Tells that the token or a grant is with a member that is down. No node has an event for that. */
  #addLoss(event: HistoryEvent, node: NodeId): void {
    const { waits, obstacle } = this.#waits.at(event.trueUs);
    const name = this.#style.nameOf(node);
    const waiting = waitsFor(waits, [name]).filter(({ message }) => message === 'RELEASE');
    const isTokenLost = obstacle?.until === 'token' && obstacle.nodes.includes(name);
    const text = isTokenLost
      ? `the token is lost with ${name}`
      : waiting.length > 0 && `${formatAll(waiting.map((wait) => wait.node))} must wait for RELEASE from ${name}`;
    if (text && this.#isNew({ ...event, node }, 'loss', text)) this.#add(event, ['main', () => text]);
  }

  /** A node's own event names the peers that it suspects, but not the message. On a ring it names the wrong peer. */
  #selectBlocked({ node, on, trueUs }: EventOf<'mutex.blocked'>): Action | undefined {
    const { nameOf } = this.#style;
    const own = this.#waits.at(trueUs).waits.filter((wait) => wait.node === nameOf(node));
    const messages = waitsFor(own, on.map(nameOf)).map(({ message }) => message);
    if (messages.length === 0) return undefined;
    return [
      'main',
      ({ subjects, objects }) =>
        `${this.#list(subjects)} must wait for ${messages.join(' or ')} from ${this.#list(objects)}`,
    ];
  }

  /** The run up to `span`, in at most `rows` lines. */
  lines(span: Duration, rows: number, columns: number): readonly string[] {
    const steps = mergeObjects([...this.#plannedSteps(), ...this.#steps])
      .filter(({ atUs }) => atUs <= span)
      .toSorted((a, b) => a.atUs - b.atUs || Number(a.topic === 'followers') - Number(b.topic === 'followers'));
    const timeWidth = formatDuration(steps.at(-1)?.atUs ?? 0, 's', 3).length + 2;
    const format = (time: string, text: string): readonly string[] =>
      wrapLine(`${time.padStart(timeWidth)}  ${printable(text)}`, columns, ' '.repeat(timeWidth + 4));
    const formatStep = (step: Step): readonly string[] => format(formatDuration(step.atUs, 's', 3), step.say(step));
    const untold = (topic: Topic): number => Math.max(0, (this.#counts.get(topic) ?? 0) - maxSteps);
    const total =
      this.#entries === 0 ? [] : format('', `nodes enter the critical section ${formatTimes(this.#entries)}`);
    const tell = (told: readonly Topic[]): readonly string[] => [
      ...steps.filter(({ topic }) => told.includes(topic)).flatMap(formatStep),
      ...(told.includes('entries') ? [] : total),
    ];

    let told: readonly Topic[] = [];
    for (const topic of topics)
      if (untold(topic) === 0 && tell([...told, topic]).length <= rows) told = [...told, topic];
      else if (topic === 'main') break;
    if (told.length > 0) return tell(told);

    const main = steps.filter(({ topic }) => topic === 'main').map(formatStep);
    const fitting = main.slice(0, rows).filter((_, i) => main.slice(0, i + 1).flat().length < rows - total.length);
    const rest = pluralise(main.length - fitting.length + untold('main'), 'more step');
    return [...fitting.flat(), ...format('...', `and ${rest}`), ...total];
  }

  #say(event: HistoryEvent, group: Group, length: 'brief' | 'text' = 'brief'): string {
    return sentenceOf(event, this.#style, group)?.[length] ?? event.kind;
  }

  #list(ids: readonly NodeId[]): string {
    const names = ids.toSorted((a, b) => a - b).map((id) => nameOf(this.#names, id));
    return formatAll(names.length > 6 ? [...names.slice(0, 4), `${names.length - 4} others`] : names);
  }

  #add(event: HistoryEvent, [topic, say = (group) => this.#say(event, group)]: Action): void {
    // Only the main topic is told if it has too many steps.
    if (topic !== 'main' && (this.#counts.get(topic) ?? 0) > maxSteps) return;
    const { node, trueUs } = event;
    const objects = objectsOf(event);
    const text = say({ subjects: [], objects: [] });
    const atUs = Math.max(0, trueUs - this.#run.from);
    const last = this.#steps.findLast((step) => step.text === text && `${step.objects}` === `${objects}`);
    const withinUs = sharedWithinUs[topic] ?? sameTimeUs;
    if (last !== undefined && atUs - last.atUs < withinUs && !last.subjects.includes(node)) {
      last.subjects.push(node);
      return;
    }
    const count = (this.#counts.get(topic) ?? 0) + 1;
    this.#counts.set(topic, count);
    if (count <= maxSteps) this.#steps.push({ topic, atUs, subjects: [node], text, say, objects });
  }

  #isNew({ node }: HistoryEvent, subject: string, value = ''): boolean {
    const key = `${node} ${subject}`;
    const isNew = this.#told.get(key) !== value;
    this.#told.set(key, value);
    return isNew;
  }

  /** A pause leaves no event, and a link fault leaves one on every node. So these faults come from the timeline. */
  #plannedSteps(): readonly Step[] {
    const { scenario, hasUnknownFaults } = this.#run;
    const step = (atUs: number, text: string): Step => ({
      topic: 'main',
      atUs,
      subjects: [],
      text,
      say: () => text,
      objects: [],
    });
    return (hasUnknownFaults ? [] : scenario.timeline).flatMap((entry) => {
      if (entry.verb === 'heal') return [step(entry.at, 'the network is repaired')];
      if (isLinkFault(entry)) return [step(entry.at, explainLinkFault(entry, '').describe())];
      if (isClusterRequest(entry) || !['pause', 'resume', 'stall', 'slow', 'wipe'].includes(entry.verb)) return [];
      const end = entry.verb === 'pause' && entry.lasts !== undefined ? [entry.at + entry.lasts] : [];
      return [
        step(
          entry.at,
          `${entry.node} ${entry.verb === 'wipe' ? 'loses its disk' : explainNodeFault(entry, '').describe()}`,
        ),
        ...end.map((atUs) => step(atUs, `${entry.node} resumes`)),
      ];
    });
  }

  #selectNode(event: HistoryEvent): Action | undefined {
    switch (event.kind) {
      case 'node.stopped':
        this.#down.add(event.node);
        return ['main'];
      case 'node.started':
        this.#told.delete(`${event.node} loss`);
        return this.#down.delete(event.node) ? ['main', (group) => `${this.#say(event, group)} again`] : undefined;
      case 'node.switched':
        return ['main'];
      // A history without a timeline shows pauses and link faults only through these events.
      case 'heartbeat.stalled':
      case 'link.shaped':
        return this.#run.hasUnknownFaults ? ['main'] : undefined;
      default:
        return undefined;
    }
  }

  #selectElection(event: HistoryEvent): Action | undefined {
    if (this.#run.scenario.election === undefined) return undefined;
    switch (event.kind) {
      case 'heartbeat.suspected':
        return ['suspicions'];
      case 'election.started':
        return ['candidates'];
      case 'election.stepped-down':
        return ['main'];
      case 'election.elected': {
        const { node, leader, term } = event;
        if (!this.#isNew(event, 'leader', `${term.number} ${leader} ${event.incarnation}`)) return undefined;
        if (leader === node) return ['main'];
        return this.#down.has(leader)
          ? ['main', (group) => `${this.#say(event, group)}, which is down`]
          : ['followers'];
      }
      default:
        return undefined;
    }
  }

  #selectLock(event: HistoryEvent): Action | undefined {
    switch (event.kind) {
      case 'mutex.requested':
        return ['requests'];
      case 'mutex.entered':
        this.#entries += 1;
        this.#written.delete(event.node);
        return ['entries'];
      case 'mutex.written':
        this.#written.set(event.node, event);
        this.#told.delete(`${event.node} fenced`);
        return undefined;
      case 'mutex.exited': {
        const write = this.#written.get(event.node);
        if (write === undefined) return ['entries'];
        return ['entries', (group) => `${this.#say(write, group)}, and ${this.#say(event, { subjects: [] })}`];
      }
      case 'mutex.blocked':
        return this.#selectBlocked(event);
      case 'mutex.skipped':
        return ['main'];
      case 'mutex.reclaimed':
        return ['main', (group) => this.#say(event, group, 'text')];
      case 'mutex.regenerated':
        return ['main'];
      case 'mutex.fenced':
        return [this.#isNew(event, 'fenced') ? 'main' : 'entries'];
      default:
        return undefined;
    }
  }

  #selectClock(event: HistoryEvent): Action | undefined {
    if (!this.#isAboutClocks) return undefined;
    switch (event.kind) {
      case 'clock.fault':
        return ['main', () => this.#say(event, {})];
      case 'node.lies':
        return ['main'];
      case 'cristian.read':
      case 'berkeley.adjusted':
      case 'program.adjusted':
        return this.#selectCorrection(event);
      case 'berkeley.round-finished':
        return this.#selectRound(event);
      case 'berkeley.round-refused':
        return this.#isNew(event, 'round', event.reason)
          ? ['corrections', () => `${this.#list([event.node])} corrects no clock, because ${event.reason}`]
          : undefined;
      case 'berkeley.excluded':
      case 'berkeley.readmitted':
        return ['main'];
      case 'marzullo.sampled':
        this.#surveys.set(event.node, (this.#surveys.get(event.node) ?? new Map()).set(event.of, event.offset));
        return undefined;
      case 'marzullo.selected':
        return this.#describeSurvey(event);
      case 'transaction.committed':
        return ['main'];
      default:
        return undefined;
    }
  }

  /** Tells a round if it counts another number of clocks than the one before, or finds no majority. */
  #selectRound(event: EventOf<'berkeley.round-finished'>): Action | undefined {
    const { agreeing, heard, rule, round, counted = [] } = event;
    const { isBeforeVersion4, tuning } = this.#run.scenario;
    const isFallback = rule !== (tuning?.berkeley?.average ?? 'gamma');
    if (!this.#isNew(event, 'round', `${agreeing} ${heard}`) && !isFallback) return undefined;
    const isOldRule = isBeforeVersion4 && isFallback && round === 1 && !this.#hasHadRound && counted.length > 0;
    this.#hasHadRound = true;
    if (isFallback && counted.length > 0)
      this.#add(event, [
        'offsets',
        () => `${this.#list([event.node])} counts the offsets ${listCounted(event, this.#style)}`,
      ]);
    return isOldRule
      ? ['corrections', (group) => `${this.#say(event, group)}, because this file's version is below 4`]
      : ['corrections'];
  }

  /** Tells a node's first correction, and later ones if they are large. A slew in progress is corrected many times. */
  #selectCorrection(event: EventOf<'cristian.read' | 'berkeley.adjusted' | 'program.adjusted'>): Action | undefined {
    const { by, how } = event;
    const isFirst = this.#isNew(event, 'corrected');
    const isLarge = Math.abs(by) > maxInSyncUs;
    const hasChanged = this.#isNew(event, 'large', `${isLarge}`);
    if (!isFirst && !(isLarge && (hasChanged || how === 'step'))) return undefined;
    return [isLarge ? 'corrections' : 'readings'];
  }

  /** Tells a survey of Marzullo's algorithm whenever other servers agree than before. */
  #describeSurvey(event: EventOf<'marzullo.selected'>): Action | undefined {
    const { node, truechimers, falsetickers, by, error } = event;
    const survey = [...(this.#surveys.get(node) ?? [])].toSorted(([a], [b]) => a - b);
    this.#surveys.delete(node);
    if (!this.#isNew(event, 'falsetickers', `${falsetickers}`)) return undefined;
    const offsets = survey.map(([of, offset]) => `${this.#list([of])} ${describeSigned(offset)}`).join(', ');
    const interval = `${describeSigned(minus(by, error))} to ${describeSigned(sum(by, error))}`;
    const text = `${this.#list([node])} reads ${offsets}, and uses the interval ${interval}, on which ${this.#list(truechimers)} agree`;
    return [falsetickers.length === 0 ? 'readings' : 'main', () => text];
  }
}

/** Joins `kmc suspects sols` and `kmc suspects master`. */
function mergeObjects(steps: readonly Step[]): readonly Step[] {
  const merged: Step[] = [];
  const keyOf = ({ text, subjects }: Step): string => `${subjects.toSorted()} ${text}`;
  for (const step of steps) {
    const index = step.objects.length === 0 ? -1 : merged.findLastIndex((other) => keyOf(other) === keyOf(step));
    const earlier = merged[index];
    if (earlier === undefined || step.atUs - earlier.atUs >= sameTimeUs) merged.push(step);
    else merged[index] = { ...earlier, objects: [...new Set([...earlier.objects, ...step.objects])] };
  }
  return merged;
}
