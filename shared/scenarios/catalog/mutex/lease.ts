/**
 * Scenarios of leases. A holder that is paused beyond its lease does not know that the lease has expired. The next node
 * enters too, and the ledger must reject the first holder's late write. A coordinator that crashes loses its state: its
 * successor waits until every lease must have expired, and issues higher fencing tokens than all earlier ones.
 */

import { compareTokens } from '../../../core/protocol.ts';
import { milliseconds, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { runEventsOfKind } from '../expectations.ts';
import { entryOrder, expectEntries, expectRegister, manualMutex, mutexNodes, requestsAt } from './cluster.ts';

const pausedHolderScenario = (
  fencing: boolean,
  name: string,
  title: string,
): Pick<Scenario, Exclude<keyof Scenario, 'expectations'>> => ({
  name,
  title,
  seed: 1,
  nodes: mutexNodes(),
  clock: 'berkeley',
  election: {},
  mutex: { ...manualMutex('central-lease', 400), lease: seconds(2) },
  fencing,
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(12),
  timeline: [
    ...requestsAt(3, 'kmc'),
    { at: seconds(3.2), verb: 'pause', node: 'kmc' },
    ...requestsAt(3.5, 'mit'),
    { at: seconds(8.2), verb: 'resume', node: 'kmc' },
  ],
});

const entersWithHigherToken = {
  says: 'mit enters with a higher fencing token while kmc is paused',
  met: (run: Run) => {
    const [first, second] = runEventsOfKind(run, 'mutex.entered');
    return (
      entryOrder(run).join() === 'kmc,mit' && compareTokens(second?.token ?? zeroToken, first?.token ?? zeroToken) > 0
    );
  },
};
const zeroToken = { term: { number: 0, node: 0, incarnation: 0 }, count: 0 } as Parameters<typeof compareTokens>[0];

export const holderPaused: Scenario = {
  ...pausedHolderScenario(
    true,
    'holder-paused',
    'A holder is paused for 5 s with a lease of 2 s: the ledger rejects its late write.',
  ),
  expectedVerdicts: { 'mutex.exclusion': 'expected-violation' },
  expectations: [
    entersWithHigherToken,
    { says: "kmc's late write is rejected", met: (run) => runEventsOfKind(run, 'mutex.fenced', 'kmc').length === 1 },
    expectRegister(1),
  ],
};

export const holderPausedUnfenced: Scenario = {
  ...pausedHolderScenario(
    false,
    'holder-paused-unfenced',
    'A holder is paused for 5 s with a lease of 2 s, and no fencing: an update is lost.',
  ),
  expectedVerdicts: {
    'mutex.exclusion': 'expected-violation',
    'mutex.fencing': 'expected-violation',
    'ledger.value': 'expected-violation',
  },
  expectations: [
    entersWithHigherToken,
    {
      says: "kmc's late write is accepted",
      met: (run) => runEventsOfKind(run, 'ledger.accepted').filter(({ stale }) => stale).length === 1,
    },
    {
      says: 'the ledger acknowledges two writes, but its counter shows 1',
      met: (run) =>
        runEventsOfKind(run, 'mutex.written').length === 2 &&
        runEventsOfKind(run, 'ledger.accepted').at(-1)?.value === 1,
    },
  ],
};

export const coordinatorKilled: Scenario = {
  name: 'coordinator-killed',
  title:
    'The coordinator is killed while mit holds the lock. Its successor waits for the lease to expire, and fencing tokens increase across all three terms.',
  seed: 1,
  nodes: mutexNodes(),
  clock: 'berkeley',
  election: {},
  mutex: manualMutex('central-lease', 300),
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(14),
  timeline: [
    ...requestsAt(3, 'mit'),
    { at: seconds(3.1), verb: 'kill', node: 'master' },
    ...requestsAt(3.2, 'kmc', 'tapmi'),
    { at: seconds(8), verb: 'restart', node: 'master' },
    ...requestsAt(11, 'sols', 'mit'),
  ],
  expectations: [
    expectEntries(5),
    {
      says: 'fencing tokens increase under the leaders master, sols and master again',
      met: (run) => {
        const tokens = runEventsOfKind(run, 'mutex.entered').flatMap(({ token }) => (token === null ? [] : [token]));
        const isIncreasing = tokens.every((token, i) => i === 0 || compareTokens(token, tokens[i - 1] ?? token) > 0);
        const leaders = tokens.flatMap(({ term }, i) =>
          term.number === tokens[i - 1]?.term.number ? [] : [term.node],
        );
        return isIncreasing && leaders.join() === '5,4,5';
      },
    },
    expectRegister(5),
  ],
};
