# Alert rules. There is no Alertmanager: alerts appear in Prometheus.
#
# The thresholds assume that an election takes a second. Those for clocks follow from the console's limits. `critical` means that an
# invariant is violated or that there is no leader, even if an injected fault is the cause (a clock jump, fencing switched off, a
# paused lock holder). `warning` is the expected effect of a fault. `info` means that the host is too slow for reliable
# measurements.
groups:
  - name: clocks
    rules:
      # The offset is above five times the limit of clocks in sync, and not shrinking. A change below 1 ms per second is jitter; a slew
      # changes it by 50 ms per second.
      # A node that nothing corrects, as while the synchronisation is stopped, has the estimate NaN. Its true offset counts instead,
      # unless it has just started.
      - alert: LockstepClockOffsetHigh
        expr: >-
          (lockstep_clock_offset_from_leader_seconds > 0 and deriv(lockstep_clock_offset_from_leader_seconds[10s]) >= -0.001
          or lockstep_clock_offset_from_leader_seconds < 0 and deriv(lockstep_clock_offset_from_leader_seconds[10s]) <= 0.001)
          and abs(lockstep_clock_offset_from_leader_seconds) > 5 * scalar(cluster:lockstep_clock_in_sync_limit_seconds:last)
          or (lockstep_clock_true_offset_from_leader_seconds
            and abs(lockstep_clock_true_offset_from_leader_seconds) > 5 * scalar(cluster:lockstep_clock_in_sync_limit_seconds:last)
            unless abs(lockstep_clock_offset_from_leader_seconds) >= 0
            unless on (node) (time() - process_start_time_seconds < 30 + scalar(max(lockstep_clock_period_seconds) or vector(0))))
        for: 5s
        labels: {severity: warning}
        annotations: {summary: 'The offset of {{ $labels.node }} from the leader is {{ $value | printf "%+.3f" }} s, and it is not being corrected.'}

      - alert: LockstepClockBoundBroken
        # On several hosts, true time is only as accurate as the hosts' clocks, so their error is added to the bound.
        # Clocks that were stepped together, as by `lockstep scramble`, raise one alert without the label `node` for 30 seconds.
        expr: >-
          abs(lockstep_clock_offset_from_leader_seconds - lockstep_clock_true_offset_from_leader_seconds)
          > lockstep_clock_offset_bound_seconds + on () group_left () (max(lockstep_true_time_error_seconds) or vector(0))
          unless on (node) (changes(lockstep_clock_faults_total{kind="step"}[30s]) > 0
            and on () count(changes(lockstep_clock_faults_total{kind="step"}[30s]) > 0) > 1)
          or max(abs(lockstep_clock_offset_from_leader_seconds - lockstep_clock_true_offset_from_leader_seconds)
          > lockstep_clock_offset_bound_seconds + on () group_left () (max(lockstep_true_time_error_seconds) or vector(0))
          and on (node) (changes(lockstep_clock_faults_total{kind="step"}[30s]) > 0
            and on () count(changes(lockstep_clock_faults_total{kind="step"}[30s]) > 0) > 1))
        # Needs two scrapes in a row: for a few milliseconds after a pause, a node has out-of-date data on the leader's clock.
        for: 1s
        labels: {severity: critical}
        annotations: {summary: 'The estimated offset of {{ or $labels.node "a scrambled clock" }} is wrong by {{ $value | printf "%.6f" }} s, which exceeds its error bound.'}

      - alert: LockstepClockNotSynchronised
        # A node that has just started is left out: it waits for the other members, and then for a round.
        expr: >-
          lockstep_clock_state{state="synchronized"} == 0
          unless on (node) (time() - process_start_time_seconds < 30 + scalar(max(lockstep_clock_period_seconds) or vector(0)))
        for: 5s
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} is not synchronised.'}

  - name: elections
    rules:
      - alert: LockstepNoLeader
        expr: lockstep_election_has_leader == 0
        for: 3s
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.node }} knows no leader.'}

      # Expected in classic mode during a partition. Not grouped by term, because such a label would grow without limit.
      - alert: LockstepTwoLeaders
        expr: cluster:lockstep_election_is_leader:sum > 1
        for: 2s
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} nodes are leaders at the same time.'}

      # Two leaders are connected to each other, so a partition cannot be the cause.
      - alert: LockstepTwoLeadersInOnePartition
        expr: >-
          lockstep_election_is_leader == 1
          and on (node) (lockstep_peer_up == 1 and on (peer) label_replace(lockstep_election_is_leader == 1, "peer", "$1", "node", "(.+)"))
        for: 2s
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.node }} is a leader, and is connected to another leader.'}

      - alert: LockstepLeaderChurn
        expr: max(increase(lockstep_election_leader_changes_seen_total[1m])) >= 4
        labels: {severity: warning}
        annotations: {summary: 'The leader changed {{ $value | printf "%.0f" }} times within a minute.'}

      # More than the invariant election.calm allows. `increase` extrapolates: 20 elections give slightly over 20, and 21 give less than 22.
      - alert: LockstepElectionStorm
        expr: sum by (node) (increase(lockstep_election_started_total[1m])) >= 21
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} took part in {{ $value | printf "%.0f" }} elections within a minute.'}

  - name: exclusion
    rules:
      - alert: LockstepCriticalSectionOverlap
        expr: increase(lockstep_mutex_overlaps_total[1m]) > 0
        labels: {severity: critical}
        annotations: {summary: 'Two nodes were inside the critical section at once.'}

      - alert: LockstepStaleWriteAccepted
        expr: increase(lockstep_ledger_writes_total{result="stale_accepted"}[1m]) > 0
        labels: {severity: critical}
        annotations: {summary: 'The ledger accepted a write with a stale fencing token: fencing is off.'}

  - name: nodes
    rules:
      - alert: LockstepNodeDown
        expr: up{job="lockstep"} == 0
        for: 3s
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} does not answer.'}

      # A paused node misses scrapes and reports the stall afterwards, so the counter is compared with its last known value.
      - alert: LockstepEventLoopStalled
        expr: lockstep_stalls_total - last_over_time(lockstep_stalls_total[10m] offset 10s) > 0
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} stalled for half a second or more: it was paused or blocked.'}

      - alert: LockstepTimingUnreliable
        # The metric includes the sampling interval of 0.1 s.
        expr: nodejs_eventloop_lag_p99_seconds - 0.1 > 0.01
        for: 5s
        labels: {severity: info}
        annotations: {summary: '{{ $labels.node }} runs its timers {{ $value | printf "%.3f" }} s late: the host is overloaded, and timings are unreliable.'}

  - name: verdicts
    rules:
      - alert: LockstepBug
        expr: sum by (rule) (increase(lockstep_rule_violations_total{verdict="bug"}[1m])) > 0
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.rule }} was violated although all its assumptions held.'}
