/** `lockstep bench clock`: how well clocks follow another, beside chrony's daemon. */
import { randomInt } from 'node:crypto';
import { type Command, Option } from 'commander';
import { uniform } from '../../../../shared/faults/delay.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { choices } from '../../../../shared/wire.ts';
import { chronyVersion } from '../../bench/chronyd.ts';
import { type Accuracy, asymmetric, clockBench, clockTable, direct, type Link, symmetric } from '../../bench/clock.ts';
import { howToInstall, timesyncPackage } from '../../bench/timesync.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { delay, real, seed, whole } from '../../options.ts';
import { machine } from './machine.ts';

const examples = `
Examples:
  npx lockstep bench clock
  npx lockstep bench clock --link uniform:5ms:15ms --runs 1
  npx lockstep bench clock --link none --link asymmetric --per-second 1
  npx lockstep bench clock --clock berkeley --link none --link uniform:5ms:15ms
  npx lockstep bench clock --discipline offset --with none
`;

interface Flags {
  readonly link?: readonly Link[];
  readonly clock: 'cristian' | 'berkeley';
  readonly discipline: string;
  readonly perSecond: number;
  readonly runs: number;
  readonly settle: number;
  readonly seconds: number;
  readonly with: 'chrony' | 'none';
  readonly seed?: number;
  readonly json?: boolean;
}

const exponential = (distribution: 'exponential' | 'shifted'): Link =>
  symmetric(
    distribution === 'exponential' ? { distribution, mean: milliseconds(10) } : { distribution, least: milliseconds(10), mean: milliseconds(10) },
  );
const all: readonly Link[] = [
  direct,
  symmetric(uniform(milliseconds(5), milliseconds(15))),
  exponential('exponential'),
  exponential('shifted'),
  asymmetric,
];

const linkOf = (text: string): Link => (text === 'none' ? direct : text === 'asymmetric' ? asymmetric : symmetric(delay(text)));

export function registerClockBench(bench: Command): void {
  bench
    .command('clock')
    .description("how far clocks that follow another are from it, beside chrony's daemon and timesync; each link takes 2 minutes a run, so 50 in all")
    .addHelpText('before', examples)
    .option(
      '--link <delay>',
      'none, asymmetric, or a distribution as in LINK_DELAY; again for another (default: five of them)',
      (text, before?: readonly Link[]) => [...(before ?? []), linkOf(text)],
    )
    .addOption(new Option('--clock <rule>', 'how ours are synchronised').choices([...choices.clock]).default('cristian'))
    .addOption(new Option('--discipline <name>', 'how ours are run').choices([...choices.discipline]).default('strip'))
    .option('--per-second <n>', "exchanges of each of our clocks a second; chrony's have one", real(0.5, 30), 4)
    .option('--runs <n>', 'how often each link is measured, with another seed each time; medians are told', whole(1, 50), 5)
    .option('--settle <seconds>', 'what does not count at the start of a run', whole(5, 600), 65)
    .option('--seconds <n>', 'how long each run counts', whole(5, 3_600), 60)
    .addOption(
      new Option('--with <daemon>', 'what to compare with, where it is installed: chrony and timesync, or nothing')
        .choices(['chrony', 'none'])
        .default('chrony'),
    )
    .option('--seed <n>', 'chance of links and nodes (default: a new one each time)', seed)
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchClock);
}

async function benchClock({ link = all, with: other, settle, seed: given, json, ...flags }: Flags): Promise<void> {
  exitWhenInterrupted();
  const used = given ?? randomInt(2 ** 32);
  const version = other === 'chrony' ? chronyVersion() : undefined;
  const timesync = other === 'chrony' ? await timesyncPackage() : undefined;
  const missing = [
    ...(version === undefined ? ['chronyd is not installed here (Debian: apt-get install chrony)'] : []),
    ...(timesync === undefined ? [`timesync is not installed here (${howToInstall})`] : []),
  ];
  const note = other === 'none' || missing.length === 0 ? undefined : missing.join('; ');
  const say = process.stderr.isTTY ? (line: string) => console.error(line) : () => undefined;
  const measured = await clockBench({ ...flags, links: link, settleSeconds: settle, seed: used, withChrony: version !== undefined, timesync }, say);
  const run = { ...flags, settle, seed: used, chrony: version ?? null, ...(note === undefined ? {} : { note }) };
  console.log(
    json === true
      ? JSON.stringify({ ok: true, date: new Date().toISOString(), machine: machine(), ...run, links: measured })
      : text(run, measured).join('\n'),
  );
}

type Run = Omit<Flags, 'link' | 'with' | 'json'> & { readonly seed: number; readonly chrony: string | null; readonly note?: string };

function text({ clock, discipline, runs, seconds, seed: used, chrony, note }: Run, measured: readonly Accuracy[]): readonly string[] {
  const { cores, memoryGb, platform, node } = machine();
  return [
    'How far clocks that follow another are from it, as the oracle knows',
    `${clock}, ${discipline}; medians of ${runs} runs of ${seconds} s, seed ${used}; ${cores} cores, ${memoryGb} GB, ${platform}, node ${node}`,
    ...(chrony === null ? [] : [`chrony ${chrony}: three clients of a server on the same host, one exchange a second each`]),
    ...(note === undefined ? [] : [note]),
    '',
    ...clockTable(measured),
  ];
}
