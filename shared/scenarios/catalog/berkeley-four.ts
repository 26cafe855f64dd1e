/** The lab sheet's third program: a master and four named slaves, KMC, MIT, TAPMI and SOLS. */
import { defaults } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { noPeerAnswered } from '../../algorithms/clocks/berkeley/types.ts';
import { nodeId } from '../../core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../core/time.ts';
import { uniformDelay } from '../../runtime/faults/delay.ts';
import type { Run, Scenario } from '../scenario.ts';
import { countEvents, endsSynchronised, startsUnsynchronised } from './expectations.ts';
import { formatBerkeleySheet } from './lab-sheet.ts';

/** The number of rounds that failed because a busy machine delayed the round trip beyond the round's timeout. */
const timedOutRounds = (run: Run): number =>
  2 * run.jitter > defaults.gather ? countEvents(run, 'berkeley.round-refused') : 0;

export const berkeleyFour: Scenario = {
  name: 'berkeley-four',
  title: "Berkeley's algorithm: the master averages its clock with those of KMC, MIT, TAPMI and SOLS.",
  seed: 1,
  nodes: [
    { id: nodeId(1), name: 'kmc', role: 'member', offset: milliseconds(350), drift: ppm(80) },
    { id: nodeId(2), name: 'mit', role: 'member', offset: milliseconds(-420), drift: ppm(-60) },
    { id: nodeId(3), name: 'tapmi', role: 'member', offset: milliseconds(120), drift: ppm(100) },
    { id: nodeId(4), name: 'sols', role: 'member', offset: milliseconds(-200), drift: ppm(-100) },
    { id: nodeId(5), name: 'master', role: 'member', offset: milliseconds(40), drift: ppm(20) },
  ],
  clock: 'berkeley',
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  // As on the lab sheet, each round polls all clients at once and uses nothing from earlier rounds.
  tuning: { berkeley: { discipline: 'offset' } },
  span: seconds(7),
  timeline: [],
  expectations: [
    startsUnsynchronised,
    {
      says: 'three rounds complete, except for rounds that time out on a busy machine',
      met: (run) => countEvents(run, 'berkeley.round-finished') + timedOutRounds(run) >= 3,
    },
    {
      says: 'all four slaves are adjusted',
      met: (run) => ['kmc', 'mit', 'tapmi', 'sols'].every((name) => countEvents(run, 'berkeley.adjusted', name) > 0),
    },
    endsSynchronised,
  ],
  labSheet: formatBerkeleySheet,
};

/** The lab sheet's second program: one client. */
export const berkeleyClient: Scenario = {
  ...berkeleyFour,
  name: 'berkeley-client',
  title: "Berkeley's algorithm with a single client: the master averages its clock with that of KMC.",
  nodes: berkeleyFour.nodes.filter(({ name }) => name === 'kmc' || name === 'master'),
  expectations: [
    startsUnsynchronised,
    { says: 'kmc is adjusted', met: (run) => countEvents(run, 'berkeley.adjusted', 'kmc') > 0 },
    endsSynchronised,
  ],
};

const clients = ['kmc', 'mit', 'tapmi', 'sols'];

/**
 * The start of the lab sheet's second and third programs: the server has no client data yet, and clients connect one by
 * one.
 */
export const berkeleyJoining: Scenario = {
  ...berkeleyFour,
  name: 'berkeley-joining',
  title: 'The master is alone at first; KMC, MIT, TAPMI and SOLS join it one by one.',
  span: seconds(24),
  timeline: [
    ...clients.map((node) => ({ at: seconds(0), verb: 'kill', node }) as const),
    ...clients.map((node, i) => ({ at: seconds(5 + 4 * i), verb: 'restart', node }) as const),
  ],
  expectations: [
    { says: 'a round runs without clients', met: (run) => repliesPerRound(run).includes(0) },
    {
      says: 'each client that joins takes part in the next rounds',
      met: (run) => [1, 2, 3, 4].every((count) => repliesPerRound(run).includes(count)),
    },
    endsSynchronised,
  ],
};

/** The number of clients that replied in each round. */
const repliesPerRound = ({ history }: Run): readonly number[] =>
  history.flatMap((e) => {
    if (e.kind === 'berkeley.round-finished') return [e.heard - 1];
    return e.kind === 'berkeley.round-refused' && e.reason === noPeerAnswered ? [0] : [];
  });
