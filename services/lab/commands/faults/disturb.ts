/** Done to a node from inside while the cluster runs: to its clock, to what it tells of it, and to the time that it gets. */
import type { Command } from 'commander';
import type { NodeDeed } from '../../../../shared/faults/deeds.ts';
import { nodeSentence } from '../../../../shared/faults/sentences.ts';
import { optionsOf, parseClusterCommand } from '../../../../shared/scenario/command-parser.ts';
import { fetchState, type Place } from '../../client/console-client.ts';
import { misused } from '../../failure.ts';
import { type Done, type LiveFlags, live, nodeNamed, onCluster, order } from '../live.ts';

interface Disturbance {
  readonly what: string;
  /** The arguments behind the node, as commander writes them. */
  readonly args: string;
  readonly examples: readonly string[];
}

const disturbances: Readonly<Record<string, Disturbance>> = {
  step: { what: 'make the raw clock of a node jump', args: '<duration>', examples: ['step kmc 500ms', 'step 3 -2s', 'step master 20ms'] },
  strobe: {
    what: 'make the raw clock of a node jump forth and back, twice a second',
    args: '<duration> [for]',
    examples: ['strobe kmc 50ms', 'strobe 3 200ms 30s', 'steady kmc'],
  },
  drift: { what: 'make the raw clock of a node run fast', args: '<rate>', examples: ['drift kmc 200ppm', 'drift 3 -50ppm', 'drift mit 1200ppm'] },
  wander: {
    what: 'let the rate of a node wander, by steps of this deviation each second',
    args: '<rate> [for]',
    examples: ['wander kmc 5ppm', 'wander 3 20ppm 1min', 'steady kmc'],
  },
  sine: {
    what: 'let the rate of a node swing to both sides, once in each period, as in a room that warms and cools',
    args: '<rate> [period] [for]',
    examples: ['sine kmc 50ppm', 'sine 3 100ppm 1min', 'steady kmc'],
  },
  leap: { what: 'insert a leap second: the raw clock of a node shows one second twice', args: '', examples: ['leap kmc', 'leap 3', 'leap master'] },
  flip: {
    what: "turn over one bit of a raw clock's microseconds: 17 is a jump of 131 ms",
    args: '<bit>',
    examples: ['flip kmc 17', 'flip 3 10', 'flip master 20'],
  },
  steady: { what: 'let a clock that wanders or jumps run at its steady rate again', args: '', examples: ['steady kmc', 'steady 3', 'steady mit'] },
  freeze: { what: 'make the raw clock of a node stand still', args: '[for]', examples: ['freeze kmc', 'freeze 3 10s', 'thaw kmc'] },
  thaw: { what: 'let a frozen clock run again', args: '', examples: ['thaw kmc', 'thaw 3', 'thaw mit'] },
  lie: {
    what: 'let a node tell a clock that is ahead of its own, to everyone or to the nodes named; a lie of 0ms is the truth again',
    args: '<duration> [listeners...]',
    examples: ['lie kmc 500ms', 'lie kmc 500ms mobile laptop', 'lie kmc 0ms'],
  },
  stall: { what: 'block the event loop of a node for a while', args: '<time>', examples: ['stall kmc 3s', 'stall 3 500ms'] },
  slow: {
    what: 'give a node a part of the time only; a factor of 1 is its usual speed',
    args: '<factor> [for]',
    examples: ['slow kmc 4', 'slow 3 10 30s', 'slow kmc 1'],
  },
  crash: { what: 'let a node end itself at once, in any world', args: '', examples: ['crash kmc', 'crash 3', 'restart kmc'] },
};

export function registerDisturbances(program: Command): void {
  for (const [verb, { what, args, examples }] of Object.entries(disturbances)) {
    const command = program
      .command(`${verb} <node> ${args}`.trim())
      .description(what)
      .addHelpText('before', `\nExamples:\n${examples.map((e) => `  npx lockstep ${e}`).join('\n')}\n`)
      // A negative value is no option.
      .allowUnknownOption();
    if (optionsOf(verb).includes('for')) command.option('--for <time>', 'how long, up to ten minutes, such as 30s');
    live(command).action(async (node: string) => {
      const values = command.args.slice(1);
      const unknown = values.find((value) => /^-\D/.test(value));
      if (unknown !== undefined) command.error(`error: unknown option '${unknown}'`);
      const flags = command.opts<LiveFlags & { readonly for?: string }>();
      await onCluster(flags, ({ console }) => disturb(console, verb, node, values, flags.for));
    });
  }
}

async function disturb(console: Place, verb: string, asked: string, values: readonly string[], time: string | undefined): Promise<Done> {
  const state = await fetchState(console);
  const { name } = nodeNamed(state, asked);
  const args = time === undefined ? values : [...values, `--for=${time}`];
  const parsed = parseClusterCommand([verb, name, ...args], { nodes: state.nodes, seed: 0 });
  if (!parsed.ok) throw misused(parsed.error);
  await order(console, verb, [name, ...args]);
  const says = verb === 'crash' ? 'ends itself' : nodeSentence(parsed.command as NodeDeed<string>);
  return { said: { verb, node: name, args }, text: `${name}: ${says}` };
}
