/**
 * Updates the election metrics: this node's role, the number and duration of its elections, and the changes of leader.
 */
import type { Mode } from '../../../shared/algorithms/elections/config.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { TrueTime } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { type ElectionRole, electionRoles } from '../../../shared/runtime/metrics/metrics.ts';
import type { Meters } from '../../common/metrics.ts';

export class ElectionMeter {
  readonly #meters: Pick<Meters, 'add' | 'set'>;
  /**
   * When this node joined the current election. Another `election.started` event during that election does not reset
   * this time.
   */
  #electionStart: TrueTime | undefined;
  /** The last known leader. It is retained while there is no leader. */
  #lastLeader: NodeId | undefined;

  /** Empty if the node takes no part in elections. */
  #algorithm: string;
  #mode: Mode | undefined;

  constructor(running: readonly string[], mode: Mode | undefined, meters: Pick<Meters, 'add' | 'set'>) {
    this.#algorithm = running.join();
    this.#mode = mode;
    this.#meters = meters;
    this.#setRole('follower');
  }

  /**
   * Handles a switch. If the election algorithm or its mode changes, the duration of the current election is not
   * recorded. The node's role is unchanged.
   */
  switchTo(running: readonly string[], mode: Mode | undefined): void {
    const algorithm = running.join();
    if (algorithm === this.#algorithm && mode === this.#mode) return;
    this.#algorithm = algorithm;
    this.#mode = mode;
    this.#electionStart = undefined;
  }

  observe(event: HistoryEvent): void {
    const labels = { algorithm: this.#algorithm };
    switch (event.kind) {
      case 'election.started':
        this.#electionStart ??= event.trueUs;
        this.#meters.add({ metric: 'lockstep_election_started_total', labels, value: 1 });
        this.#setRole('candidate');
        break;
      case 'election.elected':
        if (this.#electionStart !== undefined) {
          this.#meters.add({
            metric: 'lockstep_election_duration_seconds',
            labels,
            value: (event.trueUs - this.#electionStart) / 1e6,
          });
        }
        this.#electionStart = undefined;
        this.#recordLeader(event.leader);
        this.#setRole(event.leader === event.node ? 'leader' : 'follower');
        break;
      case 'election.stepped-down':
        this.#setRole(this.#electionStart === undefined ? 'follower' : 'candidate');
        break;
    }
  }

  /**
   * Counts a change of leader. The re-election of the same node and the first leader that this node learns of are not
   * changes.
   */
  #recordLeader(leader: NodeId): void {
    const changed = this.#lastLeader !== undefined && this.#lastLeader !== leader;
    this.#lastLeader = leader;
    if (changed) this.#meters.add({ metric: 'lockstep_election_leader_changes_seen_total', labels: {}, value: 1 });
  }

  #setRole(role: ElectionRole): void {
    for (const state of electionRoles) this.#meters.set('lockstep_election_state', { state }, state === role ? 1 : 0);
  }
}
