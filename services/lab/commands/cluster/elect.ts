/** `lockstep elect`: a member calls for an election, whether or not anything is wrong with the node that leads, and it is told who won. */
import type { Command } from 'commander';
import { type Duration, format } from '../../../../shared/time.ts';
import type { ElectionView, StateView } from '../../../console/protocol/live-frames.ts';
import { fetchState, type Place } from '../../client/console-client.ts';
import { eventually } from '../../client/wait.ts';
import { Failure } from '../../failure.ts';
import { type Done, type LiveFlags, live, nodeNamed, onCluster, order } from '../live.ts';
import { typedCommand } from '../typed-command.ts';

const examples = `
Examples:
  npx lockstep elect
  npx lockstep elect --from tapmi
  npx lockstep elect --from 5 --json
`;

/** Longer than any election takes that nobody disturbs. */
const wonWithinMs = 15_000;

export function registerElect(program: Command): void {
  live(
    program
      .command('elect')
      .description('let a member call for an election, and say who won')
      .addHelpText('before', examples)
      .option('--from <node>', 'the name or the id of the member (default: the lowest that is up)'),
  ).action((flags: LiveFlags, command: Command) => {
    const { node } = typedCommand<'elect'>(command);
    return onCluster(flags, ({ console }) => elect(console, node));
  });
}

async function elect(console: Place, from: string | undefined): Promise<Done> {
  const before = await fetchState(console);
  const caller = callerOf(before, from);
  await order(console, 'elect', [caller]);
  const held = await eventually(wonWithinMs, `${caller} called for an election, and nobody won it`, async () => {
    const { last } = (await fetchState(console)).elections;
    const isIts = last !== null && last.beganUs !== before.elections.last?.beganUs && last.initiators.includes(caller);
    return isIts && last.leader !== null && last;
  });
  return {
    said: { verb: 'elect', node: caller, leader: held.leader, term: held.term, tookUs: held.durationUs, delivered: held.delivered },
    text: `${caller} called for an election: ${wonBy(held)}`,
  };
}

const wonBy = ({ leader, term, durationUs, delivered }: ElectionView): string =>
  `${leader} leads (term ${term?.split('.')[0]}), after ${format(durationUs as Duration).slice(1)} and ${delivered} messages`;

/** The node that is named, if it has a vote, or else the lowest member that is up. */
export function callerOf({ nodes }: Pick<StateView, 'nodes'>, from: string | undefined): string {
  if (from !== undefined) return nodeNamed({ nodes }, from, 'member').name;
  const [lowest] = nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id);
  if (lowest === undefined) throw new Failure('no member is up that could call for an election');
  return lowest.name;
}
