/**
 * All that the console knows: every node, the history of the cluster, the newest picture, and what is judged of it.
 *
 * It has no sockets and no clock of its own. The collector tells it what nodes say, and it is told the time, so that
 * everything here can be tested without a cluster.
 */
import type { Breach } from '../../../shared/checkers/breaches.ts';
import type { Assumed } from '../../../shared/checkers/clock.ts';
import type { JudgedMutex } from '../../../shared/checkers/mutex.ts';
import type { ElectionConfig } from '../../../shared/elections/config.ts';
import type { RunInfo } from '../../../shared/formats/run-record.ts';
import type { HistoryEvent, Note } from '../../../shared/history.ts';
import type { MutexConfig } from '../../../shared/locks/config.ts';
import type { Running } from '../../../shared/metrics/kinds.ts';
import type { Incarnation, NodeId } from '../../../shared/protocol.ts';
import type { TrueTime } from '../../../shared/time.ts';
import { mutexOf } from '../../../shared/tuning.ts';
import type { Role, SetupView, StateView, VerdictWord, WorldName } from '../protocol/live-frames.ts';
import { HistoryRing, type Kept } from './history-ring.ts';
import { InForce } from './in-force.ts';
import { Judge } from './judge.ts';
import { MessageRows } from './message-rows.ts';
import { Past } from './past.ts';
import { type Picture, picture } from './picture.ts';
import { standingAt } from './sections.ts';
import { Suspicions } from './suspicions.ts';
import { SwitchLog } from './switch-log.ts';
import type { NodeFrame } from './told.ts';
import { greeted, happened, reached, type Watched, watched } from './watched.ts';

export interface Watchable {
  readonly id: NodeId;
  readonly name: string;
  readonly role: Role;
}

interface Options {
  readonly history?: Kept;
  /** Written into the histories that are saved from this cluster. */
  readonly origin?: Pick<RunInfo, 'release' | 'config'>;
  /** The configured losses and delays that can keep heartbeats from arriving. */
  readonly heartbeatFaults?: readonly Breach[];
}

export class ControlRoom {
  readonly history: Kept;
  readonly past = new Past();
  readonly messages = new MessageRows();
  readonly suspicions = new Suspicions();
  readonly inForce = new InForce();
  readonly world: WorldName;
  readonly nodes: readonly Watched[];
  /** What is configured of the lock, whichever runs. */
  readonly lock: MutexConfig;
  readonly #judge: Judge;
  /** Who was heard once, and is not any more. */
  readonly #silent = new Set<Watched>();
  readonly #violations = new Map<string, number>();
  readonly #origin: Options['origin'];
  readonly #switches = new SwitchLog();
  #picture: Picture;
  /** What the members run, as far as one of them has ever said. */
  #running: Running;

  constructor(
    cluster: readonly Watchable[],
    world: WorldName,
    clocks: Assumed,
    election?: ElectionConfig,
    mutex?: MutexConfig & JudgedMutex,
    { history = new HistoryRing(), origin, heartbeatFaults }: Options = {},
  ) {
    this.#origin = origin;
    this.history = history;
    this.world = world;
    this.nodes = cluster.map(({ id, name, role }) => watched(id, name, role));
    this.lock = mutex ?? mutexOf({});
    this.#running = { clock: 'berkeley', election, mutex: mutex?.algorithm };
    this.#judge = new Judge(clocks, this.nodes, election, mutex, heartbeatFaults);
    this.#picture = picture(this.nodes, 0 as TrueTime, 0, world, this.#judge.verdicts());
  }

  /** The newest picture. */
  get picture(): Picture {
    return this.#picture;
  }

  get running(): Running {
    return this.#running;
  }

  get runInfo(): RunInfo | undefined {
    return this.#origin && { ...this.#origin, runtime: this.world, switches: this.#switches.all, caveats: this.#judge.caveats };
  }

  /** What a node said, at `nowUs` of the console's monotonic clock. */
  hear(node: Watched, frame: Exclude<NodeFrame, { type: 'result' }>, nowUs: number): void {
    switch (frame.type) {
      case 'hello': {
        const known = node.incarnation;
        greeted(node, frame.bootId, frame.incarnation as Incarnation);
        node.setup = frame.setup ?? node.setup;
        if (frame.setup !== undefined && frame.generation !== undefined) this.#switches.announce({ ...frame.setup, generation: frame.generation });
        node.host = frame.host;
        node.build = { version: frame.version ?? 'unknown', wire: frame.wire ?? 0 };
        if (known === node.incarnation) break;
        this.suspicions.anew(node.id, frame.trueUs);
        this.inForce.started(node.name);
        break;
      }
      case 'events':
        node.unreadable += frame.unreadable?.length ?? 0;
        for (const event of frame.events) {
          if (!happened(node, event)) continue;
          this.#judge.happened(event);
          this.#follow(node, event);
          this.history.append(event);
          this.messages.take(event, this.history.newest);
        }
        break;
      case 'upto':
        reached(node, frame, nowUs);
        this.suspicions.sign(node.id, frame.trueUs);
        this.inForce.heard(node.name, frame.trueUs);
        break;
      case 'down':
        this.inForce.begin({ verb: 'kill', args: [node.name], untilUs: nowUs + frame.forUs, undo: { verb: 'restart', args: [node.name] } });
        break;
    }
  }

  /** The connection to a node is closed, and nobody answers there any more, unless that is not known yet. */
  lost(node: Watched, isGone = true): void {
    node.connected = false;
    node.gone = isGone;
  }

  /** Something that the console itself did to a node, or saw of it. */
  note(node: Watched, kind: Note, fields: Readonly<Record<string, unknown>>, atUs: number = this.#picture.atUs): void {
    this.history.append({
      ...fields,
      seq: 0,
      node: node.id,
      incarnation: node.incarnation ?? 0,
      trueUs: atUs,
      clockUs: null,
      lamport: 0,
      vector: {},
      hybrid: { l: atUs, c: 0 },
      kind,
    });
  }

  /** The control room stood still for so long, in microseconds. */
  woke(gapUs: number): void {
    this.#judge.woke(gapUs);
  }

  /** Draws and judges the next picture. */
  tick(nowUs: number): Picture {
    const drawn = picture(this.nodes, this.#picture.atUs, nowUs, this.world, []);
    // It was alive up to where it told everything, and cannot say when it ended.
    for (const node of this.nodes) {
      const isUp = drawn.up.has(node.id);
      if (this.#picture.up.has(node.id) && !isUp) {
        this.#silent.add(node);
        this.note(node, 'node.silent', {}, node.upto ?? drawn.atUs);
      } else if (isUp && this.#silent.delete(node)) this.note(node, 'node.heard', {}, drawn.atUs);
    }
    this.#judge.judge(this.nodes, drawn.atUs, drawn.up);
    this.suspicions.judge(drawn.atUs);
    this.#running = runningOf(drawn.state.setup) ?? this.#running;
    const verdicts = this.#judge.verdicts();
    for (const { rule, verdict } of verdicts) {
      const before = this.#picture.state.verdicts.find((v) => v.rule === rule)?.verdict;
      if (verdict !== before) this.#violations.set(`${rule} ${verdict}`, this.violations(rule, verdict) + 1);
    }
    const elections = { last: this.#judge.lastElection(this.nodes) };
    this.#picture = { ...drawn, state: { ...drawn.state, verdicts, elections, faults: this.inForce.at(nowUs), ...this.#exclusion(drawn) } };
    this.past.take(this.#picture);
    this.messages.tick(this.#picture.atUs);
    return this.#picture;
  }

  #follow(node: Watched, event: HistoryEvent): void {
    this.suspicions.sign(node.id, event.trueUs);
    if (event.kind === 'node.switched') this.#switches.observe(event);
    if (event.kind === 'heartbeat.suspected') this.suspicions.suspected(event.peer, event.trueUs);
  }

  /** Who is inside the critical section, and what was written there. */
  #exclusion({ atUs, state }: Picture): Pick<StateView, 'mutex' | 'ledger'> {
    const { mutex: algorithm } = this.running;
    const holders = state.nodes.flatMap(({ name, mutex }) => (mutex?.state === 'held' ? [name] : []));
    const entries = this.nodes.reduce((sum, { sections }) => sum + standingAt(sections, atUs).entries, 0);
    const ledger = this.nodes.find(({ role }) => role === 'ledger')?.ledger;
    return {
      mutex: algorithm === undefined ? null : { algorithm, holders, entries },
      ledger: ledger === undefined ? null : { ...ledger, overlaps: this.#judge.overlaps },
    };
  }

  /** How often a rule was newly found to be violated in this way. */
  violations(rule: string, verdict: VerdictWord): number {
    return this.#violations.get(`${rule} ${verdict}`) ?? 0;
  }
}

const runningOf = (setup: SetupView | null): Running | undefined =>
  setup === null ? undefined : { clock: setup.clock, election: { algorithm: setup.election, mode: setup.mode }, mutex: setup.mutex ?? undefined };
