/** `lockstep kill`, `restart`, `pause` and so on: done to a node from outside, whether it is a process or a container. */
import { setTimeout as passed } from 'node:timers/promises';
import type { Command } from 'commander';
import { endOf } from '../../../../shared/faults/deeds.ts';
import { nodeSentence } from '../../../../shared/faults/sentences.ts';
import type { Duration } from '../../../../shared/time.ts';
import type { OutsideVerb } from '../../../console/control/outside.ts';
import type { Cluster } from '../../client/find.ts';
import { Failure, misused } from '../../failure.ts';
import { interruption } from '../../interrupts.ts';
import { type LiveFlags, live, onCluster } from '../live.ts';
import { typedCommand } from '../typed-command.ts';

const described: Readonly<Record<OutsideVerb, string>> = {
  kill: 'end a node at once, as a power cut would',
  wipe: 'end a node at once, and lose all that it has kept on its disk',
  stop: 'let a node leave in good order',
  restart: 'start a node again, whether it runs or not',
  pause: 'stop a node as it is, without anybody being told',
  resume: 'let a paused node go on',
};
const spells: readonly OutsideVerb[] = ['kill', 'wipe', 'pause'];

export function registerActs(program: Command): void {
  for (const [verb, what] of Object.entries(described) as [OutsideVerb, string][]) {
    const command = program.command(verb).description(what).argument('<node>', 'the name or the id of a node, or console');
    if (spells.includes(verb)) command.option('--for <time>', 'undo it after so long, up to ten minutes, and wait for that');
    live(command.addHelpText('before', examples(verb))).action((_: string, flags: LiveFlags) => {
      const typed = typedCommand<OutsideVerb>(command);
      const lasts = 'lasts' in typed ? typed.lasts : undefined;
      return onCluster(flags, async (cluster, meanwhile) => {
        const node = cluster.nameOf(typed.node);
        if (verb === 'wipe' && node === 'console') throw misused('the control room keeps nothing on a disk');
        const deed = { ...typed, node };
        await act(cluster, verb, node, lasts);
        const end = endOf(deed);
        if (end === undefined || lasts === undefined || cluster.undoTimedFaults === undefined)
          return { said: { verb, node }, text: `${node} ${nodeSentence(deed)}` };
        meanwhile(`${node} ${nodeSentence(deed)}`);
        await passedOrInterrupted(lasts);
        const [undone] = await cluster.undoTimedFaults();
        if (undone?.ok === false) throw new Failure(undone.error ?? `${end.verb} ${node} failed`);
        const outcome = undone?.remains ? `stays ${verb === 'pause' ? 'paused' : 'down'}: another fault lasts longer` : nodeSentence(end);
        return { said: { verb, node, lastedUs: lasts }, text: `${node} ${outcome}` };
      });
    });
  }
}

async function act(cluster: Cluster, verb: OutsideVerb, node: string, lasts?: Duration): Promise<void> {
  const { ok, error } = await cluster.act(verb, node, lasts);
  if (!ok) throw new Failure(error ?? `${verb} ${node} failed`);
}

/** A user who interrupts this only shortens it: what was done is undone all the same. */
async function passedOrInterrupted(lasts: Duration): Promise<void> {
  await passed(lasts / 1_000, undefined, { signal: interruption() }).catch(() => undefined);
}

const examples = (verb: OutsideVerb): string => `
Examples:
  npx lockstep ${verb} master${spells.includes(verb) ? ' --for 5s' : ''}
  npx lockstep ${verb} 3
  npx lockstep ${verb} kmc --json
`;
