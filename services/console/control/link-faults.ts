/**
 * What an operator does to the links of the whole cluster.
 *
 * Each node shapes what it sends itself, so every node is told; a node that does not run at that moment, or starts anew, is told when
 * it is back. Each deed ends by itself on every node, after ten minutes at most, also where this console is gone by then.
 */

import { deedArguments } from '../../../shared/faults/deed-text.ts';
import { isLinkVerb, type LinkDeed, type LinkVerb, longestSpell } from '../../../shared/faults/deeds.ts';
import { overlapOf } from '../../../shared/faults/overlap.ts';
import { parseClusterCommand } from '../../../shared/scenario/command-parser.ts';
import { messageKinds } from '../../../shared/wire.ts';
import type { ControlRoom } from '../monitor/control-room.ts';
import type { Watched } from '../monitor/watched.ts';
import type { FaultView } from '../protocol/live-frames.ts';
import type { Answer } from './commands.ts';
import type { Tell } from './outside.ts';

type Lasting = Exclude<LinkDeed<string>, { verb: 'heal' | 'break' }>;
const isLasting = (deed: LinkDeed<string>): deed is Lasting => deed.verb !== 'heal' && deed.verb !== 'break';
/** An `--nth` fault is sent to a node only once: the node would start to count again, and hit a second message. */
const isNth = ({ args }: FaultView): boolean => args.some((arg) => `${arg}`.startsWith('nth='));

/** A node that is down or silent gets the fault when it is back. */
const isRefusal = ({ ok, error = '' }: Awaited<ReturnType<Tell>>): boolean => !ok && !/ (?:is down|does not answer)$/.test(error);

export class LinkFaults {
  readonly #room: ControlRoom;
  readonly #tell: Tell;
  readonly #nowUs: () => number;
  /** Who may not have heard the last that was said, and so may still do what was healed. */
  readonly #behind = new Set<Watched>();

  constructor(room: ControlRoom, tell: Tell, nowUs: () => number) {
    this.#room = room;
    this.#tell = tell;
    this.#nowUs = nowUs;
  }

  /** `heal 3` undoes one thing that is in force, by its number, and `heal` all of them. */
  async perform(verb: LinkVerb | 'drop', args: readonly (string | number)[]): Promise<Answer> {
    const { inForce, nodes } = this.#room;
    const [number] = args;
    if (verb === 'heal' && args.length === 1) {
      if (!this.#inForce().some(({ id }) => `${id}` === `${number}`))
        return { ok: false, error: `nothing is in force under the number ${number}`, understood: false };
      // The nodes heal everything and get the remaining faults again.
      inForce.end((fault) => `${fault.id}` === `${number}` || isNth(fault));
      return this.#tellAll(verb, args, (node) => this.#anew(node));
    }
    const parsed = parseClusterCommand([verb, ...args.map(String)], { nodes, seed: 0, messages: messageKinds });
    if (!parsed.ok) return { ...parsed, understood: false };
    const deed = parsed.command as LinkDeed<string>;
    const tell = (node: Watched): ReturnType<Tell> => this.#tell(node, deed.verb, deedArguments(deed));
    if (deed.verb === 'heal') inForce.end(({ verb }) => isLinkVerb(verb));
    if (!isLasting(deed)) return this.#tellAll(verb, args, tell);
    const { lasts = longestSpell, ...what } = deed;
    const fault = inForce.begin({ verb: deed.verb, args: deedArguments(what as Lasting), untilUs: this.#nowUs() + lasts }, overlapOf(deed));
    return { ...(await this.#tellAll(verb, args, tell)), fault };
  }

  /** A node is connected, for the first time or again: it may have missed anything. */
  async remind(node: Watched): Promise<void> {
    if (this.#behind.delete(node)) await this.#anew(node);
    else await this.#repeat(node);
  }

  async #tellAll(verb: string, args: readonly (string | number)[], tell: (node: Watched) => ReturnType<Tell>): Promise<Answer> {
    const { nodes, picture } = this.#room;
    const up = new Set(picture.state.nodes.flatMap(({ name, up }) => (up ? [name] : [])));
    const told = nodes.map(async (node) => {
      const result = await tell(node);
      if (!result.ok) this.#behind.add(node);
      return { node, ...result };
    });
    // One that is paused reads this when it goes on: nobody waits for that.
    const missed = (await Promise.all(told.filter((_, i) => up.has(nodes[i]?.name ?? '')))).filter(isRefusal);
    const error = missed.map(({ node, error: why }) => `${node.name} did not take it: ${why}`).join('; ');
    const [first] = nodes;
    const result = { ok: missed.length === 0, ...(error === '' ? {} : { error }) };
    if (first !== undefined) this.#room.note(first, 'command.result', { verb, args, ...result });
    return { ...result, understood: true };
  }

  /** Heals its links, and does again what is still in force: both arrive in one go. */
  async #anew(node: Watched): ReturnType<Tell> {
    const told = [this.#tell(node, 'heal', []), this.#repeat(node)] as const;
    const [healed, again] = await Promise.all(told);
    return [healed, ...again].find(({ ok }) => !ok) ?? { ok: true };
  }

  #repeat(node: Watched): Promise<Awaited<ReturnType<Tell>>[]> {
    const now = this.#nowUs();
    const faults = this.#inForce().filter((fault) => !isNth(fault));
    return Promise.all(faults.map(({ verb, args, untilUs }) => this.#tell(node, verb, [...args, `${Math.ceil((untilUs ?? now) - now)}us`])));
  }

  #inForce(): readonly FaultView[] {
    return this.#room.inForce.at(this.#nowUs()).filter(({ verb }) => isLinkVerb(verb));
  }
}
