/** The invariants that assignments check. docs/reference/assignments.md lists them. */
export const assignmentInvariants = {
  'clock.precision': 'From 15 s after the start or a fault, the clocks of all running nodes are within 10 ms of each other.',
  'clock.validity': 'The clocks agree on a time that comes from the uncorrected clocks: the leader’s, their mean, or any time near their range.',
  'clock.bound': 'If `adjust` has a `bound`, the adjusted clock is at most that far from the leader’s clock.',
  'election.agreement': 'From 10 s after the start or a fault, all running nodes follow the same running node.',
  'election.highest':
    'That leader is the highest running node. No node makes itself leader while a higher node has been running for 10 s, or from the start.',
  'election.termination': 'From 10 s after the start or a fault, no node sends a message to another, unless one of the two is the leader.',
  'bully.announcement': 'After an election, every other running node has received a message directly from the winner.',
  'ring.neighbours': 'A message between two running nodes goes to a neighbour on the ring of running nodes, which is in the order of their ids.',
  'mutex.exclusion': 'At most one node is in the critical section.',
  'mutex.progress': 'A node enters within 5 s of its request. If a fault happens meanwhile, it enters within 8 s of the end of that fault.',
  'mutex.permission': 'A node enters only if each other node has sent it a message since that node last entered.',
  'program.cost': 'The program sends at most 2(n − 1) messages for each request to enter, or 2n(n + 1) for an election on a ring of n nodes.',
  'program.protocol': 'The program answers each step in time, follows the line protocol, and stays within its limits.',
  'program.determinism': 'Two runs of the same seed have the same actions in every step. Printed text may differ.',
} as const;

export type AssignmentInvariant = keyof typeof assignmentInvariants;
