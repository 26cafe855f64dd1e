/** The titles of the violations in the Verdicts view. */

/** What a violation of each invariant looks like. The titles have no tense, so they fit the present and the past. */
export const violationTitles: Readonly<Record<string, string>> = {
  'clock.bound': 'A clock outside its error bound',
  'clock.steady': 'A clock outside its bound for steady rates',
  'clock.monotonic': 'A clock going backwards',
  'clock.progress': 'A clock without corrections',
  'clock.convergence': 'Clocks that stay apart',
  'berkeley.average': 'An average outside the range of the correct clocks',
  'detector.suspicions': 'A wrong belief about which nodes have crashed',
  'election.one-leader': 'More than one leader',
  'election.one-lease': 'Two leaders with a lease at the same time',
  'election.one-per-term': 'Two leaders in one term',
  'election.term-order': 'A return to an older term',
  'election.no-stale-command': 'An old leader’s command carried out',
  'election.agreement': 'No agreement on the right leader',
  'election.calm': 'One election after another',
  'election.counts': 'An election with an unexpected number of messages',
  'ring.winner': 'The wrong winner of a ring election',
  'ring.hops': 'A message that keeps going round the ring',
  'switch.agreement': 'Members that run different algorithms',
  'mutex.exclusion': 'Two nodes in the critical section at the same time',
  'mutex.progress': 'A request for the lock that is not granted',
  'mutex.entries': 'An entry without a request, or an exit without an entry',
  'mutex.order': 'Entries out of the order of their requests',
  'mutex.bypass': 'A waiting node overtaken too often',
  'mutex.votes': 'A double vote, or a deadlock',
  'mutex.census': 'A lost or duplicated token',
  'mutex.counts': 'An entry with an unexpected number of messages',
  'mutex.fencing': 'A write with an old fencing token',
  'ledger.value': 'A lost update',
};

export const violationTitleOf = (rule: string): string => violationTitles[rule] ?? 'A violation';
