/** `npm run bench -- clock`: measures the error of synchronised clocks, compared with chronyd. */

import { randomInt } from 'node:crypto';
import { type Command, Option } from 'commander';
import { integerIn, numberIn, parseDelayOption, parseSeedOption } from '../../../services/common/cli/options.ts';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { milliseconds } from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import { choices } from '../../../shared/runtime/wire/wire.ts';
import { chronyVersion } from '../chronyd.ts';
import {
  type Accuracy,
  asymmetricLink,
  type BenchLink,
  directLink,
  formatClockTable,
  runClockBench,
  symmetricLink,
} from '../clock.ts';
import { loadTimesync, timesyncInstallCommand } from '../timesync.ts';
import { formatMachine } from './machine.ts';
import { runBenchmark } from './run-benchmark.ts';

const examples = `
Examples:
  npm run bench -- clock
  npm run bench -- clock --link uniform:5ms:15ms --runs 1
  npm run bench -- clock --link none --link asymmetric --per-second 1
  npm run bench -- clock --clock berkeley --link none --link uniform:5ms:15ms
  npm run bench -- clock --discipline offset --with none
`;

interface Flags {
  readonly link?: readonly BenchLink[];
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

const defaultLinks: readonly BenchLink[] = [
  directLink,
  symmetricLink(uniformDelay(milliseconds(5), milliseconds(15))),
  symmetricLink({ distribution: 'exponential', mean: milliseconds(10) }),
  symmetricLink({ distribution: 'shifted', least: milliseconds(10), mean: milliseconds(10) }),
  asymmetricLink,
];

const parseLink = (text: string): BenchLink =>
  text === 'none' ? directLink : text === 'asymmetric' ? asymmetricLink : symmetricLink(parseDelayOption(text));

export function registerClockBench(bench: Command): void {
  bench
    .command('clock')
    .description(
      'measure clock error, compared with chronyd and timesync; each run takes 2 minutes per link, 50 minutes in total',
    )
    .addHelpText('before', examples)
    .option(
      '--link <delay>',
      'none, asymmetric, or a distribution as in LINK_DELAY; repeat the option for more links (default: five different links)',
      (text, before?: readonly BenchLink[]) => [...(before ?? []), parseLink(text)],
    )
    .addOption(
      new Option('--clock <algorithm>', "Lockstep's clock synchronisation algorithm")
        .choices([...choices.clock])
        .default('cristian'),
    )
    .addOption(
      new Option('--discipline <name>', "Lockstep's clock discipline")
        .choices([...choices.discipline])
        .default('strip'),
    )
    .option('--per-second <n>', 'exchanges per second of each Lockstep clock; chrony makes one', numberIn(0.5, 30), 4)
    .option('--runs <n>', 'runs per link, each with a different seed; the medians are reported', integerIn(1, 50), 5)
    .option('--settle <seconds>', 'time at the start of a run that is not measured', integerIn(5, 600), 65)
    .option('--seconds <n>', 'measured time of each run', integerIn(5, 3_600), 60)
    .addOption(
      new Option('--with <daemon>', 'compare with chrony and timesync if they are installed, or with nothing')
        .choices(['chrony', 'none'])
        .default('chrony'),
    )
    .option('--seed <n>', 'random seed for links and nodes (default: a new one each time)', parseSeedOption)
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchClock);
}

async function benchClock({
  link = defaultLinks,
  with: baseline,
  settle,
  seed: givenSeed,
  json,
  ...flags
}: Flags): Promise<void> {
  const runSeed = givenSeed ?? randomInt(2 ** 32);
  const version = baseline === 'chrony' ? chronyVersion() : undefined;
  const timesync = baseline === 'chrony' ? await loadTimesync() : undefined;
  const missing = [
    ...(version === undefined ? ['chronyd is not installed here (Debian: apt-get install chrony)'] : []),
    ...(timesync === undefined ? [`timesync is not installed here (${timesyncInstallCommand})`] : []),
  ];
  const note = baseline === 'none' || missing.length === 0 ? undefined : missing.join('; ');
  const plan = {
    ...flags,
    links: link,
    settleSeconds: settle,
    seed: runSeed,
    withChrony: version !== undefined,
    timesync,
  };
  const run = { ...flags, settle, seed: runSeed, chrony: version ?? null, ...(note === undefined ? {} : { note }) };
  await runBenchmark<readonly Accuracy[]>({
    json,
    empty: [],
    measure: (observer) => runClockBench(plan, observer),
    toJson: (links) => ({ ...run, links }),
    toLines: (links) => formatReport(run, links),
  });
}

type Run = Omit<Flags, 'link' | 'with' | 'json'> & {
  readonly seed: number;
  readonly chrony: string | null;
  readonly note?: string;
};

function formatReport(
  { clock, discipline, runs, seconds, seed: runSeed, chrony, note }: Run,
  measured: readonly Accuracy[],
): readonly string[] {
  return [
    "True error of the followers' clocks relative to their reference clock, measured against true time",
    `${clock}, ${discipline}; medians of ${pluralise(runs, 'run')} of ${seconds} s, seed ${runSeed}; ${formatMachine()}`,
    ...(chrony === null
      ? []
      : [`chrony ${chrony}: three clients of a server on the same host, each with one exchange per second`]),
    ...(note === undefined ? [] : [note]),
    '',
    ...formatClockTable(measured),
    ...measured.filter((row) => row.runs < runs).map((row) => `${row.link} has only ${pluralise(row.runs, 'run')}`),
  ];
}
