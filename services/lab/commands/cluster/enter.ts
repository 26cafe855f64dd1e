/** `lockstep enter`: a member takes the critical section, whether or not it would have wanted to, and it is told how that went. */
import type { Command } from 'commander';
import type { HistoryEvent } from '../../../../shared/history.ts';
import { formatToken } from '../../../../shared/protocol.ts';
import { type Duration, format, parseDuration, seconds } from '../../../../shared/time.ts';
import { fetchHistory, fetchState, newestEvent, type Place } from '../../client/console-client.ts';
import { eventually } from '../../client/wait.ts';
import { Failure } from '../../failure.ts';
import { type Done, type LiveFlags, live, nodeNamed, onCluster, order } from '../live.ts';
import { typedCommand } from '../typed-command.ts';

const examples = `
Examples:
  npx lockstep enter kmc
  npx lockstep enter 3 --within 10s
  npx lockstep enter kmc --json
`;

type Entered = Extract<HistoryEvent, { kind: 'mutex.entered' }>;
type Fate = Extract<HistoryEvent, { kind: 'mutex.written' | 'mutex.fenced' | 'mutex.unwritten' }>;

export function registerEnter(program: Command): void {
  live(
    program
      .command('enter')
      .description('let a member take the critical section; fails where its write is refused')
      .addHelpText('before', examples)
      .argument('<node>', 'the name or the id of a member')
      .option('--within <time>', 'how long to wait for it to enter, and to leave (default: 60s)'),
  ).action((_: string, flags: LiveFlags & { readonly within?: string }, command: Command) => {
    const { node } = typedCommand<'enter'>(command);
    const within = parseDuration(flags.within ?? '') ?? seconds(60);
    return onCluster(flags, ({ console }, meanwhile) => enter(console, node, within / 1_000, meanwhile));
  });
}

async function enter(place: Place, asked: string, withinMs: number, meanwhile: (line: string) => void): Promise<Done> {
  const { id, name, mutex } = nodeNamed(await fetchState(place), asked, 'member');
  if (mutex?.state === 'held') throw new Failure(`${name} is inside the critical section already`);
  const since = await newestEvent(place);
  await order(place, 'enter', [name]);

  const told = async (): Promise<readonly HistoryEvent[]> => (await fetchHistory(place, since)).filter((event) => event.node === id);
  const entered = await eventually(withinMs, `${name} did not enter`, async () => (await told()).find(isEntry)).catch((failed) =>
    blamed(place, name, failed),
  );
  const token = entered.token === null ? null : formatToken(entered.token);
  meanwhile(`${name} entered after ${short(entered.waited)}, ${token === null ? 'without a token' : `with token ${token}`}`);
  const { held, fate } = await eventually(withinMs, `${name} did not leave`, async () => {
    const events = (await told()).filter((event) => 'request' in event && event.request === entered.request);
    const exit = events.find((event) => event.kind === 'mutex.exited');
    return exit && { held: exit.held, fate: events.find(isFate) };
  });
  const left = `${name} left after ${short(held)}`;
  if (fate?.kind === 'mutex.fenced') throw new Failure(`${left}, and the ledger refused its write`);
  if (fate?.kind === 'mutex.unwritten') throw new Failure(`${left}, and the ledger did not answer`);
  const value = fate?.value ?? null;
  return {
    said: { verb: 'enter', node: name, waitedUs: entered.waited, token, heldUs: held, write: fate === undefined ? null : 'written', value },
    text: `${left}${value === null ? '' : `, and the ledger holds ${value}`}`,
  };
}

const short = (time: Duration): string => format(time).slice(1);
const isEntry = (event: HistoryEvent): event is Entered => event.kind === 'mutex.entered';
const isFate = (event: HistoryEvent): event is Fate => /^mutex\.(?:written|fenced|unwritten)$/.test(event.kind);

/** A node that does not enter says for whom it waits. */
async function blamed(place: Place, name: string, failed: unknown): Promise<never> {
  const waits = (await fetchState(place)).nodes.find((node) => node.name === name)?.mutex?.waitingFor ?? [];
  if (!(failed instanceof Failure) || waits.length === 0) throw failed;
  throw new Failure(`${failed.message}: it waits for ${waits.join(', ')}`);
}
