/**
 * What distributed algorithms assume of links, processes and clocks, as a closed list.
 *
 * Each algorithm says which of these its safety rests on, and which its liveness. An observer of the history finds out where
 * one was broken, for whom and for how long (`checkers/`), and only that excuses what fails. The last ones are no
 * algorithm's: they are what the judge of a history assumes of it.
 */
export const assumptions = {
  'no-loss': 'links lose no message',
  'no-duplication': 'links deliver no message twice',
  fifo: 'what is sent first over a link arrives first',
  'bounded-delay': 'no message takes longer than time-outs allow for',
  'least-delay': 'no message takes less time than readings of clocks allow for',
  'accurate-detector': 'nobody is suspected who lives (strong accuracy, Chandra and Toueg 1996)',
  'no-long-pause': 'no process stands still for longer than the detector or a lease allows for',
  'no-crash': 'every process that is needed is up',
  'no-restart': 'a process that has crashed does not come back',
  'stable-membership': 'no process comes or goes',
  'stable-leader': 'the leader stays the same',
  'one-coordinator': 'one process leads at a time',
  'stable-storage': 'what a process has written to its disk is there when it starts again',
  'unique-ids': 'no two processes that run have the same id',
  'all-permissions': 'nobody enters without the permission of one who lives',
  'unexpired-lease': 'a process that is inside by a lease renews it or leaves before it ends',
  'bounded-drift': 'no raw clock drifts by more than rho',
  'steady-rates': 'the rate of a raw clock wanders, and does not jump',
  'continuous-clocks': 'no raw clock jumps',
  'honest-clocks': 'every process tells the clock that it has',
  'agreeing-clocks': 'enough clocks are synchronized and agree for a correction, and it is within the panic limit',
  fencing: 'the resource refuses tokens that are older than the newest it has seen',
  inquiry: "Maekawa's arbiters ask a grant back where a better request comes later",
  'guarded-average': 'the averaging rule leaves out clocks that lie far from the majority',
  'complete-history': 'every event was told, and in the order of true time',
  'awake-observer': 'the observer hears of everything in time, and never stands still',
  'common-time': 'all processes are observed against the same true time',
} as const satisfies Readonly<Record<string, string>>;

export type Assumption = keyof typeof assumptions;
