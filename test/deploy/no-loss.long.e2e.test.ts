/**
 * Every election message between running nodes arrives, when the containers start and when the leader has been paused.
 * The variable `ROUNDS` sets the number of starts and of pauses of each kind.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq, fetchState } from '../../services/lab/client/console-client.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { type Cluster, clockNodes, eventually, named, type Running, report, start } from '../helpers/e2e/cluster.ts';
import { electionMessages } from '../helpers/integration/history-checks.ts';

const SERVICES = ['console', 'ledger', 'kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop'];
const SECOND = 1_000;
const rounds = Array.from({ length: Number(process.env.ROUNDS ?? 1) }, (_, i) => i + 1);
const starts = rounds.flatMap((round) => [2 * round - 1, 2 * round]);

let here: Cluster;
let end: Running['end'] | undefined;

beforeAll(async () => {
  ({ here, end } = await start({}, ...SERVICES));
}, 600 * SECOND);

afterAll(() => end?.(), 120 * SECOND);

const readState = (): Promise<StateView> => fetchState({ consoleUrl: here.console });

/** Waits until all nodes follow `master` in one term other than `oldTerm`, and are synchronised. */
const waitForMaster = (oldTerm?: StateView['term']): Promise<StateView> =>
  eventually('all follow master', 120 * SECOND, readState, (state) =>
    clockNodes(state).every(
      ({ up, leader, term, clock }) =>
        up && leader === 'master' && term === state.term && term !== oldTerm && clock.status === 'synchronized',
    ),
  );

const waitForSols = (): Promise<StateView> =>
  eventually('kmc follows sols', 120 * SECOND, readState, (state) => named(state, 'kmc').leader === 'sols');

/** Checks the election messages that follow the console's event number `after`, and returns them. */
async function expectArrivals(what: string, after = 0): Promise<readonly string[]> {
  let arrived: readonly string[] = [];
  async function findMissing(): Promise<readonly string[]> {
    const messages = electionMessages(await fetchHistory({ consoleUrl: here.console }), after);
    arrived = messages.arrived;
    return messages.missing;
  }
  await eventually('no election message is missing', 15 * SECOND, findMissing, ({ length }) => length === 0, SECOND);
  report(`${what}: all ${arrived.length} election messages arrived`);
  return arrived;
}

test.each(starts)('start %i', async (round) => {
  const up = (...services: readonly string[]) => here.compose('up', '--detach', '--no-build', ...services);
  if (round > 1) await here.compose('down', '--volumes', '--timeout', '2');
  // On a slow machine, the first containers elect a leader before the others have started.
  if (round % 2 === 0) {
    await up('console', 'kmc', 'sols');
    await waitForSols();
    await up('--no-deps', ...SERVICES);
  } else if (round > 1) await up(...SERVICES);
  await waitForMaster();
  await expectArrivals(`start ${round}`);
});

const pauses: Readonly<Record<string, () => Promise<unknown>>> = {
  'lockstep pause': () => here.compose('run', '--rm', '-T', 'lockstep', 'pause', 'master', '--for', '3s'),
  async 'docker pause'() {
    const readLog = (): Promise<string> => here.compose('logs', '--no-color', 'sols');
    const countClosed = (log: string): number => log.split('lost the connection to master').length;
    const before = countClosed(await readLog());
    await here.compose('pause', 'master');
    await eventually('sols has closed its connection', 60 * SECOND, readLog, (log) => countClosed(log) > before);
    await waitForSols();
    await here.compose('unpause', 'master');
  },
};

describe.each(Object.entries(pauses))('%s', (name, pauseLeader) => {
  test.each(rounds)('of the leader, round %i', async (round) => {
    const { term } = await waitForMaster();
    const after = await fetchNewestSeq({ consoleUrl: here.console });
    await pauseLeader();
    await waitForMaster(term);
    expect(await expectArrivals(`${name} ${round}`, after)).toContain('bully.coordinator from 5 to 1');
  });
});
