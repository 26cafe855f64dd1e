/** The invariants that assignments check, in the words of the students' instructions and of the manual. */
export const assignmentInvariants = {
  'clock.precision':
    'From 15 s after the start or a fault, the clocks of all running nodes are within 10 ms of each other.',
  'clock.validity':
    'The clocks stay within 1 s of the range of the uncorrected clocks. Agreeing on an arbitrary time is not enough.',
  'clock.leader': 'The clocks keep `clock.precision`, and are within 10 ms of the highest node’s uncorrected clock.',
  'clock.mean': 'The clocks keep `clock.precision`, and are within 30 ms of the mean of the uncorrected clocks.',
  'clock.median':
    'The clocks keep `clock.precision`, and are within 1 s of the median of the uncorrected clocks. So a clock that is far off must not move the others.',
  'clock.bound':
    'If you give `adjust` a bound, the adjusted clock is within that bound of the leader’s clock. A correction from a replaced leader is compared with that leader. You need not give a bound.',
  'clock.causality':
    'A follower adjusts its clock after a round trip: it sends a message, and an answer returns, directly or through other nodes. Copying a broadcast time is not enough.',
  'election.agreement': 'From 10 s after the start or a fault, all running nodes follow the same running node.',
  'election.highest':
    'No node makes itself leader while a higher node is running, unless that node restarted in the last 10 s.',
  'election.lowest':
    'No node makes itself leader while a lower node is running, unless that node restarted in the last 10 s.',
  'election.terms':
    'A node names a term with each leader. A term has at most one leader, and the term of a node never decreases, not even after a restart.',
  'election.majority':
    'A node makes itself leader only after it has heard from a majority. After 10 s of a partition, a side with a majority follows one of its own nodes.',
  'election.termination':
    'From 10 s after the start or a fault, followers send each other only pings and their answers. A ping is sent on a timer, and its receiver at most answers it.',
  'election.causality':
    'In each election, a message from the winner reaches every follower, directly or through other nodes. If the old leader has crashed, the winner sends it after the crash. The list of ids and the failure detector are not enough.',
  'bully.announcement': 'After an election, every other running node has received a message directly from the winner.',
  'bully.challenge':
    'If the winner reacts to the failure detector, the other nodes that suspect the leader do not just wait: one of them sends a message or sets a timer.',
  'ring.round': 'In each election, a message is passed once round the ring of running nodes.',
  'ring.neighbours':
    'A node sends only to its neighbours on the ring, and skips a node only if that node is down. In an election, any node may ping the leader.',
  'mutex.exclusion': 'At most one node is in the critical section.',
  'mutex.progress':
    'A node enters within 5 s of its request. If a fault happens meanwhile, it enters within 8 s of the end of that fault.',
  'mutex.causality':
    'A node enters only after a message has told it that the previous node has left, directly or through other nodes. Waiting for a time is not enough.',
  'mutex.permission':
    'A node enters only after it has asked each node that was inside since its own last entry, and that node has replied. No node acts as a coordinator, or replaces the deferred reply by a message to all nodes.',
  'mutex.order':
    'If a chain of messages leads from one request to another, the first is served first. A chain does not count if it has overtaken the first node’s own message to the second.',
  'mutex.no-coordinator':
    'In a run with at least four nodes, all of which enter, no node is the sender or the receiver of every message from the first request on.',
  'logical.events':
    'A node reports one timestamp for each local event and each send, and at most one for a receipt. It sends exactly the messages that it is asked to send.',
  'logical.lamport':
    'If event A happened before event B, the timestamp of A is less than that of B. Concurrent events may have any timestamps.',
  'logical.vector':
    'If event A happened before event B, the vector of A is less than that of B. If they are concurrent, neither vector is less than the other.',
  'logical.recall': 'Asked again for the timestamp of its latest local event, a node reports the same timestamp.',
  'program.cost': 'The nodes send no more messages than the stage allows.',
  'program.protocol': 'The program answers each step in time, follows the line protocol, and stays within its limits.',
  'program.determinism': 'Two runs of the same seed have the same actions in every step. Printed text may differ.',
} as const;

export type AssignmentInvariant = keyof typeof assignmentInvariants;

/**
 * A rule is an invariant, or one form of it after a slash. Students' copies store these names in `hidden-rules`, so
 * none may be renamed.
 */
export const ruleTexts = {
  ...assignmentInvariants,
  'clock.validity/leader': 'The clocks stay within 10 ms of the leader’s uncorrected clock.',
  'clock.validity/average':
    'The clocks stay within 30 ms of the average of the uncorrected clocks. That is their mean, their median, or a time between the two.',
  'election.highest/result': 'The running node with the highest id must win.',
  'election.lowest/result': 'The running node with the lowest id must win.',
  'election.causality/successor':
    'After the leader has crashed, a node follows the new leader only when the result of an election has reached it. The failure detector only tells you when to start one.',
  'ring.neighbours/lock':
    'A node sends only to its neighbours on the ring. It skips a node only if that node is down or suspected.',
  'program.cost/ring':
    'One election among n nodes takes at most 2n(n + 1) messages. Pings, and messages to a node that is down, do not count.',
  'program.cost/request': 'One request among n nodes takes at most 2(n − 1) messages.',
} as const;

export type RuleName = keyof typeof ruleTexts;

export const ruleNames = Object.keys(ruleTexts) as readonly RuleName[];

export const invariantOf = (name: RuleName): AssignmentInvariant => name.split('/')[0] as AssignmentInvariant;
