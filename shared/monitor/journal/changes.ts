/** Records the commands, and the changes of nodes and clocks. `link-changes.ts` finds those of the network. */

import { isSilent } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import { stateOf } from '../../runtime/cluster-state.ts';
import { suspends } from '../../runtime/faults/overlap.ts';
import { type EventOf, type HistoryEvent, isMessageEvent } from '../../runtime/history.ts';
import { type Change, givenUsOf } from '../facts/episodes.ts';
import { type CommandNote, type ConsoleEvent, type ConsoleEventOf, toRecord } from '../facts/records.ts';
import { AwaitedEffects, effectsOf } from './awaited-effects.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

/** The nodes of a busy machine start this far apart. */
const sameStartUs = 10_000_000;
/** A node reports ten times a second, so a console cannot tell the times of two crashes apart within this. */
const reportUs = 150_000;
/** A console notices a longer stall, unless it did not run itself. */
const minStallUs = 1_500_000;

export class ChangeExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #awaited = new AwaitedEffects();
  /** The commands that have no result yet, by their numbers. */
  readonly #unanswered = new Map<number, CommandNote>();
  /** When a node last won an election. */
  #wonUs = Number.NEGATIVE_INFINITY;
  /** When a node last started an election. */
  #electionUs = Number.NEGATIVE_INFINITY;
  #lastId = 0;

  constructor(past: RecentPast) {
    this.#past = past;
  }

  /** Records a change that is not joined with others. */
  add(
    kind: Change['kind'],
    fromUs: number,
    events: readonly ConsoleEvent[],
    details: Pick<Change, 'ended' | 'before' | 'commands'> = {},
  ): Change {
    this.#lastId += 1;
    return this.#put({ id: this.#lastId, kind, fromUs, nodes: nodesOf(events), events, ...details });
  }

  /** Adds the records of further nodes to a change. */
  extend(change: Change, events: readonly ConsoleEvent[]): Change {
    return this.#put(withEvents(change, [...change.events, ...events]));
  }

  /** Takes a command that is not for the links. */
  recordCommand(command: CommandNote): void {
    const { nodes, state } = this.#past;
    if (this.#explainEarlier(command)) return;
    const ids = command.nodes.length > 0 ? command.nodes : nodes.map(({ id }) => id);
    this.#awaited.add(command, new Map(ids.map((id) => [id, stateOf(state, id as NodeId)])));
    if (command.number === undefined) this.list(command);
    else this.#unanswered.set(command.number, command);
  }

  /** A command that has failed is no change. */
  recordResult({ number = -1, ok }: ConsoleEventOf<'command.result'>): void {
    const command = this.#unanswered.get(number);
    this.#unanswered.delete(number);
    if (command === undefined) return;
    if (ok) this.list(command);
    else this.#awaited.cancel((one) => one === command);
  }

  /** Lists a command, whether or not an effect follows. */
  list(command: CommandNote): Change {
    const action = this.#findAction(command);
    if (action?.commands?.includes(command)) return action;
    if (action === undefined)
      return this.#put({
        ...this.add('command', givenUsOf(command), [command], { commands: [command] }),
        nodes: command.nodes,
      });
    const commands = [...(action.commands ?? []), command];
    const nodes = action.kind === 'command' ? [...new Set(commands.flatMap((one) => one.nodes))] : action.nodes;
    return this.#put({ ...action, commands, nodes });
  }

  /** Records an event as the effect of its command, if it has one. */
  record(kind: Change['kind'], event: HistoryEvent, details: Pick<Change, 'before'> = {}): Change {
    const command = this.#awaited.take(kind, event);
    const events = [toRecord(event)];
    if (command === undefined) {
      const same = this.#findSimultaneous(kind, event);
      return same === undefined ? this.add(kind, event.trueUs, events, details) : this.extend(same, events);
    }
    const action = this.list(command);
    if (action.kind === 'command') return this.#put(withEvents({ ...action, kind, ...details }, events));
    if (action.kind === kind && !action.nodes.includes(event.node)) return this.extend(action, events);
    return this.add(kind, event.trueUs, events, { ...details, commands: [command] });
  }

  observe(event: HistoryEvent): void {
    const { kind, node, trueUs } = event;
    if (isMessageEvent(kind)) return;
    if (kind === 'election.started') this.#electionUs = trueUs;
    if (kind === 'election.elected' && event.leader === node) this.#wonUs = trueUs;
    else if (kind === 'election.elected') this.#findRejoin(event);
    if (kind === 'clock.fault' || kind === 'node.lies') this.record('clock-fault', event);
    if (kind === 'node.unswitched') this.#awaited.cancel(({ verb }) => verb === 'switch');
    const before = this.#past.lock.state.processes.get(node);
    const after = this.#past.state.processes.get(node);
    if (kind === 'heartbeat.stalled' && before?.state === 'running') this.#findStall(event);
    if (after === undefined) return;
    const { state, incarnation } = after;
    if (state === before?.state && incarnation === before.incarnation && kind !== 'node.started') return;
    if (state === 'down') this.record(after.stop?.how === 'left' ? 'stopped' : 'crashed', event);
    else if (isSilent(state)) this.record(state, event);
    // The first event that a late console has of a node, or a start that was inferred from it, changes nothing.
    else if (before === undefined) {
      if (kind === 'node.started' && event.seq !== 0) this.record('started', event);
    } else if (before.incarnation !== incarnation) this.record('restarted', event);
    else {
      if (before.state === 'down') this.#withdrawCrash(node);
      this.record('resumed', this.#dateReturn(event));
    }
  }

  #put(change: Change): Change {
    this.#past.journal.putChange(change);
    return change;
  }

  #findAction(command: CommandNote): Change | undefined {
    const { verb, group } = command;
    const isSame = (other: CommandNote): boolean =>
      other === command || (group !== undefined && other.group === group && other.verb === verb);
    return this.#past.journal.changes.findLast(({ commands }) => commands?.some(isSame));
  }

  #lastChangeOf(node: number): Change | undefined {
    return this.#past.journal.changes.findLast(({ kind, nodes }) => stateKinds.includes(kind) && nodes.includes(node));
  }

  /**
   * A pause with a duration has ended at its planned time, if this is the node's first report since. Of
   * pauses that overlap, the last to end counts.
   */
  #dateReturn(event: HistoryEvent): HistoryEvent {
    const { changes } = this.#past.journal;
    const silence = this.#lastChangeOf(event.node);
    const first = silence?.commands?.[0];
    if (silence === undefined || first === undefined) return event;
    const further = changes
      .slice(changes.lastIndexOf(silence))
      .flatMap(({ commands = [] }) => commands)
      .filter((command) => suspends(command) && command.nodes.includes(event.node));
    const endsUs = [first, ...further].map((one) => givenUsOf(one) + (one.lasts ?? Number.POSITIVE_INFINITY));
    const endUs = Math.max(...endsUs) as TrueTime;
    return endUs <= event.trueUs && event.trueUs - endUs <= reportUs ? { ...event, trueUs: endUs } : event;
  }

  /** The console learns of some commands only when they are done, and may have seen their effect by then. */
  #explainEarlier(command: CommandNote): boolean {
    const [node] = command.nodes;
    const last = command.isDone && node !== undefined ? this.#lastChangeOf(node) : undefined;
    const kind = last?.kind === 'unreachable' && command.verb === 'pause' ? 'paused' : last?.kind;
    if (last === undefined || kind === undefined || !effectsOf(command).includes(kind)) return false;
    if (last.commands?.some(({ nodes }) => nodes.includes(Number(node)))) return false;
    this.#put({ ...last, kind, commands: [...(last.commands ?? []), command] });
    return true;
  }

  /** Without a command, nodes share a change only if the record cannot tell their times apart. */
  #findSimultaneous(kind: Change['kind'], event: HistoryEvent): Change | undefined {
    const { changes } = this.#past.journal;
    const last = kind === 'started' ? changes.findLast((one) => one.kind === kind) : changes.at(-1);
    if (last?.kind !== kind || last.commands !== undefined || last.nodes.includes(event.node)) return undefined;
    if (kind === 'started') return event.trueUs - Number(last.events.at(-1)?.trueUs) < sameStartUs ? last : undefined;
    // A console's note has no clock reading, and its time is that of the node's last report.
    const withinUs = event.clockUs === null ? reportUs : 0;
    return kind !== 'switched' && Math.abs(event.trueUs - last.fromUs) <= withinUs ? last : undefined;
  }

  /** Nodes whose stalls overlap share a change. It begins when the last of them stopped running. */
  #findStall(event: EventOf<'heartbeat.stalled'>): void {
    const { node, gap, trueUs } = event;
    const fromUs = Number(this.#past.bars.bars(node, 'stalled').at(-1)?.fromUs);
    const isKnown = this.#lastChangeOf(node)?.events.some((one) => one.node === node && one.trueUs >= trueUs - gap);
    if (trueUs - fromUs < minStallUs || isKnown) return;
    const last = this.#past.journal.changes.findLast(({ kind }) => kind === 'stalled');
    const isShared = last?.events.every((one) => one.node !== node && one.trueUs > fromUs) === true;
    if (last === undefined || !isShared) this.add('stalled', fromUs, [toRecord(event)]);
    else this.#put({ ...withEvents(last, [...last.events, toRecord(event)]), fromUs: Math.max(fromUs, last.fromUs) });
  }

  /** A student's program can hold an election without reporting it. */
  #findRejoin({ node, leader, trueUs: atUs }: EventOf<'election.elected'>): void {
    const { journal, setup } = this.#past;
    const change = journal.changes.findLast(({ kind, nodes }) => kind === 'restarted' && nodes.includes(node));
    const startUs = change?.events.find((event) => event.node === node)?.trueUs;
    if (change === undefined || Number(startUs) <= Math.max(this.#electionUs, this.#wonUs)) return;
    const { rejoins = [] } = change;
    if (setup?.election !== 'program' && rejoins.every((one) => one.node !== node))
      journal.putChange({ ...change, rejoins: [...rejoins, { node, leader, atUs }] });
  }

  /** On a busy machine, the console can lose the connection to a process that goes on running. */
  #withdrawCrash(node: number): void {
    const { journal, bars } = this.#past;
    const crash = journal.changes.findLast(({ kind, nodes }) => kind === 'crashed' && nodes.includes(node));
    const own = crash?.events.find((event) => event.node === node);
    if (crash === undefined || own === undefined) return;
    const others = crash.events.filter((event) => event !== own);
    const stall: Change =
      others.length === 0 ? { ...crash, kind: 'unreachable' } : this.add('unreachable', own.trueUs, [own]);
    journal.putChange(others.length === 0 ? stall : withEvents(crash, others));
    const run = bars.bars(node, 'up').findLast(({ toUs }) => Number.isFinite(toUs));
    if (run !== undefined) run.stateAfter = 'unreachable';
    for (const episode of journal.episodes) {
      if (episode.kind !== 'election' || episode.toUs < own.trueUs) continue;
      const absences = episode.absences.map((one) =>
        one.node === node && one.toUs === null ? ({ ...one, state: 'unreachable' } as const) : one,
      );
      const isCause = episode.cause?.id === crash.id && others.length === 0;
      journal.putEpisode({ ...episode, absences, cause: isCause ? stall : episode.cause });
    }
  }
}

const stateKinds: readonly Change['kind'][] = ['crashed', 'stopped', 'restarted', 'resumed', 'paused', 'unreachable'];

const nodesOf = (events: readonly ConsoleEvent[]): readonly number[] => [...new Set(events.map(({ node }) => node))];

/**
 * A node's last report can be before the command that ended it. A silence begins and ends with its command, because
 * the console sees both only with a report.
 */
function withEvents(change: Change, events: readonly ConsoleEvent[]): Change {
  const [command] = change.commands ?? [];
  const firstUs = Math.min(...events.map(({ trueUs }) => trueUs));
  const givenUs = command === undefined || command.isDone ? firstUs : givenUsOf(command);
  const isSilence = ['paused', 'unreachable', 'resumed'].includes(change.kind);
  return { ...change, fromUs: isSilence ? givenUs : Math.max(firstUs, givenUs), nodes: nodesOf(events), events };
}
