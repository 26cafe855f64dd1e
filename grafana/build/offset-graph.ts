/** The main graph of the home dashboard. Its axis follows the clocks, which can be far from true time and still agree. */
import { coloursByName } from './colours.ts';
import { inSyncLimit, node } from './expressions.ts';
import { invisible, timeSeries } from './panels.ts';

const errors = `lockstep_clock_error_seconds{role!="ledger",${node}}`;
const uncorrected = 'lockstep_clock_state{state="unknown"} == 1';

/** NaN while no clock has been corrected. */
const groupError = `scalar(quantile(0.5, lockstep_clock_error_seconds unless on (node) ${uncorrected}))`;
/** In seconds. The clocks of a new cluster are this far apart. */
const maxDrawnDistance = 1;
/**
 * A restarted clock can be many seconds from the group until its first correction. That one point would flatten the
 * other lines for as long as it is in the time range.
 */
const drawn = `(${errors} unless on (node) (abs(${errors} - ${groupError}) > ${maxDrawnDistance} and on (node) ${uncorrected}))`;

/** Two invisible lines keep the axis as wide as the limit of clocks in sync, so that it does not magnify noise. */
const axisEnd = (sign: '+' | '-'): string => `1000 * (quantile(0.5, ${drawn}) ${sign} ${inSyncLimit} / 2)`;

export const offsetGraph = timeSeries({
  id: 7,
  title: 'Clock offset from true time (above zero: ahead)',
  description: `Each node's clock minus true time. The clocks drift apart, and each round brings them together: under Berkeley at their average, and under Cristian at the leader's clock. A restarted clock that is more than ${maxDrawnDistance} s from the others is drawn from its first correction on. On several hosts, an extra line shows the uncertainty of true time.`,
  queries: [
    { expr: `1000 * ${drawn}`, legend: '{{node}}' },
    { expr: '1000 * lockstep_true_time_error_seconds > 0', legend: 'uncertainty of true time' },
    { expr: axisEnd('+'), legend: 'top of the axis' },
    { expr: axisEnd('-'), legend: 'bottom of the axis' },
  ],
  // Grafana's unit of time would change to minutes, in which all labels of the axis look alike.
  unit: 'suffix:ms',
  axis: {},
  overrides: [...coloursByName({ 'true time': 'text' }), invisible('/ of the axis$/')],
});
