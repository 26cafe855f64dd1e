/** `lockstep elect`: makes a member start an election, even if the leader is healthy, and prints the winner. */

import type { Command } from 'commander';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeLastElection } from '../../../../shared/monitor/sentences/election-result.ts';
import { parseClusterCommand } from '../../../../shared/scenarios/command-parser.ts';
import { Failure } from '../../../common/cli/failure.ts';
import { type ConsoleEndpoint, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { waitForResult } from '../../client/wait.ts';
import { type CommandOutput, executeCommand, requireNodeView, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const examples = `
Examples:
  npx lockstep elect
  npx lockstep elect --from tapmi
  npx lockstep elect --from 5 --json
`;

/** Longer than any election without faults. */
const electionTimeoutMs = 15_000;

export function registerElect(program: Command): void {
  addLiveOptions(
    program
      .command('elect')
      .description('make a member start an election, and print the winner')
      .addHelpText('before', examples)
      .option(
        '--from <node>',
        'the name or the id of the member, or leader (default: the running member with the lowest id)',
      ),
  ).action((flags: LiveFlags, command: Command) => {
    const { node } = parseCommandLine<'elect'>(command, parseClusterCommand);
    return runOnCluster(flags, ({ console }) => elect(console, node));
  });
}

async function elect(console: ConsoleEndpoint, from: string | undefined): Promise<CommandOutput> {
  const before = await fetchState(console);
  const initiator = chooseInitiator(before, from);
  await executeCommand(console, 'elect', [initiator]);
  const election = await waitForResult(
    electionTimeoutMs,
    `${initiator} started an election, but no node won it`,
    async () => {
      const { last } = (await fetchState(console)).elections;
      const isRequested =
        last !== null && last.beganUs !== before.elections.last?.beganUs && last.initiators.includes(initiator);
      return isRequested && last.leader !== null && last;
    },
  );
  return {
    fields: {
      verb: 'elect',
      node: initiator,
      leader: election.leader,
      term: election.term,
      tookUs: election.durationUs,
      sent: election.sent,
      delivered: election.delivered,
    },
    text: describeLastElection({ ...election, initiators: [initiator] }),
  };
}

/** Returns the member named by `from`, or else the running member with the lowest id. */
export function chooseInitiator({ nodes }: Pick<StateView, 'nodes'>, from: string | undefined): string {
  if (from !== undefined) return requireNodeView({ nodes }, from, 'member').name;
  const [lowest] = nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id);
  if (lowest === undefined) throw new Failure('no member is running, so none can start an election');
  return lowest.name;
}
