/**
 * Records the changes of the network. A command says what every sender is to do, so it is one change at its own time.
 *
 * Some histories lack the commands. Each node records a link fault for its own links, so one command is then many events.
 * To heal one of several faults, the nodes end them all and begin the others again. So this file waits until the events
 * of a command are complete, and then compares the active faults with those before.
 */

import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { type Change, type Cut, givenUsOf } from '../facts/episodes.ts';
import { type CommandNote, type ConsoleEvent, toRecord } from '../facts/records.ts';
import type { ChangeExtractor } from './changes.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

/** Most nodes record a command within this time. */
const commandUs = 200_000;
/** A node of a busy machine may need this long. */
const slowCommandUs = 2_000_000;
/** A node that comes back has recorded the commands that it missed within this time. */
const catchUpUs = 5_000_000;

type Shaped = EventOf<'link.shaped'>;

/** One node's record of an active fault, and the change with which the fault began. */
interface Fault {
  readonly event: Shaped;
  readonly change: Pick<Change, 'id' | 'fromUs'>;
}

const keyOf = ({ verb, how }: Shaped): string => `${verb} ${how}`;
const endOf = ({ event }: Fault): number => event.trueUs + (event.lasts ?? Number.POSITIVE_INFINITY);
const isCut = ({ event }: Fault): boolean => event.verb === 'partition';

/** A node records a fault once, so its next record of that kind is of another command, unless a heal has caused it. */
function countUntilRepeat(events: readonly Shaped[]): number {
  if (events.some(({ verb }) => verb === 'heal')) return events.length;
  const repeatsUs = [...Map.groupBy(events, (event) => `${event.node} ${keyOf(event)}`).values()].flatMap(
    (own) => own.find(({ trueUs }) => trueUs > Number(own[0]?.trueUs))?.trueUs ?? [],
  );
  const count = events.findIndex(({ trueUs }) => repeatsUs.includes(trueUs));
  return count > 0 ? count : events.length;
}

/** Gets each change of the cuts, with the links that are cut from then on. A change comes again if it grows. */
type OnCut = (change: Change, cuts: readonly Cut[]) => void;

export class LinkChangeExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #changes: ChangeExtractor;
  readonly #onCut: OnCut;
  #active: readonly Fault[] = [];
  #pending: Shaped[] = [];
  /** The nodes that have not recorded the last heal. */
  #unhealed = new Set<number>();

  /** From the first command on, the nodes' own records only repeat the commands. */
  #hasCommands = false;

  constructor(past: RecentPast, changes: ChangeExtractor, onCut: OnCut) {
    this.#past = past;
    this.#changes = changes;
    this.#onCut = onCut;
  }

  observe(event: HistoryEvent): void {
    if (event.kind === 'link.shaped' && !this.#hasCommands) this.#pending.push(event);
  }

  recordCommand(command: CommandNote): void {
    const atUs = givenUsOf(command);
    if (this.#pending.length > 0) this.#takeCommands(this.#pending.splice(0));
    this.#hasCommands = true;
    this.advanceTo(atUs);
    const { links = [], node, incarnation, seq, clockUs, lamport } = command;
    const header = { kind: 'link.shaped', node, incarnation, seq, clockUs, lamport, trueUs: atUs };
    const records = links.map((link) => ({ ...header, ...link }) as Shaped);
    const change = command.verb === 'heal' ? this.#heal(command, records) : this.#begin(records, undefined, [command]);
    if (change === undefined) this.#changes.list(command);
  }

  /** Without `records`, the command ends all faults. */
  #heal(command: CommandNote, records: readonly Shaped[]): Change | undefined {
    const isNamed = ({ event }: Fault): boolean =>
      records.some((one) => one.node === event.node && keyOf(one) === keyOf(event) && `${one.to}` === `${event.to}`);
    const named = [...Map.groupBy(this.#active, ({ change }) => change.id).values()].findLast((own) =>
      own.every(isNamed),
    );
    const isKept = (fault: Fault): boolean => records.length > 0 && !named?.includes(fault);
    return this.#keep(givenUsOf(command), [command], isKept, [command]);
  }

  advanceTo(atUs: number): void {
    const [first] = this.#pending;
    const expiryUs = Math.min(...this.#active.map(endOf));
    if (expiryUs <= Math.min(atUs, first?.trueUs ?? atUs)) {
      // The nodes' records of one fault expire at slightly different times.
      const expired = this.#active.filter((fault) => endOf(fault) === expiryUs).map(({ change }) => change.id);
      this.#keep(expiryUs, [], ({ change }) => !expired.includes(change.id));
      this.advanceTo(atUs);
    } else if (first !== undefined && first.trueUs + commandUs <= atUs) {
      this.#takeCommands(this.#pending.splice(0, countUntilRepeat(this.#pending)));
      this.advanceTo(atUs);
    }
  }

  #takeCommands(events: readonly Shaped[]): void {
    const heals = events.filter(({ verb }) => verb === 'heal');
    const isHealed = (event: Shaped): boolean =>
      heals.some((heal) => heal.node === event.node && events.indexOf(heal) > events.indexOf(event));
    const begun = events.filter((event) => event.verb !== 'heal' && !isHealed(event));
    const groups = [...Map.groupBy(begun, keyOf).values()].map((same) => ({ same, old: this.#findOld(same, heals) }));
    // A heal is for the whole cluster, so the first node that records it ends the faults of all.
    const heal = heals.find(({ node }) => !this.#unhealed.has(node));
    if (heal !== undefined) {
      this.#unhealed = new Set(this.#past.nodes.map(({ id }) => id));
      this.#keep(heal.trueUs, heals, ({ change }) => groups.some(({ old }) => old?.id === change.id));
    }
    for (const { node } of heals) this.#unhealed.delete(node);
    for (const { same, old } of groups) this.#begin(same, old);
  }

  /** Finds the change that these records only repeat: after the heal of another fault, or on nodes that missed it. */
  #findOld(same: readonly Shaped[], heals: readonly Shaped[]): Change | undefined {
    const faults = this.#active.filter(({ event }) => keyOf(event) === keyOf(same[0] as Shaped));
    const repeats = (event: Shaped, { change }: Fault): boolean => {
      const own = faults.find((fault) => fault.change.id === change.id && fault.event.node === event.node);
      if (own !== undefined && `${own.event.to}` !== `${event.to}`) return false;
      const runsSinceUs = this.#past.bars.bars(event.node, 'up').at(-1)?.fromUs ?? 0;
      if (change.fromUs < runsSinceUs && event.trueUs - runsSinceUs < catchUpUs) return true;
      if (own === undefined) return event.trueUs - change.fromUs < slowCommandUs;
      return heals.some(({ node }) => node === event.node);
    };
    const old = faults.findLast((fault) => same.every((event) => repeats(event, fault)));
    return this.#past.journal.changes.find(({ id }) => id === old?.change.id);
  }

  #begin(same: readonly Shaped[], old: Change | undefined, commands?: Change['commands']): Change | undefined {
    const news = same.filter(({ node }) => !old?.nodes.includes(node));
    const [first] = news;
    if (first === undefined) return undefined;
    const kind = first.verb === 'partition' ? 'partitioned' : 'link-fault';
    const records = news.map(toRecord);
    const change = old
      ? this.#changes.extend(old, records)
      : this.#changes.add(kind, first.trueUs, records, commands && { commands });
    if (first.verb !== 'break') this.#active = [...this.#active, ...news.map((event) => ({ event, change }))];
    if (kind === 'partitioned') this.#reportCuts(change);
    return change;
  }

  /** Ends all other faults. */
  #keep(
    atUs: number,
    heals: readonly ConsoleEvent[],
    isKept: (fault: Fault) => boolean,
    commands?: Change['commands'],
  ): Change | undefined {
    const ended = this.#active.filter((fault) => !isKept(fault));
    if (ended.length === 0) return undefined;
    this.#active = this.#active.filter(isKept);
    const records = ended.map(({ event }) => toRecord(event));
    const change = this.#changes.add('healed', atUs, heals.map(toRecord), {
      ended: records,
      ...(commands && { commands }),
    });
    if (ended.some(isCut)) this.#reportCuts(change);
    return change;
  }

  #reportCuts(change: Change): void {
    const cuts = this.#active.filter(isCut).map(({ event: { node, to } }) => ({ from: node, to }));
    this.#onCut(change, cuts);
  }
}
