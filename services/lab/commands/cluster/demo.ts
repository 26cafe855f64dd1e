/**
 * `lockstep demo`: a cluster of real processes on free ports pulls its clocks together, loses its leader, elects another and keeps
 * time under it; each is told as it happens, with what was measured. Then all of it ends.
 */
import type { Command } from 'commander';
import { type Duration, format } from '../../../../shared/time.ts';
import type { ElectionView, StateView } from '../../../console/protocol/live-frames.ts';
import { controlRoomUrl } from '../../../console/report.ts';
import { fetchState } from '../../client/console-client.ts';
import { eventually } from '../../client/wait.ts';
import { exitCodes } from '../../failure.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { clusterOf } from '../../launcher/cluster.ts';
import { type Launcher, launch } from '../../launcher/launcher.ts';
import { buildPage } from '../../launcher/page-build.ts';

const examples = `
Examples:
  npx lockstep demo
  npx lockstep demo --json
  npx ./lockstep-*.tgz demo          from the packed package, in any folder
`;

/** Far beyond what a quiet machine needs. */
const withinMs = 60_000;

export function registerDemo(program: Command): void {
  program
    .command('demo')
    .description('start a cluster, kill its leader, tell what happens, and end')
    .addHelpText('before', examples)
    .option('--json', 'print one JSON object, and nothing else')
    .action(async ({ json }: { readonly json?: boolean }) => {
      exitWhenInterrupted();
      const say = (line: string): void => (json === true ? undefined : console.log(line));
      const trouble = await buildPage();
      if (trouble !== undefined) say(`The page could not be built: ${trouble}`);
      const launcher = await launch({ nodes: clusterOf(), ports: { base: 0, console: 0 }, env: { SETTLE_MS: '3000' } });
      try {
        const told = await play(launcher, say);
        if (json === true) console.log(JSON.stringify({ ok: told.bugs.length === 0, world: 'processes', ...told }));
        if (told.bugs.length > 0) process.exitCode = exitCodes.failed;
      } finally {
        await launcher.stop();
      }
      say('All of it has ended. To keep one running: npx lockstep up');
    });
}

/** What was seen, in microseconds. */
interface Told {
  readonly spreadUs: { readonly atFirst: number | null; readonly inStep: number | null; readonly afterwards: number | null };
  readonly killed: string;
  readonly leader: string;
  readonly electionUs: number;
  readonly delivered: number;
  readonly bugs: readonly string[];
}

async function play(launcher: Launcher, say: (line: string) => void): Promise<Told> {
  const place = { consoleUrl: launcher.consoleUrl, token: launcher.place.token };
  const until = <T>(otherwise: string, is: (state: StateView) => T | false): Promise<T> =>
    eventually(withinMs, otherwise, async () => is(await fetchState(place)));

  const apart = await until('the clocks could not be compared', (state) => state.leader !== null && state.spreadUs !== null && state);
  const old = apart.leader ?? '';
  say(`${apart.nodes.length} real processes, each with a clock of its own that starts wrong and runs wrong. Watch them: ${controlRoomUrl(place)}`);
  say(`${old} leads, and the members' clocks are ${length(apart.spreadUs)} apart.`);

  const agreed = await until('the clocks were not pulled together', (state) => isInStep(state) && state);
  say(`Berkeley's algorithm has pulled them together: ${length(agreed.spreadUs)} apart.`);

  const { ok, error } = await launcher.act('kill', old);
  if (!ok) throw new Error(error);
  say(`${old} is killed, as by a power cut. Nobody is told.`);

  const held = await until(
    'nobody won an election',
    ({ elections: { last } }) => last !== null && last.leader !== old && last.leader !== null && last,
  );
  say(told(held, old));

  const later = await until('the clocks did not stay together', (state) => state.leader === held.leader && isInStep(state) && state);
  say(`${held.leader} keeps time from now on: the clocks are ${length(later.spreadUs)} apart.`);
  const failing = later.verdicts.filter(({ verdict }) => verdict !== 'holds');
  say(`Of ${later.verdicts.length} rules that were checked against the truth all along, ${later.verdicts.length - failing.length} hold.`);
  for (const { rule, verdict, detail } of failing) say(`  ${rule} ${verdict}: ${detail}`);
  const bugs = failing.filter(({ verdict }) => verdict === 'bug').map(({ rule, detail }) => `${rule}: ${detail}`);
  return {
    spreadUs: { atFirst: apart.spreadUs, inStep: agreed.spreadUs, afterwards: later.spreadUs },
    killed: old,
    leader: held.leader ?? '',
    electionUs: held.durationUs,
    delivered: held.delivered,
    bugs,
  };
}

function told({ initiators, leader, term, durationUs, delivered, expected }: ElectionView, old: string): string {
  const theory = expected.most === expected.least ? `${expected.least}` : `${expected.least} to ${expected.most ?? 'any number'}`;
  const callers = initiators.join(' and ');
  return `${callers} noticed that ${old} is silent and called an election. ${leader} won it (term ${term?.split('.')[0]}) within ${length(durationUs)}, by ${delivered} messages; by theory ${theory}.`;
}

const isInStep = ({ nodes }: StateView): boolean =>
  nodes.every(({ up, role, clock }) => !up || role === 'ledger' || (clock.status === 'synchronized' && clock.boundUs !== null));

const length = (us: number | null): string => (us === null ? 'an unknown time' : format(us as Duration).slice(1));
