/** `lockstep sockets`: runs Python socket programs unchanged, each with a different clock offset. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Duration, explainDuration, milliseconds, parseDuration, seconds } from '../../../../shared/core/time.ts';
import { exitCodes } from '../../../common/cli/failure.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { parseDurationOption, parseTimeoutOption } from '../../../common/cli/options.ts';
import { readFaults } from '../../../sockets/faults.ts';
import { findPython, readPrograms } from '../../../sockets/programs.ts';
import { formatEnd, formatLine, formatStart, toJson } from '../../../sockets/report.ts';
import { type Line, SocketRun } from '../../../sockets/run.ts';

const examples = `
Examples:
  npx lockstep sockets server.py "client.py KMC" "client.py MIT"
  npx lockstep sockets server.py client.py --offsets "0s,-4s" --delay 250ms
  npx lockstep sockets "ID=1 node.py" "ID=2 node.py"
  npx lockstep sockets server.py client.py --for 30s > output.txt
  npx lockstep sockets "node.py 1" "node.py 2" "node.py 3" --faults "5s kill 3, 20s restart 3"

This is not a sandbox: run only programs that you trust.
`;

const defaultForMs = 12_000;

interface Options {
  readonly offsets?: readonly Duration[];
  readonly delay: Duration;
  readonly for?: number;
  readonly faults?: readonly string[];
  readonly python: string;
  readonly json?: boolean;
}

function parseOffsets(text: string, earlier: readonly Duration[] = []): readonly Duration[] {
  const offsets = text.split(',').map((word) => {
    const offset = parseDuration(word);
    if (offset !== undefined && Math.abs(offset) <= seconds(86_400)) return offset;
    const cause = explainDuration(word);
    throw new InvalidArgumentError(`Give durations such as 0s,4s,-1.5s, up to 24h${cause ? ` (${cause})` : ''}.`);
  });
  return [...earlier, ...offsets];
}

export function registerSockets(program: Command): void {
  program
    .command('sockets')
    .description('run your Python socket programs, each with a different clock offset')
    .argument(
      '<file...>',
      'one process: a Python file, in quotes with its variables and arguments; name the server first',
    )
    .addHelpText('before', examples)
    .option('--offsets <times>', 'how far each clock is ahead (default: 1s,4s,10s,19s and so on)', parseOffsets)
    .addOption(
      new Option('--delay <time>', 'how long a message takes in one direction')
        .argParser(parseDurationOption)
        .default(milliseconds(100), '100ms'),
    )
    .option(
      '--for <time>',
      'stop this long after the last process has started (default: 12s after that, or after the last fault)',
      parseTimeoutOption,
    )
    .option(
      '--faults <timeline>',
      'kill and restart processes, which are numbered from 1: "5s kill 3, 20s restart 3"',
      (text: string, earlier: readonly string[] = []) => [...earlier, ...text.split(',')],
    )
    .option('--python <command>', 'the Python that runs the programs', 'python3')
    .option('--json', 'print one JSON object')
    .action(runSockets);
}

async function runSockets(files: readonly string[], options: Options): Promise<void> {
  const programs = readPrograms(files, options.offsets);
  const faults = readFaults(options.faults ?? [], programs, options.for);
  const lastFaultMs = Math.max(0, ...faults.map(({ atUs }) => atUs / 1_000));
  const setup = {
    programs,
    faults,
    python: findPython(options.python),
    delayUs: options.delay,
    forMs: options.for ?? lastFaultMs + defaultForMs,
    isLimitDefault: options.for === undefined,
    isJson: options.json === true,
  };
  const lines: Line[] = [];
  if (!options.json) console.log(formatStart(setup).join('\n'));
  const run = new SocketRun(setup, (line) => (options.json ? lines.push(line) : console.log(formatLine(line, setup))));
  const outcome = await run.run(createInterruptSignal());
  console.log(options.json ? JSON.stringify(toJson(setup, outcome, lines)) : formatEnd(setup, outcome).join('\n'));
  if (outcome.endedBy === 'interrupt') process.exitCode = exitCodes.interrupted;
  else if (outcome.hasCrash) process.exitCode = exitCodes.failed;
}
