/**
 * Tells what happened in a run, in a few lines and in order. The memory that this needs does not grow with the length
 * of the run.
 */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeDuration, describeSigned, formatElapsed } from '../../../shared/core/text/duration.ts';
import { formatAll, formatTimes, pluralise } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import { type Duration, minus, sum } from '../../../shared/core/time.ts';
import { waitsFor } from '../../../shared/monitor/frames/waits.ts';
import { purposeOf } from '../../../shared/monitor/lock/facts.ts';
import { maxInSyncUs } from '../../../shared/runtime/clock-agreement.ts';
import { type EventOf, type HistoryEvent, isMessageEvent } from '../../../shared/runtime/history.ts';
import { objectsOf, sentenceOf } from '../../../shared/runtime/sentences/events.ts';
import type { Group, Style } from '../../../shared/runtime/sentences/grammar.ts';
import { Reclaims } from '../../../shared/runtime/sentences/reclaims.ts';
import { listCounted } from '../../../shared/runtime/sentences/round.ts';
import { nameOf } from '../../../shared/simulation/report/transcript.ts';
import { namesOf, type RunStart, type Scenario } from '../../../shared/simulation/scenario/scenario.ts';
import { wrapLine } from '../terminal/text.ts';
import { AppliedFaults } from './applied-faults.ts';
import { RunWaits } from './run-waits.ts';
import { joinSteps, type Line, type Step } from './story-lines.ts';

/** In order of importance. Each topic after `main` is told only if all its steps fit. */
const topics = [
  'main',
  'entries',
  'corrections',
  'offsets',
  'readings',
  'suspicions',
  'candidates',
  'first candidates',
  'followers',
  'requests',
] as const;
type Topic = (typeof topics)[number];

/** Several nodes take these steps in answer to the same event, and their order tells nothing. */
const reactionKinds: ReadonlySet<HistoryEvent['kind']> = new Set([
  'heartbeat.suspected',
  'election.started',
  'mutex.blocked',
  'mutex.skipped',
  'cristian.read',
  'berkeley.adjusted',
  'program.adjusted',
]);
const isReaction = (event: HistoryEvent): boolean =>
  event.kind === 'election.elected' ? event.leader !== event.node : reactionKinds.has(event.kind);

/** How far apart the reactions of a line may be. The wide limit applies only if the lines would not fit otherwise. */
const spreadsMs = { narrow: 9, wide: 300 };

type Say = Step['say'];
/** Without `say`, a step is the brief sentence of its event. */
type Action = readonly [topic: Topic, say?: Say];
type ToldStep = Step & { readonly topic: Topic };

/** More steps of a topic than any terminal shows, even if they share lines. Later ones are only counted. */
const maxSteps = 5_000;

/** In other scenarios, the clocks are only the background. */
export const isAboutClocks = ({ election, mutex, timeline }: Scenario): boolean =>
  (election === undefined && mutex === undefined) ||
  timeline.some(({ verb }) => ['clock', 'lie', 'scramble', 'commit'].includes(verb));

export class Story {
  readonly #run: RunStart;
  readonly #names: ReadonlyMap<NodeId, string>;
  readonly #isAboutClocks: boolean;
  readonly #steps: ToldStep[] = [];
  readonly #counts = new Map<Topic, number>();
  readonly #down = new Set<NodeId>();
  /** The last value that was told about a node, so that a repetition is left out. */
  readonly #told = new Map<string, string>();
  /** The readings of each node's current survey of the time servers. */
  readonly #surveys = new Map<NodeId, Map<NodeId, Duration>>();
  readonly #written = new Map<NodeId, EventOf<'mutex.written'>>();
  readonly #reclaims = new Reclaims();
  readonly #faults: AppliedFaults;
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
    this.#faults = new AppliedFaults(run);
    this.#waits = new RunWaits(run, this.#faults, this.#style.nameOf);
  }

  observe(event: HistoryEvent): void {
    this.#faults.observe(event);
    this.#waits.observe(event);
    if (!isMessageEvent(event.kind)) this.#select(this.#reclaims.explain(event));
    if (event.kind === 'node.stopped') this.#addLoss(event, event.node);
    else if (event.kind === 'message.sent' && this.#down.has(event.to) && purposeOf(event.message.kind) !== undefined)
      this.#addLoss(event, event.to);
  }

  /** Who still waits at the end of `span`, and why. Empty if there is nothing to explain. */
  explainLastWaits(span: Duration): string {
    const text = this.#waits.explainEnd(this.#run.from + span);
    return text === '' ? '' : `At the end: ${text}`;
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
    const waiting = waitsFor(waits, [name]).filter(({ purpose }) => purpose === 'release');
    const isTokenLost = obstacle?.until === 'token' && obstacle.nodes.includes(name);
    const text = isTokenLost
      ? `the token is lost with ${name}`
      : waiting.length > 0 &&
        `${formatAll(waiting.map((wait) => wait.node))} must wait for ${waiting[0]?.message} from ${name}`;
    if (text && this.#isNew({ ...event, node }, 'loss', text)) this.#add(event, ['main', () => text]);
  }

  /** A node's own event names the peers that it suspects, but not the message. On a ring it names the wrong peer. */
  #addBlocked(event: EventOf<'mutex.blocked'>): void {
    const { node, on, trueUs } = event;
    const { nameOf } = this.#style;
    if (on.length === 0) return;
    const own = this.#waits.at(trueUs).waits.filter((wait) => wait.node === nameOf(node));
    for (const waits of Map.groupBy(waitsFor(own, on.map(nameOf)), ({ from }) => `${from}`).values()) {
      const messages = formatAll(waits.map(({ message }) => message));
      const isSender = (id: NodeId): boolean => waits.some(({ from }) => from.includes(nameOf(id)));
      const say: Say = ({ subjects, objects }) =>
        `${this.#list(subjects)} must wait for ${messages} from ${this.#list(objects)}`;
      this.#add({ ...event, on: on.filter(isSender) }, ['main', say]);
    }
  }

  /** The run up to `span`, in at most `rows` lines. */
  lines(span: Duration, rows: number, columns: number): readonly string[] {
    const steps = this.#listSteps(span);
    const timeWidth = formatElapsed(steps.at(-1)?.atUs ?? 0).length + 2;
    const format = (time: string, text: string): readonly string[] =>
      wrapLine(`${time.padStart(timeWidth)}  ${printable(text)}`, columns, ' '.repeat(timeWidth + 4));
    const formatLine = ({ atUs, text }: Line): readonly string[] => format(formatElapsed(atUs), text);
    const join = (told: readonly Topic[], spreadMs: number): readonly Line[] =>
      joinSteps(
        steps.filter(({ topic }) => told.includes(topic)),
        spreadMs,
      );
    const untold = (topic: Topic): number => Math.max(0, (this.#counts.get(topic) ?? 0) - maxSteps);
    const total =
      this.#entries === 0 ? [] : format('', `nodes enter the critical section ${formatTimes(this.#entries)}`);
    const tell = (told: readonly Topic[], spreadMs = spreadsMs.wide): readonly string[] => [
      ...join(told, spreadMs)
        .slice(0, rows + 1)
        .flatMap(formatLine),
      ...(told.includes('entries') ? [] : total),
    ];

    let told: readonly Topic[] = [];
    for (const topic of topics) {
      // The first election alone would look like the only one.
      if (topic === 'first candidates' && !told.includes('candidates')) continue;
      if (untold(topic) === 0 && tell([...told, topic]).length <= rows) told = [...told, topic];
      else if (topic === 'main') break;
    }
    const detailed = tell(told, spreadsMs.narrow);
    if (told.length > 0) return detailed.length <= rows ? detailed : tell(told);

    const main = join(['main'], spreadsMs.wide);
    const first = main.slice(0, rows).map(formatLine);
    const fitting = first.filter((_, i) => first.slice(0, i + 1).flat().length < rows - total.length);
    const rest = pluralise(main.length - fitting.length + untold('main'), 'more step');
    return [...fitting.flat(), ...format('...', `and ${rest}`), ...total];
  }

  /** The steps of the history and the faults, in order. A node takes its steps of an instant before it is paused. */
  #listSteps(span: Duration): readonly ToldStep[] {
    const faults = this.#faults.listUpTo(span).map(({ atUs, text, suspends }) => {
      const step = { topic: 'main', atUs, text, say: () => text, objects: [], isReaction: false } as const;
      return { ...step, node: undefined, suspends };
    });
    return [...faults.filter(({ suspends }) => !suspends), ...this.#steps, ...faults.filter(({ suspends }) => suspends)]
      .filter(({ atUs }) => atUs <= span)
      .sort((a, b) => a.atUs - b.atUs);
  }

  #say(event: HistoryEvent, group: Group, length: 'brief' | 'text' = 'brief'): string {
    return sentenceOf(event, this.#style, group)?.[length] ?? event.kind;
  }

  #list(ids: readonly NodeId[]): string {
    const names = ids.toSorted((a, b) => a - b).map((id) => nameOf(this.#names, id));
    return formatAll(names.length > 6 ? [...names.slice(0, 4), `${names.length - 4} others`] : names);
  }

  #add(event: HistoryEvent, [topic, say = (group) => this.#say(event, group)]: Action): void {
    const count = (this.#counts.get(topic) ?? 0) + 1;
    this.#counts.set(topic, count);
    if (count > maxSteps) return;
    const { node, trueUs, kind } = event;
    const atUs = Math.max(0, trueUs - this.#run.from);
    const text = say({ subjects: [], objects: [] });
    const step = { topic, atUs, node, text, say, objects: objectsOf(event), isReaction: isReaction(event) };
    // Nodes that start with a known leader accept it in order of their ids.
    const isLeader = kind === 'election.elected' && event.leader === node;
    const isItsFollower = (other: ToldStep): boolean => isLeader && other.topic === 'followers' && other.atUs === atUs;
    this.#steps.splice(this.#steps.findLastIndex((other) => !isItsFollower(other) || other.node === node) + 1, 0, step);
  }

  #isNew({ node }: HistoryEvent, subject: string, value = ''): boolean {
    const key = `${node} ${subject}`;
    const isNew = this.#told.get(key) !== value;
    this.#told.set(key, value);
    return isNew;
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
        return [this.#told.has(`${event.node} leader`) ? 'candidates' : 'first candidates'];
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
        this.#addBlocked(event);
        return undefined;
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
    const { average = 'gamma', firstRound } = this.#run.scenario.tuning?.berkeley ?? {};
    const isFallback = rule !== average;
    if (!this.#isNew(event, 'round', `${agreeing} ${heard}`) && !isFallback) return undefined;
    const isByFirstRound = rule === firstRound && isFallback && round === 1 && !this.#hasHadRound && counted.length > 0;
    this.#hasHadRound = true;
    if (isFallback && counted.length > 0)
      this.#add(event, [
        'offsets',
        () => `${this.#list([event.node])} counts the offsets ${listCounted(event, this.#style)}`,
      ]);
    return isByFirstRound
      ? ['corrections', (group) => `${this.#say(event, group)}, because the scenario's firstRound is ${rule}`]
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
