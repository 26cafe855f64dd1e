/**
 * The complete list of assumptions about links, nodes and clocks.
 *
 * Each algorithm declares which of them its safety needs and which its liveness needs. The checkers
 * (`shared/checkers/`) find in the history which assumption was broken, for which nodes and for how long. Only a broken
 * assumption explains a violation. The last three entries belong to no algorithm: they are the checkers' own
 * assumptions about the history.
 */
export const assumptions = {
  'no-loss': 'links lose no message',
  'no-duplication': 'links deliver no message twice',
  fifo: 'each link delivers messages in the order in which they were sent',
  'bounded-delay': 'no message takes longer than the timeouts allow',
  'least-delay': 'no message is faster than the minimum delay that clock readings assume',
  /** Strong accuracy (Chandra and Toueg 1996). */
  'accurate-detector': 'a running node is never suspected',
  'no-long-pause': 'no node is paused for longer than the failure detector or a lease allows',
  'no-crash': 'every required node is up',
  'no-restart': 'a crashed node does not restart',
  'stable-membership': 'no node joins or leaves',
  'stable-leader': 'all nodes follow the same leader, without a change',
  'one-coordinator': 'there is exactly one leader at a time',
  'one-election': 'one election runs at a time, and all nodes use the same algorithm for it',
  'stable-storage': 'persisted state survives a restart',
  'unique-ids': 'no two running nodes have the same id',
  'all-permissions': 'a node enters the critical section only with every permission that it needs from running nodes',
  'unexpired-lease': 'a node that holds a lease renews it or leaves the critical section before it expires',
  'bounded-drift': 'no raw clock drifts faster than the limit rho',
  'steady-rates': 'the rate of a raw clock changes only gradually',
  'continuous-clocks': 'no raw clock jumps',
  'honest-clocks': 'every node reports its clock truthfully',
  'announced-slew': 'every follower hears from the leader before the leader begins to slew fast',
  'agreeing-clocks': 'enough clocks are synchronised and agree on a correction within the panic limit',
  fencing: 'the resource rejects fencing tokens older than the newest that it has seen',
  inquiry: "Maekawa's arbiters recall a grant if a request with higher priority arrives",
  'guarded-average': 'the average excludes clocks that are far from the majority',
  'complete-history': 'every event was recorded, in the order of true time',
  'awake-observer': 'the observer receives every event in time and is never paused',
  'common-time': 'all nodes are observed against the same true time',
} as const satisfies Readonly<Record<string, string>>;

export type Assumption = keyof typeof assumptions;
