/** What is done to the links between nodes while the cluster runs: `lockstep partition`, `delay`, `lose` and so on, until `heal`. */
import type { Command } from 'commander';
import { deedArguments } from '../../../../shared/faults/deed-text.ts';
import type { LinkDeed, LinkVerb } from '../../../../shared/faults/deeds.ts';
import { linkSentence } from '../../../../shared/faults/sentences.ts';
import { optionsOf, parseClusterCommand } from '../../../../shared/scenario/command-parser.ts';
import { messageKinds } from '../../../../shared/wire.ts';
import { fetchState, type Place } from '../../client/console-client.ts';
import { misused } from '../../failure.ts';
import { type Done, type LiveFlags, live, onCluster, order } from '../live.ts';

interface Described {
  readonly what: string;
  readonly args: string;
  readonly examples: readonly string[];
}

const described: Readonly<Record<LinkVerb, Described>> = {
  partition: {
    what: 'cut nodes off from others; two sides stand on either side of a slash',
    args: '<sides>',
    examples: ['partition kmc,mit/tapmi,sols,master', 'partition kmc,mit/master --for 30s', 'partition kmc/mit --one-way'],
  },
  delay: {
    what: 'let what is said over a link take so long; kmc/mit is both directions, kmc:mit one, kmc all of its links, all everything',
    args: '<link> <distribution>',
    examples: [
      'delay kmc/mit constant:50ms',
      'delay master:mobile pareto:5ms:2.5',
      'delay all normal:20ms:5ms --for 1min',
      'delay kmc:mit constant:2s --message bully.ok --nth 1',
    ],
  },
  lose: { what: 'lose a share of what is said over a link', args: '<link> <share>', examples: ['lose kmc/mit 0.2', 'lose all 0.05 --for 30s'] },
  burst: {
    what: 'lose what is said over a link in bursts: the probabilities that a message begins one, and that one ends it',
    args: '<link> <begins> <ends>',
    examples: ['burst kmc/mit 0.02 0.3', 'burst all 0.01 0.2 --for 30s'],
  },
  duplicate: { what: 'deliver a share of what is said over a link twice', args: '<link> <share>', examples: ['duplicate kmc:mit 0.1'] },
  reorder: { what: 'let a share of what is said over a link be overtaken', args: '<link> <share>', examples: ['reorder kmc/mit 0.2'] },
  corrupt: {
    what: 'send a share of what is said over a link in a shape that is refused',
    args: '<link> <share>',
    examples: ['corrupt kmc:mit 0.05'],
  },
  hold: {
    what: 'hold back what is said over a link for a while, and deliver it at once then, as TCP does',
    args: '<link> <time>',
    examples: ['hold kmc/mit 2s', 'hold master 500ms'],
  },
  break: { what: 'lose what is on its way over a link, as when its connection breaks', args: '<link>', examples: ['break kmc/mit', 'break all'] },
  heal: { what: 'undo all that was done to the links', args: '', examples: ['heal'] },
};

interface Flags extends LiveFlags {
  readonly for?: string;
  readonly oneWay?: boolean;
  readonly message?: string;
  readonly nth?: string;
}

const forTime = ['--for <time>', 'how long, up to ten minutes, such as 30s (default: 10min)'] as const;

export function registerLinks(program: Command): void {
  for (const [verb, { what, args, examples }] of Object.entries(described) as [LinkVerb, Described][]) {
    const command = withExamples(program, verb, args, what, examples);
    if (optionsOf(verb).includes('for')) command.option(...forTime);
    if (verb === 'partition') command.option('--one-way', 'cut only what the first side says to the second');
    if (optionsOf(verb).includes('message'))
      command.option('--message <kind>', 'only messages of this kind, such as bully.ok').option('--nth <n>', 'only the nth of them from now on');
    live(command).action(async (...given: unknown[]) => {
      const flags = given.at(-2) as Flags;
      if (flags.nth !== undefined && flags.message === undefined) throw misused('--nth: say which messages are counted, as in --message bully.ok');
      await onCluster(flags, ({ console }) => shape(console, [verb, ...command.args, ...optionWords(flags)]));
    });
  }
  const drop = withExamples(program, 'drop', '<message> [link]', 'lose the next message of a kind, on one link or on each', [
    'drop bully.ok kmc:mit',
    'drop ricart-agrawala.reply mit:kmc --nth 2',
    'drop berkeley.adjust',
  ]);
  live(drop.option('--nth <n>', 'not the next one, but the nth', '1').option(...forTime)).action(() => {
    const flags = drop.opts<Flags>();
    return onCluster(flags, ({ console }) => shape(console, ['drop', ...drop.args, ...optionWords(flags)]));
  });
}

const withExamples = (program: Command, verb: string, args: string, what: string, examples: readonly string[]): Command =>
  program
    .command(`${verb} ${args}`.trim())
    .description(what)
    .addHelpText('before', `\nExamples:\n${examples.map((e) => `  npx lockstep ${e}`).join('\n')}\n`);

const optionWords = ({ for: time, oneWay, message, nth }: Flags): readonly string[] => [
  ...Object.entries({ for: time, message, nth }).flatMap(([name, value]) => (value === undefined ? [] : [`--${name}`, value])),
  ...(oneWay === true ? ['--one-way'] : []),
];

async function shape(console: Place, words: readonly string[]): Promise<Done> {
  const { nodes } = await fetchState(console);
  const parsed = parseClusterCommand(words, { nodes, seed: 0, messages: messageKinds });
  if (!parsed.ok) throw misused(parsed.error);
  const deed = parsed.command as LinkDeed<string>;
  const args = deedArguments(deed);
  await order(console, deed.verb, args);
  return { said: { verb: deed.verb, args }, text: linkSentence(deed) };
}
