# What an operator should be told of. There is no Alertmanager: alerts show in Prometheus, and as annotations in Grafana.
#
# Limits are those of a lab in which an election takes a second and a clock is corrected every two. `critical` says that a
# promise is broken, or that nobody leads; also where that is the lesson, since a clock that is made to jump, fencing that is
# switched off or a holder that is paused breaks one too. `warning` is what a fault is there to cause; `info` says that the
# host is too slow for what is measured.
groups:
  - name: clocks
    rules:
      # Off by 50 ms and not on the way back. Readings jitter: less than 1 ms a second is no way, and a slew makes fifty.
      - alert: LockstepClockOffsetHigh
        expr: >-
          (lockstep_clock_offset_seconds > 0.05 and deriv(lockstep_clock_offset_seconds[10s]) >= -0.001)
          or (lockstep_clock_offset_seconds < -0.05 and deriv(lockstep_clock_offset_seconds[10s]) <= 0.001)
        for: 5s
        labels: {severity: warning}
        annotations: {summary: 'The clock of the leader is {{ $value | printf "%.3f" }} s ahead of that of {{ $labels.node }}, which does not catch up.'}

      - alert: LockstepClockBoundBroken
        # Across hosts the truth itself is known no better than their clocks.
        expr: >-
          abs(lockstep_clock_offset_seconds - lockstep_clock_true_offset_seconds)
          > lockstep_clock_offset_bound_seconds + on () group_left () (max(lockstep_true_time_error_seconds) or vector(0))
        # Twice running: a node that has just been let go on knows for some milliseconds only where its leader's clock was.
        for: 1s
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.node }} is wrong about its offset by {{ $value | printf "%.6f" }} s, which is more than it claims.'}

      - alert: LockstepClockNotSynchronised
        # The first correction waits for five scrapes of every node, so a node that has just started is left out.
        expr: lockstep_clock_state{state="synchronized"} == 0 unless on (node) (time() - process_start_time_seconds < 30)
        for: 5s
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} claims nothing of its clock.'}

  - name: elections
    rules:
      - alert: LockstepNoLeader
        expr: lockstep_election_has_leader == 0
        for: 3s
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.node }} knows no leader.'}

      # In two partitions this is what the algorithm does. Not by term: such a label would grow without end.
      - alert: LockstepTwoLeaders
        expr: cluster:lockstep_election_is_leader:sum > 1
        for: 2s
        labels: {severity: warning}
        annotations: {summary: '{{ $value }} nodes lead at once.'}

      # Both lead, and one of them hears the other: no partition explains that.
      - alert: LockstepTwoLeadersInOnePartition
        expr: >-
          lockstep_election_is_leader == 1
          and on (node) (lockstep_peer_up == 1 and on (peer) label_replace(lockstep_election_is_leader == 1, "peer", "$1", "node", "(.+)"))
        for: 2s
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.node }} leads, and hears another who leads.'}

      - alert: LockstepLeaderChurn
        expr: max(increase(lockstep_election_leader_changes_seen_total[1m])) >= 4
        labels: {severity: warning}
        annotations: {summary: 'The leader changed {{ $value | printf "%.0f" }} times within a minute.'}

      # More than the rule election.calm allows. `increase` makes of twenty a little more, and of 21 no 22.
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
        annotations: {summary: 'The ledger took a write with an old fencing token: its fencing is off.'}

  - name: nodes
    rules:
      - alert: LockstepNodeDown
        expr: up{job="lockstep"} == 0
        for: 3s
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} does not answer.'}

      # A node that stands still is asked in vain, and tells of it afterwards: it is held against what it told last.
      - alert: LockstepEventLoopStalled
        expr: lockstep_stalls_total - last_over_time(lockstep_stalls_total[10m] offset 10s) > 0
        labels: {severity: warning}
        annotations: {summary: '{{ $labels.node }} stood still for half a second or more: it was paused, or something blocked it.'}

      - alert: LockstepTimingUnreliable
        # From one look at the clock to the next: a tenth of a second, where it is not late.
        expr: nodejs_eventloop_lag_p99_seconds - 0.1 > 0.01
        for: 5s
        labels: {severity: info}
        annotations: {summary: '{{ $labels.node }} comes {{ $value | printf "%.3f" }} s late: the host is overloaded, and timings do not count.'}

  - name: verdicts
    rules:
      - alert: LockstepBug
        expr: sum by (rule) (increase(lockstep_rule_violations_total{verdict="bug"}[1m])) > 0
        labels: {severity: critical}
        annotations: {summary: '{{ $labels.rule }} was broken although all that it needs was given.'}
