/**
 * `lockstep demo`: starts a cluster of processes on free ports, waits for its clocks to synchronise, kills the leader,
 * and waits for the election and for the clocks again. It prints each step with its measurements, then stops the
 * cluster.
 */

import type { Command } from 'commander';
import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import type { ElectionView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeLastElection } from '../../../../shared/monitor/sentences/election-result.ts';
import { areSynchronised } from '../../../../shared/runtime/sentences/sync-status.ts';
import { exitCodes } from '../../../common/cli/failure.ts';
import { exitWhenInterrupted } from '../../../common/cli/interrupts.ts';
import { adaptCommands } from '../../../common/cli/invocation.ts';
import { coloured, outputColumns, wrapForTerminal } from '../../../common/cli/text.ts';
import { settingOf } from '../../../common/config/variables.ts';
import { webUiUrl } from '../../../console/report.ts';
import { clusterOf } from '../../../launcher/cluster.ts';
import { type Launcher, launch } from '../../../launcher/launcher.ts';
import { liveElectionTimeout } from '../../../launcher/scaled-intervals.ts';
import { buildWebUi } from '../../../launcher/web-build.ts';
import { fetchState } from '../../client/console-client.ts';
import { fetchFirstRound } from '../../client/first-round.ts';
import { waitForResult } from '../../client/wait.ts';
import { formatProblems, summariseHeld } from '../../terminal/verdicts.ts';

const examples = `
Examples:
  npx lockstep demo
  npx lockstep demo --json
`;

/** Much longer than an idle machine needs. */
const timeoutMs = 60_000;

export function registerDemo(program: Command): void {
  program
    .command('demo')
    .description('start a cluster, kill its leader, explain what happens, and exit')
    .addHelpText('before', examples)
    .option('--json', 'print one JSON object, and nothing else')
    .action(async ({ json }: { readonly json?: boolean }) => {
      exitWhenInterrupted();
      const log = (line: string): void => (json === true ? undefined : console.log(wrapForTerminal([line]).join('\n')));
      const buildError = await buildWebUi();
      if (buildError !== undefined) log(`The web UI could not be built: ${buildError}`);
      const launcher = await launch({
        nodes: clusterOf(),
        ports: { base: 0, console: 0 },
        env: {
          SETTLE_MS: '3000',
          DRIFTS: settingOf(process.env, 'DRIFTS') ?? 'large',
          ...liveElectionTimeout(5, process.env),
        },
      });
      try {
        const result = await runDemo(launcher, log);
        if (json === true) console.log(JSON.stringify({ ok: result.bugs.length === 0, world: 'processes', ...result }));
        if (result.bugs.length > 0) process.exitCode = exitCodes.failed;
      } finally {
        await launcher.stop();
      }
      log(adaptCommands('The cluster has stopped. To start one that keeps running: npx lockstep up'));
    });
}

/** The demo's measurements, as printed by `--json`. Times are in microseconds. */
interface DemoResult {
  readonly spreadUs: {
    readonly atFirst: number | null;
    readonly inStep: number | null;
    readonly afterwards: number | null;
  };
  readonly killed: string;
  readonly leader: string;
  readonly electionUs: number;
  readonly delivered: number;
  readonly bugs: readonly string[];
}

async function runDemo(launcher: Launcher, log: (line: string) => void): Promise<DemoResult> {
  const endpoint = { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token };
  const waitForState = <T>(failureMessage: string, test: (state: StateView) => T | false): Promise<T> =>
    waitForResult(timeoutMs, failureMessage, async () => test(await fetchState(endpoint)));

  const initial = await waitForState(
    'the clocks could not be compared',
    (state) => state.leader !== null && state.spreadUs !== null && state,
  );
  log(
    `${initial.nodes.length} real processes are running. Each clock has its own offset and drift. Watch them: ${webUiUrl(endpoint)}`,
  );
  log(`${initial.leader} leads, and the members' clocks are ${formatIfKnown(initial.spreadUs)} apart.`);

  const synchronised = await waitForState(
    'the clocks did not synchronise',
    (state) => hasOneLeader(state) && areSynchronised(state) && state,
  );
  const oldLeader = synchronised.leader ?? '';
  for (const sentence of await fetchFirstRound(endpoint, synchronised)) log(`${sentence}.`);
  log(`The clocks are in sync: they are ${formatIfKnown(synchronised.spreadUs)} apart.`);

  const { ok, error } = await launcher.control('kill', oldLeader);
  if (!ok) throw new Error(error);
  log(`${oldLeader} is killed, as in a power cut. The other nodes are not notified.`);

  const election = await waitForState(
    'no node won an election',
    ({ elections: { last } }) => last !== null && last.leader !== oldLeader && last.leader !== null && last,
  );
  log(describeElection(election, oldLeader));

  // On a busy machine, a higher node may answer too late and then replace the winner.
  const final = await waitForState(
    'the clocks did not stay synchronised',
    (state) => state.leader !== null && state.leader !== oldLeader && areSynchronised(state) && state,
  );
  log(`${final.leader} now coordinates the clocks: they are ${formatIfKnown(final.spreadUs)} apart.`);
  for (const line of summariseVerdicts(final.verdicts)) log(line);
  const bugs = final.verdicts
    .filter(({ verdict }) => verdict === 'bug')
    .map(({ rule: invariant, detail }) => `${invariant}: ${detail}`);
  return {
    spreadUs: { atFirst: initial.spreadUs, inStep: synchronised.spreadUs, afterwards: final.spreadUs },
    killed: oldLeader,
    leader: final.leader ?? '',
    electionUs: election.durationUs,
    delivered: election.delivered,
    bugs,
  };
}

export function summariseVerdicts(verdicts: readonly Verdict[]): readonly string[] {
  const problems = formatProblems(verdicts, {
    columns: outputColumns(),
    rows: Number.POSITIVE_INFINITY,
    paint: coloured,
  });
  const checked = `Lockstep checked ${pluralise(verdicts.length, 'invariant')} (rules that must always be true) during the run.`;
  // The demo's own crash puts invariants at risk, so a run without a violation does not mention that.
  if (problems.length === 0) return [`${checked} None was violated.`];
  const isExpected = verdicts.some(({ verdict }) => verdict === 'expected-violation');
  return [
    checked,
    ...problems,
    ...(isExpected ? ['An expected violation is not a bug: the run broke an assumption of the algorithm.'] : []),
    summariseHeld(verdicts),
  ];
}

function describeElection(election: ElectionView, oldLeader: string): string {
  const { least, most } = election.expected;
  const theory = most === least ? `${least}` : `${least} to ${most ?? 'any number'}`;
  return `${oldLeader} was suspected, so ${describeLastElection(election)}. Theory predicts ${theory} delivered messages.`;
}

/** A member that starts late may still take over, so all members must be up. */
const hasOneLeader = ({ nodes, leader }: StateView): boolean =>
  leader !== null && nodes.every((node) => node.role !== 'member' || (node.up && node.leader === leader));

const formatIfKnown = (us: number | null): string => (us === null ? 'an unknown time' : describeDuration(us));
