/**
 * A short description of each invariant for the Verdicts view, with its source. Each description begins with the name
 * of the property.
 */
interface InvariantDescription {
  readonly statement: string;
  readonly source: string;
}

export const invariantDescriptions: Readonly<Record<string, InvariantDescription>> = {
  'clock.bound': {
    statement: 'Clock accuracy: a node’s offset estimate is never off by more than its error bound.',
    source: 'Cristian 1989',
  },
  'clock.steady': {
    statement:
      'Accuracy at steady rates: a node may report a second error bound, no wider than the one in clock.bound. It holds while the oscillators of the node and its leader keep their rates.',
    source: 'after Huygens, Geng et al. 2018',
  },
  'clock.monotonic': {
    statement:
      'Monotonicity: a clock never goes backwards, except in a step that its node reports. A built-in algorithm may step only in a node’s first three corrections.',
    source: 'Gusella and Zatti 1989',
  },
  'clock.progress': {
    statement:
      'Liveness of synchronisation: every running follower is corrected at least once in five synchronisation periods (the time between two rounds or readings). The first correction may come later, because a new cluster waits for its members.',
    source: 'after Cristian 1989',
  },
  'clock.convergence': {
    statement:
      'Convergence: the clocks converge. A clock that is further from the leader’s than delays and drift explain moves closer within a few rounds.',
    source: 'after Gusella and Zatti 1989',
  },
  'berkeley.average': {
    statement:
      'Validity: the average of a round stays within the range of the correct clocks, plus the error of its readings. Slow messages make that error large.',
    source: 'Gusella and Zatti 1989',
  },
  'detector.suspicions': {
    statement:
      'Completeness and accuracy: all running nodes soon suspect every crashed node. They suspect a running node only if a fault or a delay holds up its heartbeats.',
    source: 'Chandra and Toueg 1996',
  },
  'election.one-leader': {
    statement: 'Unique leader: two nodes never both claim to be the leader for longer than an election takes.',
    source: 'Garcia-Molina 1982',
  },
  'election.one-lease': {
    statement: 'Lease exclusivity: two nodes never hold a lease from a majority at the same time.',
    source: 'Gray and Cheriton 1989',
  },
  'election.one-per-term': {
    statement:
      'Election safety: each term has at most one leader. A term is a number, and the id and incarnation of its winner, so two terms can have the same number.',
    source: 'Ongaro and Ousterhout 2014',
  },
  'election.term-order': {
    statement: 'Term monotonicity: a node never returns to an older term.',
    source: 'Ongaro and Ousterhout 2014',
  },
  'election.no-stale-command': {
    statement:
      'Stale leader rejection: a node never executes a command from a term older than the newest one it has accepted.',
    source: 'Ongaro and Ousterhout 2014',
  },
  'election.agreement': {
    statement:
      'Agreement: after an election, all nodes that are not down follow the one with the highest id. The algorithm “timed” (from the BSD time daemon) may elect any running node.',
    source: 'Garcia-Molina 1982',
  },
  'election.calm': { statement: 'Stability: no node starts elections again and again.', source: 'Garcia-Molina 1982' },
  'election.counts': {
    statement: 'Message complexity: an election uses the number of messages that its formula predicts.',
    source: 'Garcia-Molina 1982',
  },
  'ring.winner': {
    statement: 'Unique winner: a ring election has one winner, the participant with the highest id.',
    source: 'Chang and Roberts 1979',
  },
  'ring.hops': { statement: 'Termination: no message circles the ring forever.', source: 'Chang and Roberts 1979' },
  'switch.agreement': {
    statement:
      'Agreement on the algorithms: after a switch, members that can reach each other end up with the same algorithms.',
    source: 'Lockstep',
  },
  'mutex.exclusion': {
    statement: 'Mutual exclusion: two nodes are never in the critical section at the same true time.',
    source: 'Dijkstra 1965',
  },
  'mutex.progress': {
    statement:
      'No starvation: every request is eventually granted, if all nodes whose permission it needs are running. Once the faults are over, the ledger accepts the holder’s writes again.',
    source: 'Dijkstra 1965',
  },
  'mutex.entries': {
    statement:
      'Well-formedness: a node enters the critical section only after a request, and leaves only after it has entered.',
    source: 'Dijkstra 1965',
  },
  'mutex.order': {
    statement: 'Fairness: nodes enter in the order of the Lamport timestamps of their requests.',
    source: 'Lamport 1978',
  },
  'mutex.bypass': {
    statement: 'Bounded waiting: while one node waits, the others enter only a limited number of times.',
    source: 'Suzuki and Kasami 1985',
  },
  'mutex.votes': {
    statement:
      'Single vote and no deadlock: an arbiter (a voter in a quorum) votes for one request at a time, and no cycle of waiting nodes lasts long.',
    source: 'Maekawa 1985',
  },
  'mutex.census': {
    statement:
      'Token uniqueness: each epoch has one token, which is held by a node or is in transit. A new epoch begins when a lost token is replaced.',
    source: 'Suzuki and Kasami 1985',
  },
  'mutex.counts': {
    statement: 'Message complexity: an entry uses the number of messages that the lock’s formula predicts.',
    source: 'Ricart and Agrawala 1981',
  },
  'mutex.fencing': {
    statement:
      'Fencing: the ledger (the shared counter that the lock protects) never accepts a write whose token is older than one that it has already seen. A token from before the last switch or restart of the lock is always older. Otherwise, the token of the earlier term is older. Within one term, the token with the lower count is older. If two terms have the same number, the term whose leader has the lower id is earlier.',
    source: 'Kleppmann 2016',
  },
  'ledger.value': {
    statement:
      'No lost updates: each critical section whose write is accepted adds one to the ledger’s value, and no addition is overwritten.',
    source: 'Kleppmann 2016',
  },
};
