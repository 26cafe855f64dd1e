/** Says who changes each setting. The reference has a table for each audience, with the students' first. */

export type Audience = 'student' | 'deployment' | 'research';

const studentVariables: readonly string[] = [
  'DRIFTS',
  'CLOCK',
  'CLOCK_PERIOD_MS',
  'ELECTION',
  'ELECTION_BEGINS',
  'ELECTION_RING',
  'MODE',
  'HEARTBEAT_MS',
  'ELECTION_OK_MS',
  'MUTEX',
  'MUTEX_THINK_MS',
  'MUTEX_HOLD_MS',
  'MUTEX_LEASE_MS',
  'FENCING',
  'PROGRAM_COMMAND',
  'PROGRAM_FOLDER',
  'PROGRAM_TIMEOUT_MS',
  'LINK_DELAY',
  'LINK_LOSS',
  'LINKS',
  'SEED',
  'LOG_LEVEL',
  'LOG_FORMAT',
];

const deploymentVariables: readonly string[] = [
  'CLUSTER',
  'NODE_ID',
  'NODE_NAME',
  'LISTEN_HOST',
  'KUBERNETES_NAMESPACE',
  'KEY_FILE',
  'STATE_DIR',
  'OFFSET_MS',
  'DRIFT_PPM',
  'TRUE_TIME',
  'NTP_PORT',
];

export function audienceOfVariable(name: string): Audience {
  if (studentVariables.includes(name)) return 'student';
  return deploymentVariables.includes(name) ? 'deployment' : 'research';
}

const studentTuningFields: readonly string[] = ['tuning.drifts', 'tuning.cristian.period', 'tuning.berkeley.period'];

const otherResearchFields: readonly string[] = [
  'election.waitsForMembers',
  'election.detector.missed',
  'election.listen',
  'election.minAnswerWithin',
  'election.coordinatorWithin',
  'election.lease',
  'mutex.idlePause',
  'mutex.onCrash',
  'mutex.quorums',
  'mutex.yields',
  'mutex.tree',
  'mutex.links',
];

/** `path` is a field of a scenario file, such as `election.mode`. */
export function audienceOfField(path: string): Audience {
  if (path.startsWith('tuning.')) return studentTuningFields.includes(path) ? 'student' : 'research';
  return otherResearchFields.includes(path) ? 'research' : 'student';
}
