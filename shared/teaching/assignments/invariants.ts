/** The invariants that assignments check. docs/reference/assignments.md lists them. */
export const assignmentInvariants = {
  'clock.precision':
    'From 15 s after the start or a fault, the clocks of all running nodes are within 10 ms of each other.',
  'clock.validity':
    'The clocks agree on a time that comes from the uncorrected clocks: the leader’s, their average, or any time near their range.',
  'clock.leader': 'The clocks keep `clock.precision`, and are within 10 ms of the highest node’s uncorrected clock.',
  'clock.mean': 'The clocks keep `clock.precision`, and are within 30 ms of the mean of the uncorrected clocks.',
  'clock.median':
    'The clocks keep `clock.precision`, and are within 1 s of the median of the uncorrected clocks. So a clock that is far off must not move the others.',
  'clock.bound':
    'If `adjust` has a `bound`, the adjusted clock is at most that far from the leader’s clock. A correction from a leader that has been replaced is compared with that leader.',
  'clock.causality':
    'A follower adjusts its clock after a round trip: a chain of messages that leaves the node and returns to it.',
  'election.agreement': 'From 10 s after the start or a fault, all running nodes follow the same running node.',
  'election.highest':
    'That leader is the highest running node. No node makes itself leader while a higher node has been running for 10 s, or from the start.',
  'election.lowest': 'Replaces `election.highest` in an assignment in which the lowest id wins.',
  'election.terms':
    'A node names a term with each leader. A term has at most one leader, and the term of a node never decreases, not even after a restart.',
  'election.majority':
    'A node makes itself leader only after it has heard from a majority. After 10 s of a partition, a side with a majority follows one of its own nodes.',
  'election.termination':
    'From 10 s after the start or a fault, followers send each other only pings and their answers.',
  'election.causality':
    'A chain of messages from the winner reaches every follower. In `bully` and `ring`, a node follows the successor of a crashed leader only after that chain.',
  'bully.announcement': 'After an election, every other running node has received a message directly from the winner.',
  'bully.challenge':
    'If the winner reacts to the failure detector, lower nodes that suspect the leader do not just wait: one of them sends a message or sets a timer.',
  'ring.round': 'In an election, a chain of messages goes once round the ring of running nodes.',
  'ring.neighbours':
    'A message between two running nodes goes to a neighbour on the ring of running nodes. In an election, any node may ping the leader. A lock may also skip a node that it suspects.',
  'mutex.exclusion': 'At most one node is in the critical section.',
  'mutex.progress':
    'A node enters within 5 s of its request. If a fault happens meanwhile, it enters within 8 s of the end of that fault.',
  'mutex.causality': 'A chain of messages leads from each exit to the next entry.',
  'mutex.permission':
    'A node enters only after it has asked each node that was inside since its own last entry, and that node has replied. No node acts as a coordinator, or replaces the deferred reply by a message to all nodes.',
  'mutex.order':
    'If a chain of messages leads from one request to another, the first is served first. A chain does not count if it has overtaken the first node’s own message to the second.',
  'mutex.no-coordinator':
    'In a run with at least four nodes, all of which enter, no node is the sender or the receiver of every message from the first request on.',
  'logical.events':
    'A node reports one timestamp for each local event and each send, and at most one for a receipt. It sends exactly the messages that it is asked to send.',
  'logical.lamport': 'If event A happened before event B, the timestamp of A is less than that of B.',
  'logical.vector': 'The vector of event A is less than that of event B if and only if A happened before B.',
  'logical.recall': 'Asked again for the timestamp of its latest local event, a node reports the same timestamp.',
  'program.cost':
    'The program sends at most 2(n − 1) messages for each request to enter, or 2n(n + 1) for an election on a ring of n nodes. Pings on the ring do not count. Your own stage sets its own limit.',
  'program.protocol': 'The program answers each step in time, follows the line protocol, and stays within its limits.',
  'program.determinism': 'Two runs of the same seed have the same actions in every step. Printed text may differ.',
} as const;

export type AssignmentInvariant = keyof typeof assignmentInvariants;
