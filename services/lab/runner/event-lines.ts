/** Chooses the single events that a summary tells besides the journal. Its memory does not grow with the run. */

import type { NodeState } from '../../../shared/core/node-state.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { sentenceOf } from '../../../shared/runtime/sentences/events.ts';
import type { Style } from '../../../shared/runtime/sentences/grammar.ts';
import { Reclaims } from '../../../shared/runtime/sentences/reclaims.ts';
import { configOf, type RunStart } from '../../../shared/scenarios/scenario.ts';
import { createClockExplainer, isAboutClocks } from './clock-lines.ts';

export interface Line {
  readonly trueUs: number;
  readonly text: string;
  /** The node that took this step. */
  readonly node?: number;
}

type Topic = 'leaders' | 'entries' | 'lock' | 'clocks' | 'stalls';

/** A topic keeps its newest lines: this many, and two more for each command. */
const maxLines = 100;

export class EventLines {
  readonly entries = { all: 0, told: 0 };
  dropped = 0;
  readonly #run: RunStart;
  readonly #style: Style;
  readonly #stateOf: (node: NodeId) => NodeState;
  readonly #tellClocks: ReturnType<typeof createClockExplainer> | undefined;
  /** In the order of the history. */
  readonly #lines = new Set<Line>();
  readonly #topics = new Map<Topic, Line[]>();
  readonly #hasWorkload: boolean;
  readonly #reclaims = new Reclaims();
  /** The times of each node's `enter` commands that no entry has followed yet. */
  readonly #requests: Map<NodeId, readonly number[]>;
  /** The nodes whose entry was told, with their write to the ledger. */
  readonly #inside = new Map<NodeId, EventOf<'mutex.written'> | undefined>();

  constructor(run: RunStart, style: Style, stateOf: (node: NodeId) => NodeState) {
    const { scenario, from } = run;
    const enters = scenario.timeline.filter((entry) => entry.verb === 'enter');
    this.#run = run;
    this.#style = style;
    this.#hasWorkload = configOf(scenario, 'member').mutex?.workload.think !== 'off';
    this.#stateOf = stateOf;
    this.#tellClocks = isAboutClocks(scenario) ? createClockExplainer(scenario, style) : undefined;
    this.#requests = new Map(
      scenario.nodes.map(({ id, name }) => [id, enters.filter(({ node }) => node === name).map(({ at }) => from + at)]),
    );
  }

  get lines(): readonly Line[] {
    return [...this.#lines];
  }

  observe(event: HistoryEvent): void {
    const { node, trueUs } = event;
    const explained = this.#reclaims.explain(event);
    switch (event.kind) {
      case 'election.elected':
        if (this.#run.scenario.election === undefined) break;
        if (event.leader === node) this.#add('leaders', event);
        else if (this.#stateOf(event.leader) === 'down')
          this.#add('leaders', event, `${this.#say(event)}, which was down`);
        break;
      case 'election.stepped-down':
        if (this.#run.scenario.election !== undefined) this.#add('leaders', event);
        break;
      case 'mutex.entered': {
        const requests = this.#requests.get(node) ?? [];
        const later = requests.filter((atUs) => atUs > trueUs);
        this.#requests.set(node, later);
        this.#inside.delete(node);
        this.entries.all += 1;
        // A workload's entries are only counted.
        if (later.length === requests.length && this.#hasWorkload) break;
        this.entries.told += 1;
        this.#inside.set(node, undefined);
        this.#add('entries', event);
        break;
      }
      case 'mutex.written':
        if (this.#inside.has(node)) this.#inside.set(node, event);
        break;
      case 'mutex.exited': {
        const write = this.#inside.get(node);
        if (!this.#inside.delete(node)) break;
        this.#add('entries', event, write ? `${this.#say(write)}, and left` : sentenceOf(event, this.#style)?.text);
        break;
      }
      case 'mutex.reclaimed':
        this.#add('lock', event, sentenceOf(explained, this.#style)?.text);
        break;
      case 'mutex.skipped':
      case 'mutex.regenerated':
      case 'mutex.fenced':
        this.#add('lock', event);
        break;
      // A history without a timeline may show a pause in no other way.
      case 'heartbeat.stalled':
        if (this.#run.hasUnknownFaults) this.#add('stalls', event);
        break;
      default: {
        const text = this.#tellClocks?.(event);
        if (text !== undefined) this.#add('clocks', event, text);
      }
    }
  }

  #say(event: HistoryEvent): string {
    return sentenceOf(event, this.#style)?.brief ?? event.kind;
  }

  #add(topic: Topic, event: HistoryEvent, text = this.#say(event)): void {
    const line = { trueUs: event.trueUs, node: event.node, text };
    const lines = this.#topics.get(topic) ?? [];
    this.#topics.set(topic, lines);
    this.#lines.add(line);
    if (lines.push(line) <= maxLines + 2 * this.#run.scenario.timeline.length) return;
    this.#lines.delete(lines.shift() as Line);
    this.dropped += 1;
  }
}
