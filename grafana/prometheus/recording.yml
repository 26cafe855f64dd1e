# Recording rules for panels and alerts, named level:metric:operations. No rule subtracts the clocks of two targets, because scrapes
# are up to a second apart. The file works with Prometheus 2.42 and later.
groups:
  - name: lockstep
    rules:
      - record: cluster:lockstep_election_is_leader:sum
        expr: sum(lockstep_election_is_leader)

      # While the console is down, the rule repeats its own last value.
      - record: cluster:lockstep_clock_in_sync_limit_seconds:last
        expr: max(lockstep_clock_in_sync_limit_seconds) or max(cluster:lockstep_clock_in_sync_limit_seconds:last)

      - record: cluster:lockstep_messages:rate5s
        expr: sum by (kind, outcome) (rate(lockstep_messages_total[5s]))

      # Root distance as chrony defines it: half the round trip plus the dispersion. Compare it with the node's own error bound.
      - record: node:lockstep_sync_root_distance_seconds:sum
        expr: lockstep_sync_root_dispersion_seconds + 0.5 * lockstep_sync_root_delay_seconds

      # A message kind starts with the name of its algorithm. Without entries the ratio has no value.
      - record: algorithm:lockstep_mutex_messages_per_entry:ratio30s
        expr: >-
          sum by (algorithm) (label_replace(rate(lockstep_messages_total{outcome="delivered"}[30s]), "algorithm", "$1", "kind", "([a-z-]+)[.].*"))
          / (sum by (algorithm) (rate(lockstep_mutex_entries_total[30s])) > 0)
