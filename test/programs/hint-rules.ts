/**
 * The sentences of hints that state a rule, and nothing about the run. Each is listed whole, under the start of the
 * invariants whose hint may have it. A rule is a regular expression, without its last full stop.
 */
const ringOrder = 'in the order of the (?:ids|ring that the node gets at its start \\(here [n\\d, ]+\\))';

export const hintRules: Readonly<Record<string, readonly string[]>> = {
  'clock.': [
    'It must move to the average too',
    'A node must stop its rounds when another node leads',
    'A clock reading is about half a round trip old when it arrives',
    'The average includes the leader’s clock. Each clock, also the leader’s, must move to that average',
    'In Cristian’s algorithm the leader sends the value of its clock, and never adjusts that clock',
    'A clock that is far from most others is faulty. It must be corrected, but must not count for the average',
    'The common time must come from the nodes’ clocks',
  ],
  'clock.bound': [
    'The leader read its clock at some moment of the round trip',
    'So the reading plus half of the round trip is wrong by at most that half',
  ],
  'clock.causality': ['A message in one direction does not show its delay'],
  'election.': ['The running node with the (?:highest|lowest) id must win(?:, also if it has just restarted)?'],
  'election.highest': ['A node may win only when it knows that no higher node is running'],
  'election.lowest': ['A node may win only when it knows that no lower node is running'],
  'election.causality': [
    'The list of ids and the failure detector do not elect a leader',
    'A crash only starts an election',
    'A message must bring the result',
  ],
  'election.terms': [
    'The term of a node never decreases, not even after a restart',
    'The term is the second argument of follow',
    'An old copy of the library leaves it out, and lockstep new writes a new copy',
  ],
  'election.majority': [
    'A winner needs the votes of more than half of all nodes. Nodes that are down or cut off still count',
    'A node that no longer hears from its leader starts an election. A winner needs a majority, and not every node',
  ],
  'bully.announcement': ['In the Bully algorithm, the winner itself sends the result to every lower node'],
  'bully.challenge': [
    'A node that notices the crash of the leader sends election to the higher nodes, also if it does not expect to win',
  ],
  'ring.neighbours': [`Each message must go to the next node ${ringOrder}`, 'Only a node that is down may be skipped'],
  'ring.round': [
    `Each node passes the election on to the next running node, ${ringOrder}, until it is back at the node that started it`,
  ],
  'mutex.progress': ['Every request must get its turn'],
  'mutex.causality': [
    'A node may stay inside for any time, so the next node must learn from a message that it has left',
  ],
  'mutex.permission': [
    'In the algorithm of Ricart and Agrawala, a node asks every other node, and waits for all replies',
    'In the algorithm of Ricart and Agrawala, each node gives only its own permission',
    'It replies when a request arrives, or when it leaves',
    'In the algorithm of Ricart and Agrawala, a node that is inside defers its reply',
    'When it leaves, it replies only to the deferred requests',
  ],
  'mutex.order': ['If a chain of messages leads from one request to another, the first must be served first'],
  'mutex.no-coordinator': ['In this assignment, no single node may decide for all others'],
  'program.cost': [
    'An election needs one round to find the winner and one to announce it',
    'Each other node gets one request and sends one reply',
  ],
};
