/**
 * Commands for faults that a running node applies to itself: faults of its clock, of the time that it reports, and of
 * its CPU time.
 */
import type { Command } from 'commander';
import { explainNodeFault } from '../../../../shared/runtime/faults/descriptions.ts';
import type { NodeFault } from '../../../../shared/runtime/faults/types.ts';
import { optionsOf } from '../../../../shared/scenarios/command-names.ts';
import { parseFaultCommand } from '../../../../shared/scenarios/fault-commands.ts';
import { usageFailure } from '../../../common/cli/failure.ts';
import { type ConsoleEndpoint, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { type CommandOutput, executeCommand, replaceLeader, requireNodeView, runOnCluster } from '../live.ts';

interface CommandHelp {
  readonly description: string;
  /** The arguments after the node, in Commander's syntax. */
  readonly args: string;
  readonly examples: readonly string[];
  /** The help then explains that term. */
  readonly namesRawClock?: true;
}

const nodeFaultCommands: Readonly<Record<string, CommandHelp>> = {
  step: {
    description: "make a node's raw clock jump by this amount",
    namesRawClock: true,
    args: '<duration>',
    examples: ['step kmc 500ms', 'step 3 -2s', 'step master 20ms'],
  },
  strobe: {
    description: "make a node's raw clock jump forwards and back, twice a second",
    namesRawClock: true,
    args: '<duration> [for]',
    examples: ['strobe kmc 50ms', 'strobe 3 200ms 30s', 'steady kmc'],
  },
  drift: {
    description: "set the drift rate of a node's raw clock",
    namesRawClock: true,
    args: '<rate>',
    examples: ['drift kmc 8000ppm', 'drift 3 -5000ppm', 'drift mit 30000ppm'],
  },
  wander: {
    description: "change a node's drift rate every second by a random amount; <rate> is its standard deviation",
    args: '<rate> [for]',
    examples: ['wander kmc 5ppm', 'wander 3 20ppm 1min', 'steady kmc'],
  },
  sine: {
    description: "make a node's drift rate rise and fall as a sine wave; <rate> is its amplitude",
    args: '<rate> [period] [for]',
    examples: ['sine kmc 50ppm', 'sine 3 100ppm 1min', 'steady kmc'],
  },
  leap: {
    description: 'insert a leap second: the raw clock of a node repeats one second',
    namesRawClock: true,
    args: '',
    examples: ['leap kmc', 'leap 3', 'leap master'],
  },
  flip: {
    description: "flip one bit of a raw clock's microsecond count; bit 17 causes a jump of 131 ms",
    namesRawClock: true,
    args: '<bit>',
    examples: ['flip kmc 17', 'flip 3 10', 'flip master 20'],
  },
  steady: {
    description: 'end wander, sine and strobe, so that the clock runs at a steady rate again',
    args: '',
    examples: ['steady kmc', 'steady 3', 'steady mit'],
  },
  freeze: {
    description: "freeze a node's raw clock",
    namesRawClock: true,
    args: '[for]',
    examples: ['freeze kmc', 'freeze 3 10s', 'thaw kmc'],
  },
  thaw: { description: 'let a frozen clock run again', args: '', examples: ['thaw kmc', 'thaw 3', 'thaw mit'] },
  lie: {
    description:
      'make a node report a time that is wrong by <duration>, to the listeners (default: all nodes); 0ms ends the fault',
    args: '<duration> [listeners...]',
    examples: ['lie kmc 500ms', 'lie kmc 500ms mobile laptop', 'lie kmc 0ms'],
  },
  stall: {
    description: 'block a node for this long, as a long computation would',
    args: '<time>',
    examples: ['stall kmc 3s', 'stall 3 500ms'],
  },
  slow: {
    description: 'slow a node down by this factor; 1 is normal speed',
    args: '<factor> [for]',
    examples: ['slow kmc 4', 'slow 3 10 30s', 'slow kmc 1'],
  },
  crash: {
    description: 'like kill, but the node ends its own process',
    args: '',
    examples: ['crash kmc', 'crash 3', 'restart kmc'],
  },
};

const rawClockNote = "\nThe raw clock is a node's simulated hardware clock, before any correction.";

export function registerNodeFaults(program: Command): void {
  for (const [commandName, { description, args, examples, namesRawClock }] of Object.entries(nodeFaultCommands)) {
    const command = program
      .command(`${commandName} <node> ${args}`.trim())
      .description(description)
      .addHelpText('before', `\nExamples:\n${examples.map((e) => `  npx lockstep ${e}`).join('\n')}\n`)
      .addHelpText('after', namesRawClock ? rawClockNote : '')
      // Commander would treat a negative value as an option.
      .allowUnknownOption();
    if (optionsOf(commandName).includes('for'))
      command.option('--for <time>', 'how long, up to ten minutes, such as 30s');
    addLiveOptions(command).action(async (node: string) => {
      const values = command.args.slice(1);
      const unknown = values.find((value) => /^-\D/.test(value));
      if (unknown !== undefined) command.error(`error: unknown option '${unknown}'`);
      const flags = command.opts<LiveFlags & { readonly for?: string }>();
      await runOnCluster(flags, ({ console }) => injectNodeFault(console, commandName, node, values, flags.for));
    });
  }
}

async function injectNodeFault(
  console: ConsoleEndpoint,
  commandName: string,
  nameOrId: string,
  values: readonly string[],
  time: string | undefined,
): Promise<CommandOutput> {
  const state = await fetchState(console);
  const { name } = requireNodeView(state, nameOrId);
  // The listeners of a lie are nodes too.
  const args = [
    ...values.map((value) => replaceLeader(state, value)),
    ...(time === undefined ? [] : [`--for=${time}`]),
  ];
  const parsed = parseFaultCommand([commandName, name, ...args], { nodes: state.nodes, seed: 0 });
  if (!parsed.ok) throw usageFailure(parsed.error);
  await executeCommand(console, commandName, [name, ...args]);
  const fault = parsed.command as NodeFault<string>;
  const summary = `${name}: ${commandName === 'crash' ? 'crashes' : explainNodeFault(fault)}`;
  // The limits come from the clock algorithms, which must not delay the fault.
  const { describeRepair } = await import('../../../../shared/runtime/sentences/step-repair.ts');
  const repair = fault.verb === 'clock' && fault.fault.fault === 'step' && describeRepair(state, name, fault.fault.by);
  return { fields: { verb: commandName, node: name, args }, text: repair ? `${summary}\n${repair}` : summary };
}
