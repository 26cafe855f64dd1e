/** Replays a recorded history, from a real or a simulated cluster, into a monitor. */

import { Copies } from '../../../../../shared/checkers/copies.ts';
import { countedNameOf, fullNameOf } from '../../../../../shared/core/message-names.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../../../../shared/core/time.ts';
import type { HistoryFile } from '../../../../../shared/histories/file/history.ts';
import { addSwitch, type Switch, switchesIn } from '../../../../../shared/histories/file/run-record.ts';
import { checkReplay, qualifyVerdicts, type Replay, replayOf } from '../../../../../shared/histories/replay/replay.ts';
import type { ServerFrame, SetupView } from '../../../../../shared/monitor/frames/live-frames.ts';
import { firstSetupOf } from '../../../../../shared/monitor/journal/run-journal.ts';
import { listCommandNotes } from '../../../../../shared/monitor/journal/timeline-notes.ts';
import { describeMissing } from '../../../../../shared/monitor/sentences/gaps.ts';
import { initialClusterState, nextClusterState, stateOf } from '../../../../../shared/runtime/cluster-state.ts';
import {
  type HistoryEvent,
  isCommandNote,
  type MessageCount,
  messageOutcomes,
  zeroCount,
} from '../../../../../shared/runtime/history.ts';
import { catalogue } from '../../../../../shared/runtime/node/catalogue.ts';
import type { CheckResult, Run } from '../../../../../shared/scenarios/scenario.ts';
import type { RunSource } from '../experiment/run-source.ts';
import { MonitorFeed, needsSnapshot, nextTickTime } from './monitor-feed.ts';

export class Recording implements RunSource {
  readonly run: Run;
  readonly endUs: number;
  readonly #file: HistoryFile;
  readonly #replay: Replay;
  readonly #switches: readonly Switch[];
  readonly #events: readonly HistoryEvent[];
  /** The algorithms that a member runs when it starts. */
  readonly #setup: SetupView;
  readonly #feed: MonitorFeed;
  readonly #counts = new Map<string, { -readonly [K in keyof MessageCount]: number }>();
  readonly #copies = new Copies();
  #state = initialClusterState;
  #deliveredCount = 0;
  #now = 0 as TrueTime;

  constructor(file: HistoryFile) {
    const replay = replayOf(file);
    const { scenario, history, from, checkedUntil } = replay.run;
    // Time in the web UI starts at zero, but a real cluster's time starts at the uptime of its host.
    const originUs = Math.min(from, history[0]?.trueUs ?? from) as TrueTime;
    const shiftTime = (trueUs: TrueTime): TrueTime => elapsed(originUs, trueUs) as number as TrueTime;
    const shift = (event: HistoryEvent): HistoryEvent => ({ ...event, trueUs: shiftTime(event.trueUs) });
    this.run = {
      ...replay.run,
      history: history.map(shift),
      from: shiftTime(from),
      checkedUntil: checkedUntil && shiftTime(checkedUntil),
    };
    this.#replay = { ...replay, run: this.run };
    this.#file = file;
    // A switch before the first event gets time 0, because a stored time cannot be negative.
    const recorded = (file.run?.switches ?? []).map((change) => ({
      ...change,
      trueUs: Math.max(0, shiftTime(change.trueUs)) as TrueTime,
    }));
    this.#switches = switchesIn(this.run.history).reduce(addSwitch, recorded);
    const setup = firstSetupOf(scenario);
    this.#setup = { ...setup, discipline: file.discipline ?? setup.discipline };
    const commands = file.events.filter(({ kind }) => isCommandNote(kind));
    const notes = [...commands.map(shift), ...listCommandNotes(this.run)];
    this.#events = [...notes, ...this.run.history].sort((a, b) => a.trueUs - b.trueUs);
    this.endUs = Math.max(later(this.run.from, scenario.span), this.#events.at(-1)?.trueUs ?? 0);
    this.#feed = new MonitorFeed({ ...this.run, scenario: { ...scenario, span: this.endUs as Duration } }, (verdicts) =>
      qualifyVerdicts(verdicts, replay),
    );
  }

  get header(): RunSource['header'] {
    const { run, lacksFields } = this.#file;
    if (run === undefined) return { lacksFields };
    const { release, runtime, config } = run;
    return {
      run: {
        release,
        runtime,
        config,
        switches: this.#switches,
        caveats: this.#replay.caveats,
        checkedUntilUs: this.run.checkedUntil,
      },
    };
  }

  check(): CheckResult {
    return checkReplay(this.#replay);
  }

  get uptoUs(): number {
    return this.#now;
  }

  get isOver(): boolean {
    return this.#now >= this.endUs;
  }

  /** A recording accepts no commands. */
  hello(epoch: number, eastMinutes: number): ServerFrame {
    const ofRecording = { hasIdleClocks: hasIdleClocks(this.run), missing: describeMissing(this.#file) };
    return this.#feed.hello(epoch, eastMinutes, null, ofRecording);
  }

  between(fromUs: number, toUs: number): ReturnType<RunSource['between']> {
    // The monitor gives every event a new number. But `seq` 0 marks a start event that was inferred, not recorded. Such
    // an event gets 0 again, so that a saved copy does not present it as recorded.
    const inferred = new Set(
      this.run.history.flatMap(({ kind, seq, node, trueUs }) =>
        kind === 'node.started' && seq === 0 ? [`${node} ${trueUs}`] : [],
      ),
    );
    const events = this.#feed.between(fromUs, toUs);
    return events.map((event) =>
      event.kind === 'node.started' && inferred.has(`${event.node} ${event.trueUs}`) ? { ...event, seq: 0 } : event,
    );
  }

  tick(): readonly ServerFrame[] {
    this.#now = Math.min(nextTickTime(this.#now), this.endUs) as TrueTime;
    const history = this.#events;
    for (
      ;
      (history[this.#deliveredCount]?.trueUs ?? Number.POSITIVE_INFINITY) <= this.#now;
      this.#deliveredCount += 1
    ) {
      const event = history[this.#deliveredCount] as HistoryEvent;
      if (needsSnapshot(event)) this.#now = event.trueUs;
      this.#feed.deliver(event, event.kind === 'node.started' && event.role === 'member' ? this.#setup : undefined);
      if (!this.#copies.observe(event)) this.#count(event);
      this.#state = nextClusterState(this.#state, event);
    }
    for (const node of this.#feed.monitor.nodes)
      if (stateOf(this.#state, node.id) === 'running') this.#feed.reportWatermark(node, this.#now);
    return this.#feed.frames(this.#now, this.#counts);
  }

  #count(event: HistoryEvent): void {
    const outcome = messageOutcomes[event.kind as keyof typeof messageOutcomes];
    if (outcome === undefined || !('message' in event) || typeof event.message !== 'object') return;
    const kind = countedNameOf(fullNameOf(event.message), this.#counts.keys());
    const counted = this.#counts.get(kind) ?? { ...zeroCount };
    counted[outcome] += 1;
    this.#counts.set(kind, counted);
  }
}

/**
 * Whether the history has messages, but none of a clock algorithm. This is never true if a user's program is the clock
 * algorithm: the clocks then matter even if the program sends nothing.
 */
function hasIdleClocks({ scenario, history }: Run): boolean {
  const clockKinds = new Set(
    Object.values(catalogue).flatMap(({ family, purposes }) => (family === 'clock' ? Object.keys(purposes) : [])),
  );
  const sent = history.filter((event) => event.kind === 'message.sent');
  return scenario.clock !== 'program' && sent.length > 0 && !sent.some(({ message }) => clockKinds.has(message.kind));
}
