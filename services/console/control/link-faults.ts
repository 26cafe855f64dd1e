/**
 * Injects and heals link faults in the whole cluster.
 *
 * Each node applies link faults to the messages that it sends, so every node must receive every fault. A node that is
 * down or restarts receives the active faults when it reconnects. Each node ends a fault by itself after at most ten
 * minutes, even if the console is gone by then. A console that restarts learns the active faults from the nodes.
 */

import { programPartsOf } from '../../../shared/core/program.ts';
import { recordHeal, recordLinkFault } from '../../../shared/monitor/commands/fault-records.ts';
import { recordCommand } from '../../../shared/monitor/commands/given.ts';
import { invalidCommand, noSuchFault } from '../../../shared/monitor/commands/refusals.ts';
import type { CommandOutcome } from '../../../shared/monitor/commands/results.ts';
import { isNth } from '../../../shared/monitor/frames/fault-view.ts';
import type { FaultView } from '../../../shared/monitor/frames/live-frames.ts';
import { linksOf, toGivenCommand } from '../../../shared/monitor/journal/given-command.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import type { LinkCommand } from '../../../shared/monitor/nodes/types.ts';
import { formatLinkFaultArguments } from '../../../shared/runtime/faults/link-fault-text.ts';
import {
  isLinkCommandName,
  type LastingLinkFault,
  type LinkCommandName,
  type LinkFault,
  maxFaultDuration,
} from '../../../shared/runtime/faults/types.ts';
import { messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { parseClusterCommand } from '../../../shared/scenarios/command-parser.ts';
import type { NodeReply, SendCommand } from './process-control.ts';

const isTimed = (linkFault: LinkFault<string>): linkFault is LastingLinkFault<string> =>
  linkFault.verb !== 'heal' && linkFault.verb !== 'break';

/**
 * Whether the node rejected the command. A node that is down or silent has not rejected it: it receives the fault when
 * it is back.
 */
const isRejection = ({ ok, isUndelivered }: NodeReply): boolean => !ok && !isUndelivered;

export class LinkFaults {
  readonly #monitor: Monitor;
  readonly #sendCommand: SendCommand;
  readonly #nowUs: () => number;
  /** The nodes that may have missed a command, and so may still apply a fault that was healed. */
  readonly #outOfDate = new Set<NodeRecord>();
  /** Whether this console has sent or adopted a command, so that its list of faults is the one that counts. */
  #knowsFaults = false;

  constructor(monitor: Monitor, sendCommand: SendCommand, nowUs: () => number) {
    this.#monitor = monitor;
    this.#sendCommand = sendCommand;
    this.#nowUs = nowUs;
  }

  /** `heal 3` reverts the active fault number 3, and `heal` reverts all link faults. */
  async execute(verb: LinkCommandName | 'drop', args: readonly (string | number)[]): Promise<CommandOutcome> {
    const [number = ''] = args;
    if (verb === 'heal' && args.length === 1) {
      const healed = this.#activeLinkFaults().find(({ id }) => `${id}` === `${number}`);
      if (healed === undefined) return invalidCommand(noSuchFault(number));
      const parsed = this.#parse(healed.verb, [...healed.args, '1s']);
      const links = parsed.ok ? linksOf(parsed.command as LinkFault<string>, this.#monitor.nodes) : [];
      recordCommand(this.#monitor, { verb, args: [`${number}`], nodes: [], links }, this.#nowUs());
      recordHeal(this.#monitor, healed.id);
      return this.#broadcast(verb, args, (node) => this.#resetNode(node));
    }
    const parsed = this.#parse(verb, args);
    if (!parsed.ok) return { ...parsed, understood: false };
    const linkFault = parsed.command as LinkFault<string>;
    const send = (node: NodeRecord): ReturnType<SendCommand> =>
      this.#sendCommand(node, linkFault.verb, formatLinkFaultArguments(linkFault));
    this.#record(linkFault);
    if (linkFault.verb === 'heal') recordHeal(this.#monitor);
    if (!isTimed(linkFault)) return this.#broadcast(verb, args, send);
    const fault = this.#begin(linkFault, this.#nowUs());
    return { ...(await this.#broadcast(verb, args, send)), fault };
  }

  /** Takes over the faults that an earlier console injected, from the first node that reports any. */
  adopt(commands: readonly LinkCommand[]): void {
    if (this.#knowsFaults) return;
    this.#knowsFaults = true;
    for (const { verb, args, agoUs } of commands) {
      const parsed = this.#parse(verb, args);
      const fault = parsed.ok ? (parsed.command as LinkFault<string>) : undefined;
      if (fault !== undefined && isTimed(fault)) this.#begin(fault, this.#nowUs() - agoUs);
    }
    // A node that restarted while no console ran has lost them.
    for (const node of this.#monitor.nodes) void this.#resendFaults(node);
  }

  #parse(verb: string, args: readonly (string | number)[]): ReturnType<typeof parseClusterCommand> {
    const { nodes, snapshot } = this.#monitor;
    const [program] = programPartsOf(snapshot.state.setup);
    return parseClusterCommand([verb, ...args.map(String)], { nodes, seed: 0, messages: messageKinds, program });
  }

  /** The nodes end a fault without a duration after the longest one. */
  #record(fault: LinkFault<string>): void {
    const { nodes } = this.#monitor;
    const links = isTimed(fault) && { links: linksOf({ lasts: maxFaultDuration, ...fault }, nodes) };
    recordCommand(this.#monitor, { ...toGivenCommand(fault, nodes), ...links }, this.#nowUs());
  }

  /** Returns the fault's number. */
  #begin(fault: LastingLinkFault<string>, sinceUs: number): number {
    return recordLinkFault(this.#monitor, fault, sinceUs + (fault.lasts ?? maxFaultDuration));
  }

  /** Sends the active faults to a node that has connected or reconnected. */
  async syncNode(node: NodeRecord): Promise<void> {
    if (this.#outOfDate.delete(node)) await this.#resetNode(node);
    else await this.#resendFaults(node);
  }

  async #broadcast(
    verb: string,
    args: readonly (string | number)[],
    send: (node: NodeRecord) => ReturnType<SendCommand>,
  ): Promise<CommandOutcome> {
    this.#knowsFaults = true;
    const { nodes, snapshot } = this.#monitor;
    const up = new Set(snapshot.state.nodes.flatMap(({ name, up }) => (up ? [name] : [])));
    const replies = nodes.map(async (node) => {
      const result = await send(node);
      if (!result.ok) this.#outOfDate.add(node);
      return { node, ...result };
    });
    // Wait only for the nodes that are up. A paused node reads the command when it resumes.
    const rejections = (await Promise.all(replies.filter((_, i) => up.has(nodes[i]?.name ?? '')))).filter(isRejection);
    const error = rejections.map(({ node, error: why }) => `${node.name} rejected the command: ${why}`).join('; ');
    const [first] = nodes;
    const result = { ok: rejections.length === 0, ...(error === '' ? {} : { error }) };
    if (first !== undefined) this.#monitor.recordNote(first, 'command.result', { verb, args, ...result });
    return { ...result, understood: true };
  }

  /**
   * Heals the node's links and resends the active faults. The faults are sent without waiting for the reply to `heal`,
   * so that all these commands arrive together.
   */
  async #resetNode(node: NodeRecord): ReturnType<SendCommand> {
    const replies = [this.#sendCommand(node, 'heal', []), this.#resendFaults(node)] as const;
    const [healed, resent] = await Promise.all(replies);
    return [healed, ...resent].find(({ ok }) => !ok) ?? { ok: true };
  }

  #resendFaults(node: NodeRecord): Promise<NodeReply[]> {
    const now = this.#nowUs();
    const faults = this.#activeLinkFaults().filter((fault) => !isNth(fault));
    return Promise.all(
      faults.map(({ verb, args, untilUs }) =>
        this.#sendCommand(node, verb, [...args, `${Math.ceil((untilUs ?? now) - now)}us`]),
      ),
    );
  }

  #activeLinkFaults(): readonly FaultView[] {
    return this.#monitor.activeFaults.at(this.#nowUs()).filter(({ verb }) => isLinkCommandName(verb));
  }
}
