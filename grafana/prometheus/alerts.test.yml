# promtool test rules alerts.test.yml: each alert is first inactive, then fires, then resolves. One sample a second, as in a real cluster.
rule_files: [recording.yml, alerts.yml]
evaluation_interval: 1s
tests:
  - name: LockstepClockOffsetHigh
    interval: 1s
    input_series:
      # The console stops after five seconds.
      - {series: lockstep_clock_in_sync_limit_seconds, values: '0.01x4 stale'}
      # Synchronised for ten seconds, then drifting away, then slewed back.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="kmc"}', values: '0.001x10 0.06+0.001x20 0.08-0.004x20 0x20'}
      # The same offset, but constant, and measured with jitter.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="sols"}', values: '0.001x30 0.0701 0.0699 0.0702 0.0700 0.0698 0.0701 0.0697 0.0700 0.0699 0.0697 0.0698 0.0696 0.0697x20 0.001x20'}
      # The same offset, but shrinking.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="mit"}', values: '-0.4+0.005x60'}
    alert_rule_test:
      - {eval_time: 10s, alertname: LockstepClockOffsetHigh, exp_alerts: []}
      - eval_time: 20s
        alertname: LockstepClockOffsetHigh
        exp_alerts:
          - exp_labels: {node: kmc, severity: warning}
            exp_annotations: {summary: 'The offset of kmc from the leader is +0.069 s, and it is not being corrected.'}
      - eval_time: 50s
        alertname: LockstepClockOffsetHigh
        exp_alerts:
          - exp_labels: {node: sols, severity: warning}
            exp_annotations: {summary: 'The offset of sols from the leader is +0.070 s, and it is not being corrected.'}
      - {eval_time: 70s, alertname: LockstepClockOffsetHigh, exp_alerts: []}

  - name: LockstepClockOffsetHigh with large drifts
    interval: 1s
    input_series:
      # A period of 60 s, and from 70 s on one of 5 s.
      - {series: lockstep_clock_in_sync_limit_seconds, values: '2.4x69 0.2x50'}
      # One ordinary period at the largest drift, and its correction.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="kmc"}', values: '0+0.02x60 1.17-0.03x39 0x20'}
      # This clock is never corrected.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="mit"}', values: '-1.1x99 0x20'}
    alert_rule_test:
      - {eval_time: 60s, alertname: LockstepClockOffsetHigh, exp_alerts: []}
      - eval_time: 80s
        alertname: LockstepClockOffsetHigh
        exp_alerts:
          - exp_labels: {node: mit, severity: warning}
            exp_annotations: {summary: 'The offset of mit from the leader is -1.100 s, and it is not being corrected.'}
      - {eval_time: 110s, alertname: LockstepClockOffsetHigh, exp_alerts: []}

  - name: LockstepClockOffsetHigh while the synchronisation is stopped
    interval: 1s
    input_series:
      - {series: lockstep_clock_in_sync_limit_seconds, values: '0.2x50'}
      # This clock drifts away, until a round gives it an estimate again and slews it back.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="kmc"}', values: 'NaN+0x29 1.2-0.05x20'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="kmc"}', values: '0.9+0.01x29 1.2-0.05x20'}
      # This one has jumped, and happens to drift towards the leader.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="mit"}', values: 'NaN+0x29 0x20'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="mit"}', values: '0x10 -3+0.004x18 0x20'}
      # This node has just started, and waits for its first round.
      - {series: 'process_start_time_seconds{node="sols"}', values: '0x50'}
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="sols"}', values: 'NaN+0x29 0x20'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="sols"}', values: '2x29 0x20'}
    alert_rule_test:
      - {eval_time: 10s, alertname: LockstepClockOffsetHigh, exp_alerts: []}
      - eval_time: 25s
        alertname: LockstepClockOffsetHigh
        exp_alerts:
          - exp_labels: {node: kmc, severity: warning}
            exp_annotations: {summary: 'The offset of kmc from the leader is +1.150 s, and it is not being corrected.'}
          - exp_labels: {node: mit, severity: warning}
            exp_annotations: {summary: 'The offset of mit from the leader is -2.944 s, and it is not being corrected.'}
      - {eval_time: 31s, alertname: LockstepClockOffsetHigh, exp_alerts: []}

  - name: LockstepClockBoundBroken
    interval: 1s
    input_series:
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="kmc"}', values: '0.002x10 0.009x10 0.002x10'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="kmc"}', values: '0x30'}
      - {series: 'lockstep_clock_offset_bound_seconds{node="kmc"}', values: '0.005x30'}
      # A single scrape, taken just as the node resumes.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="sols"}', values: '0.002x14 0.009 0.002x14'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="sols"}', values: '0x30'}
      - {series: 'lockstep_clock_offset_bound_seconds{node="sols"}', values: '0.005x30'}
      # The estimate is wrong, but the node reports no error bound.
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="mit"}', values: '0.5x30'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="mit"}', values: '0x30'}
      - {series: 'lockstep_clock_offset_bound_seconds{node="mit"}', values: 'Inf+0x30'}
    alert_rule_test:
      - {eval_time: 5s, alertname: LockstepClockBoundBroken, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepClockBoundBroken
        exp_alerts:
          - exp_labels: {node: kmc, severity: critical}
            exp_annotations: {summary: 'The estimated offset of kmc is wrong by 0.009000 s, which exceeds its error bound.'}
      - {eval_time: 25s, alertname: LockstepClockBoundBroken, exp_alerts: []}

  - name: LockstepClockBoundBroken, once for clocks that were stepped together
    interval: 1s
    input_series:
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="kmc"}', values: '0x100'}
      - {series: 'lockstep_clock_offset_from_leader_seconds{node="mit"}', values: '0x100'}
      - {series: 'lockstep_clock_offset_bound_seconds{node="kmc"}', values: '0.005x100'}
      - {series: 'lockstep_clock_offset_bound_seconds{node="mit"}', values: '0.005x100'}
      # Both are stepped, one scrape apart. mit recovers and kmc does not. Later, only mit is stepped.
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="kmc"}', values: '0x29 -0.48x39 0x30'}
      - {series: 'lockstep_clock_true_offset_from_leader_seconds{node="mit"}', values: '0x30 0.24x5 0x42 0.1x20'}
      - {series: 'lockstep_clock_faults_total{node="kmc",kind="step"}', values: '0x29 1x70'}
      - {series: 'lockstep_clock_faults_total{node="mit",kind="step"}', values: '0x30 1x48 2x20'}
    alert_rule_test:
      - {eval_time: 31s, alertname: LockstepClockBoundBroken, exp_alerts: []}
      - eval_time: 34s
        alertname: LockstepClockBoundBroken
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'The estimated offset of a scrambled clock is wrong by 0.480000 s, which exceeds its error bound.'}
      - eval_time: 65s
        alertname: LockstepClockBoundBroken
        exp_alerts:
          - exp_labels: {node: kmc, severity: critical}
            exp_annotations: {summary: 'The estimated offset of kmc is wrong by 0.480000 s, which exceeds its error bound.'}
      - eval_time: 85s
        alertname: LockstepClockBoundBroken
        exp_alerts:
          - exp_labels: {node: mit, severity: critical}
            exp_annotations: {summary: 'The estimated offset of mit is wrong by 0.100000 s, which exceeds its error bound.'}

  - name: LockstepClockNotSynchronised
    interval: 1s
    input_series:
      - {series: 'lockstep_clock_state{node="kmc",state="synchronized"}', values: '1x10 0x10 1x10'}
      # Only for the duration of a change of leader.
      - {series: 'lockstep_clock_state{node="mit",state="synchronized"}', values: '1x10 0x3 1x17'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepClockNotSynchronised, exp_alerts: []}
      - eval_time: 18s
        alertname: LockstepClockNotSynchronised
        exp_alerts:
          - exp_labels: {node: kmc, state: synchronized, severity: warning}
            exp_annotations: {summary: kmc is not synchronised.}
      - {eval_time: 25s, alertname: LockstepClockNotSynchronised, exp_alerts: []}

  - name: LockstepClockNotSynchronised after a start
    interval: 1s
    input_series:
      - {series: 'lockstep_clock_state{node="kmc",state="synchronized"}', values: '0x40'}
      - {series: 'process_start_time_seconds{node="kmc"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 29s, alertname: LockstepClockNotSynchronised, exp_alerts: []}
      - eval_time: 36s
        alertname: LockstepClockNotSynchronised
        exp_alerts:
          - exp_labels: {node: kmc, state: synchronized, severity: warning}
            exp_annotations: {summary: kmc is not synchronised.}

  - name: LockstepClockNotSynchronised after a start with a long period
    interval: 1s
    input_series:
      - {series: 'lockstep_clock_state{node="kmc",state="synchronized"}', values: '0x100'}
      - {series: 'process_start_time_seconds{node="kmc"}', values: '0x100'}
      - {series: lockstep_clock_period_seconds, values: '60x100'}
    alert_rule_test:
      - {eval_time: 89s, alertname: LockstepClockNotSynchronised, exp_alerts: []}
      - eval_time: 96s
        alertname: LockstepClockNotSynchronised
        exp_alerts:
          - exp_labels: {node: kmc, state: synchronized, severity: warning}
            exp_annotations: {summary: kmc is not synchronised.}

  - name: LockstepNoLeader
    interval: 1s
    input_series:
      - {series: 'lockstep_election_has_leader{node="kmc"}', values: '1x10 0x10 1x10'}
      - {series: 'lockstep_election_has_leader{node="mit"}', values: '1x10 0x1 1x19'}
    alert_rule_test:
      - {eval_time: 12s, alertname: LockstepNoLeader, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepNoLeader
        exp_alerts:
          - exp_labels: {node: kmc, severity: critical}
            exp_annotations: {summary: kmc knows no leader.}
      - {eval_time: 25s, alertname: LockstepNoLeader, exp_alerts: []}

  - name: LockstepTwoLeaders, each in a partition of its own
    interval: 1s
    input_series:
      - {series: 'lockstep_election_is_leader{node="sols"}', values: '0x10 1x10 0x10'}
      - {series: 'lockstep_election_is_leader{node="master"}', values: '1x30'}
      - {series: 'lockstep_peer_up{node="sols",peer="master"}', values: '1x9 0x11 1x10'}
      - {series: 'lockstep_peer_up{node="master",peer="sols"}', values: '1x9 0x11 1x10'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepTwoLeaders, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepTwoLeaders
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 2 nodes are leaders at the same time.}
      - {eval_time: 15s, alertname: LockstepTwoLeadersInOnePartition, exp_alerts: []}
      - {eval_time: 25s, alertname: LockstepTwoLeaders, exp_alerts: []}

  - name: LockstepTwoLeadersInOnePartition, since they hear each other
    interval: 1s
    input_series:
      - {series: 'lockstep_election_is_leader{node="sols"}', values: '0x10 1x10 0x10'}
      - {series: 'lockstep_election_is_leader{node="master"}', values: '1x30'}
      - {series: 'lockstep_peer_up{node="sols",peer="master"}', values: '1x30'}
      - {series: 'lockstep_peer_up{node="master",peer="sols"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepTwoLeadersInOnePartition, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepTwoLeadersInOnePartition
        exp_alerts:
          - exp_labels: {node: sols, severity: critical}
            exp_annotations: {summary: 'sols is a leader, and is connected to another leader.'}
      - {eval_time: 25s, alertname: LockstepTwoLeadersInOnePartition, exp_alerts: []}

  - name: LockstepLeaderChurn
    interval: 1s
    input_series:
      # One failover and one return are not churn; five changes are.
      - {series: 'lockstep_election_leader_changes_seen_total{node="kmc"}', values: '1x60 2x30 3x60 3+1x4 7x120'}
    alert_rule_test:
      - {eval_time: 120s, alertname: LockstepLeaderChurn, exp_alerts: []}
      - eval_time: 160s
        alertname: LockstepLeaderChurn
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: The leader changed 4 times within a minute.}
      - {eval_time: 250s, alertname: LockstepLeaderChurn, exp_alerts: []}

  - name: LockstepElectionStorm
    interval: 1s
    input_series:
      - {series: 'lockstep_election_started_total{node="kmc",algorithm="bully"}', values: '0x60 0+1x30 30x120'}
      - {series: 'lockstep_election_started_total{node="mit",algorithm="bully"}', values: '0x60 0+1x3 3x150'}
    alert_rule_test:
      - {eval_time: 60s, alertname: LockstepElectionStorm, exp_alerts: []}
      - eval_time: 100s
        alertname: LockstepElectionStorm
        exp_alerts:
          - exp_labels: {node: kmc, severity: warning}
            exp_annotations: {summary: kmc took part in 30 elections within a minute.}
      - {eval_time: 170s, alertname: LockstepElectionStorm, exp_alerts: []}

  - name: LockstepCriticalSectionOverlap
    interval: 1s
    input_series: [{series: 'lockstep_mutex_overlaps_total{node="console"}', values: '0x10 1x100'}]
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepCriticalSectionOverlap, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepCriticalSectionOverlap
        exp_alerts:
          - exp_labels: {node: console, severity: critical}
            exp_annotations: {summary: Two nodes were inside the critical section at once.}
      - {eval_time: 100s, alertname: LockstepCriticalSectionOverlap, exp_alerts: []}

  - name: LockstepStaleWriteAccepted
    interval: 1s
    input_series:
      - {series: 'lockstep_ledger_writes_total{node="ledger",result="stale_accepted"}', values: '0x10 1x100'}
      # A refused write shows that fencing works.
      - {series: 'lockstep_ledger_writes_total{node="ledger",result="refused"}', values: '0+1x110'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepStaleWriteAccepted, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepStaleWriteAccepted
        exp_alerts:
          - exp_labels: {node: ledger, result: stale_accepted, severity: critical}
            exp_annotations: {summary: 'The ledger accepted a write with a stale fencing token: fencing is off.'}
      - {eval_time: 100s, alertname: LockstepStaleWriteAccepted, exp_alerts: []}

  - name: LockstepNodeDown
    interval: 1s
    input_series:
      - {series: 'up{job="lockstep",node="master",role="member"}', values: '1x10 0x10 1x10'}
      # A single scrape that timed out.
      - {series: 'up{job="lockstep",node="kmc",role="member"}', values: '1x10 0 1x19'}
      - {series: 'up{job="another",node="else"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 11s, alertname: LockstepNodeDown, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepNodeDown
        exp_alerts:
          - exp_labels: {job: lockstep, node: master, role: member, severity: warning}
            exp_annotations: {summary: master does not answer.}
      - {eval_time: 25s, alertname: LockstepNodeDown, exp_alerts: []}

  - name: LockstepEventLoopStalled
    interval: 1s
    input_series:
      - {series: 'lockstep_stalls_total{node="kmc"}', values: '0x10 1x100'}
      # Paused for 30 seconds, without scrapes; another node is paused for seven.
      - {series: 'lockstep_stalls_total{node="mit"}', values: '0x10 stale _x28 1x100'}
      - {series: 'lockstep_stalls_total{node="sols"}', values: '2x70 stale _x428 3x30'}
      # Restarted.
      - {series: 'lockstep_stalls_total{node="tapmi"}', values: '4x60 stale _x5 0x60'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepEventLoopStalled, exp_alerts: []}
      - eval_time: 13s
        alertname: LockstepEventLoopStalled
        exp_alerts:
          - exp_labels: {node: kmc, severity: warning}
            exp_annotations: {summary: 'kmc stalled for half a second or more: it was paused or blocked.'}
      - {eval_time: 30s, alertname: LockstepEventLoopStalled, exp_alerts: []}
      - eval_time: 45s
        alertname: LockstepEventLoopStalled
        exp_alerts:
          - exp_labels: {node: mit, severity: warning}
            exp_annotations: {summary: 'mit stalled for half a second or more: it was paused or blocked.'}
      - {eval_time: 60s, alertname: LockstepEventLoopStalled, exp_alerts: []}
      - {eval_time: 70s, alertname: LockstepEventLoopStalled, exp_alerts: []}
      - eval_time: 505s
        alertname: LockstepEventLoopStalled
        exp_alerts:
          - exp_labels: {node: sols, severity: warning}
            exp_annotations: {summary: 'sols stalled for half a second or more: it was paused or blocked.'}
      - {eval_time: 515s, alertname: LockstepEventLoopStalled, exp_alerts: []}

  - name: LockstepTimingUnreliable
    interval: 1s
    input_series: [{series: 'nodejs_eventloop_lag_p99_seconds{node="kmc"}', values: '0.101x10 0.135x10 0.101x10'}]
    alert_rule_test:
      - {eval_time: 13s, alertname: LockstepTimingUnreliable, exp_alerts: []}
      - eval_time: 19s
        alertname: LockstepTimingUnreliable
        exp_alerts:
          - exp_labels: {node: kmc, severity: info}
            exp_annotations: {summary: 'kmc runs its timers 0.035 s late: the host is overloaded, and timings are unreliable.'}
      - {eval_time: 25s, alertname: LockstepTimingUnreliable, exp_alerts: []}

  - name: LockstepBug
    interval: 1s
    input_series:
      - {series: 'lockstep_rule_violations_total{node="console",rule="clock.bound",verdict="bug"}', values: '0x10 1x100'}
      # An expected violation: an assumption of the invariant was broken.
      - {series: 'lockstep_rule_violations_total{node="console",rule="election.one-leader",verdict="expected-violation"}', values: '0x10 1x100'}
    alert_rule_test:
      - {eval_time: 9s, alertname: LockstepBug, exp_alerts: []}
      - eval_time: 15s
        alertname: LockstepBug
        exp_alerts:
          - exp_labels: {rule: clock.bound, severity: critical}
            exp_annotations: {summary: clock.bound was violated although all its assumptions held.}
      - {eval_time: 100s, alertname: LockstepBug, exp_alerts: []}

  - name: recording rules
    interval: 1s
    input_series:
      - {series: 'lockstep_election_is_leader{node="kmc"}', values: '1x60'}
      - {series: 'lockstep_election_is_leader{node="mit"}', values: '0x60'}
      - {series: 'lockstep_sync_root_dispersion_seconds{node="kmc"}', values: '0.001x60'}
      - {series: 'lockstep_sync_root_delay_seconds{node="kmc"}', values: '0.008x60'}
      - {series: 'lockstep_messages_total{node="kmc",kind="ricart-agrawala.request",outcome="delivered"}', values: '0+3x60'}
      - {series: 'lockstep_messages_total{node="mit",kind="ricart-agrawala.reply",outcome="delivered"}', values: '0+3x60'}
      - {series: 'lockstep_messages_total{node="mit",kind="ricart-agrawala.reply",outcome="dropped"}', values: '0+1x60'}
      - {series: 'lockstep_mutex_entries_total{node="kmc",algorithm="ricart-agrawala"}', values: '0+1x60'}
      - {series: 'lockstep_mutex_entries_total{node="kmc",algorithm="raymond"}', values: '0x60'}
      - {series: 'lockstep_clock_in_sync_limit_seconds{node="console"}', values: '0.4x4 0.2x4 stale'}
    promql_expr_test:
      - expr: cluster:lockstep_clock_in_sync_limit_seconds:last
        eval_time: 50s
        exp_samples: [{labels: 'cluster:lockstep_clock_in_sync_limit_seconds:last', value: 0.2}]
      - expr: cluster:lockstep_election_is_leader:sum
        eval_time: 10s
        exp_samples: [{labels: 'cluster:lockstep_election_is_leader:sum', value: 1}]
      - expr: node:lockstep_sync_root_distance_seconds:sum
        eval_time: 10s
        exp_samples: [{labels: 'node:lockstep_sync_root_distance_seconds:sum{node="kmc"}', value: 0.005}]
      - expr: cluster:lockstep_messages:rate5s{outcome="dropped"}
        eval_time: 10s
        exp_samples: [{labels: 'cluster:lockstep_messages:rate5s{kind="ricart-agrawala.reply",outcome="dropped"}', value: 1}]
      - expr: algorithm:lockstep_mutex_messages_per_entry:ratio30s
        eval_time: 50s
        exp_samples: [{labels: 'algorithm:lockstep_mutex_messages_per_entry:ratio30s{algorithm="ricart-agrawala"}', value: 6}]
