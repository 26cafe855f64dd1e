lockstep-assignment: 4
name: chang-roberts
description: Elect the lowest running node, with the ring algorithm of Chang and Roberts.
workload: election
# Messages travel towards higher ids. If the lowest id wins, that is the worst order of the ring.
winner: lowest
check: [election.agreement, election.lowest, election.termination, election.causality, ring.round]
task: task.md
stages:
  - built-in: ring/start
  - name: worst-case
    description: All nodes start an election together, and every id travels as far as it can.
    points: 3
    seeds: 6
    scenario: {}
    vary: { nodes: 3..8, delay: 5ms..15ms }
    check: [ring.neighbours]
    messages: n(n + 1)/2 + n
  - name: one-initiator
    description: One node starts an election. At first it is the successor of the winner, which is the worst choice.
    points: 3
    seeds: 6
    scenario:
      election: { begins: manual }
      timeline:
        - 12s elect n2
        - 24s elect $anyone
    vary: { nodes: 3..8, delay: 5ms..15ms, anyone: node }
    check: [ring.neighbours]
    messages: { limit: 3n - 1, per: election, after: 12s }
  - built-in: ring/one-notices
  - built-in: ring/leader-dies
  - built-in: ring/restarts
