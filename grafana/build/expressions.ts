/** PromQL expressions and panel settings that several dashboards share. */
import { nodeStates } from '../../shared/core/node-state.ts';

/** Matches the selected nodes. */
export const node = 'node=~"$node"';
/**
 * The names of the variables that select an algorithm. Each dashboard has its own variable, because Grafana passes
 * selections on to the other dashboards. With one shared variable, the lock dashboard could receive the name of an
 * election algorithm.
 */
const algorithmVariables = ['clock', 'election', 'mutex'] as const;
export type AlgorithmVariable = (typeof algorithmVariables)[number];
export const algorithmOf = (choice: AlgorithmVariable): string => `algorithm=~"$${choice}"`;
/**
 * Matches the message kinds of the selected algorithms. A kind starts with the name of its algorithm. A user's program
 * is named `program` whether it is the clock algorithm, the election or the lock. So the matcher also excludes the
 * program kinds of the two other topics.
 */
export const kindOf = (choice: AlgorithmVariable): string =>
  `kind=~"$${choice}[.].+",kind!~"program[.](${algorithmVariables.filter((other) => other !== choice).join('|')}).*"`;

/** Clocks that are further apart than this are not in sync. While the console is down, its last value applies. */
export const inSyncLimit = 'cluster:lockstep_clock_in_sync_limit_seconds:last';

/** A subquery over each second of a range. Without the offset, Prometheus 2 would include both ends. */
const everySecondOf = (range: string): string => `[${range}:1s] offset -1ms`;

/**
 * The exact increase of a counter over ten seconds (eleven scrapes). PromQL's `increase` extrapolates, so it could
 * report 10 events when there were 9. For a process that started within the ten seconds, the increase is taken from
 * zero, so it includes the events before the first scrape. There is no value until Prometheus has watched for ten seconds.
 *
 * If a graph step (the time between two points of a graph) is longer than a second, the result is the maximum over the
 * step, so that zooming out hides nothing. Prometheus then evaluates the query for every second. To keep that cheap,
 * the query sums early and uses only functions of a single series.
 */
export function exactIncrease(counter: string, by?: string): string {
  const sum = by === undefined ? 'sum' : `sum by (${by})`;
  const started = 'last_over_time(process_start_time_seconds[11s])';
  // A restarted process is first scraped some time after its start.
  const wasRunning = `(${started} == bool last_over_time(process_start_time_seconds[10m] offset 10s) or ${started} < bool time() - 10)`;
  // After a pause, the value from before it is older than the ten seconds.
  const lowest = `min_over_time(${counter}[11s])`;
  const before = `${sum} ((last_over_time(${counter}[10m] offset 10s) <= ${lowest} or ${lowest}) * on (node) group_left() ${wasRunning})`;
  const hasWatched = 'last_over_time(process_start_time_seconds[1m] offset 10s)';
  return `max_over_time((${sum} (last_over_time(${counter}[11s])) - ${before} and on () ${hasWatched})${everySecondOf('$__interval')})`;
}

/**
 * The exact increase of a counter in the last minute, summed over all nodes. It adds up the increase of each second, so
 * a node that has restarted keeps what it counted before. The first scrape of a new process counts in full.
 */
export const countInLastMinute = (counter: string): string =>
  `sum_over_time(sum(${counter} - last_over_time(${counter}[10m] offset 1s) >= 0 or last_over_time(${counter}[1s]) * on (node) group_left() (time() - process_start_time_seconds < bool 60))${everySecondOf('1m')})`;

/** Averages an expression over every second of a graph step. Otherwise only the last second would be shown. */
export const averageOverStep = (expr: string): string => `avg_over_time((${expr})${everySecondOf('$__interval')})`;

/** Sets a label of every series to a fixed text. */
export const labelled = (expr: string, label: string, text: string): string =>
  `label_replace(${expr}, "${label}", "${text}", "", "")`;

/** Falls back to a series named `none` if nothing matches, because a stat panel without a series stays empty. */
export const orNone = (expr: string, label = 'node'): string =>
  `${expr} or on () ${labelled('vector(0)', label, 'none')}`;

/**
 * The targets that have missed two scrapes in a row; on a busy machine a running node can miss one. A target that has
 * never answered gets 30 seconds to start, because Prometheus often starts first.
 */
export function downTargets(matchers: string): string {
  const up = `up{job="lockstep",${matchers}}`;
  return `(${up} == 0 and ${up} offset 1s == 0 unless (max_over_time(${up}[1m]) == 0 and count_over_time(${up}[1m]) < 30))`;
}

/** Keeps only the label `peer`, under the name `node`. */
export const byPeer = (expr: string): string => `max by (node) (label_replace(${expr}, "node", "$1", "peer", "(.*)"))`;

/** A gauge that the console has for each node, with the node's name as `node`. It bridges one missed scrape. */
export const fromConsole = (gauge: string): string => byPeer(`${gauge} or ${gauge} offset 1s`);

/** The nodes that do not run, with the value 0. The scrapes decide only while the console is down, or awaits the node. */
export function notRunning(matchers: string): string {
  const states = `(${fromConsole('lockstep_console_node_state')} != ${nodeStates.indexOf('starting')} and on (node) up{job="lockstep",${matchers}})`;
  return `(0 * (${states} != ${nodeStates.indexOf('running')}) or (max by (node) ${downTargets(matchers)} unless ${states}))`;
}

/**
 * The verdict on each invariant as a number. All series of an invariant are 0 until the invariant has been checked. The
 * query returns no value for that time, so the panel shows a gap and not `holds`. An expected violation that is over has
 * the number after the last verdict's. Unless it has found a bug, no invariant has a value while no member runs, and
 * none of Berkeley's while another algorithm does.
 */
export function verdictsOn(invariants: string): string {
  const verdicts = ['holds', 'at-risk', 'expected-violation', 'bug', 'inconclusive'];
  const verdict = verdicts
    .map((name, value) => `(${value} * lockstep_rule_verdict{rule=~"${invariants}",verdict="${name}"})`)
    .slice(1)
    .join(' + on (rule) ');
  const isOver = 'lockstep_rule_verdict{verdict="expected-violation"} * on (rule) (1 - lockstep_rule_violated)';
  const step = verdicts.length - verdicts.indexOf('expected-violation');
  const unused = `lockstep_rule_verdict{rule=~"berkeley[.].+",verdict="bug"} == 0 unless on () lockstep_console_clock_correction{algorithm="berkeley"}`;
  // This metric is NaN while no member runs.
  const correction = 'lockstep_console_clock_correction';
  const idle = `lockstep_rule_verdict{verdict="bug"} == 0 and on () (${correction} unless on () ${correction} >= 0)`;
  return `(${verdict} + on (rule) (${step} * ${isOver})) and on (rule) (lockstep_rule_verdict == 1) unless on (rule) (${unused}) unless on (rule) (${idle})`;
}
