/**
 * Exchanges lines of JSON with the user's program of one node. This file handles what all workloads share: timers,
 * messages to the node itself, the stored value and printed text. The other actions go to the adapter of the part that
 * the program replaces (`clock.ts`, `logical.ts`, `election.ts` or `lock.ts`).
 */
import type { ProgramMessage, ProgramPart } from '../../core/program.ts';
import type { Member, NodeId, Reading } from '../../core/protocol.ts';
import { type Duration, later } from '../../core/time.ts';
import { parseAnswer } from './answer.ts';
import { messageIdOf, withMessageId } from './message-ids.ts';
import { type Launch, type Position, ProgramError, type ProgramProcess } from './process.ts';
import {
  type Exchange,
  type InputLine,
  type ProgramAction,
  type ProgramInput,
  programLimits,
  protocolVersion,
  type Workload,
} from './protocol.ts';

export type AdapterAction<W extends ProgramPart> =
  | { readonly type: 'send'; readonly to: NodeId; readonly message: ProgramMessage<W> }
  | Extract<ProgramAction, { type: 'enter' | 'leader' | 'adjust' }>;

export interface ConversationOptions {
  /** The real time that the program has for one answer. */
  readonly answerMs?: number | undefined;
  readonly observe?: ((exchange: Exchange) => void) | undefined;
  /** Changes each line before the program and `observe` get it. */
  readonly adaptInput?: ((line: InputLine) => InputLine) | undefined;
  /** Default: the name of the part. */
  readonly workload?: Workload | undefined;
  readonly ring?: readonly number[] | undefined;
  /** Returns a new id for each message. All nodes of a run share this function. */
  readonly nextMessageId?: (() => number) | undefined;
}

/** A timer or a message to the node itself. `at` is on the node's monotonic clock. */
interface Pending {
  readonly at: number;
  readonly input: ProgramInput;
  readonly messageId?: number | undefined;
}

/** One conversation lasts for one start of the program. */
export class Conversation<W extends ProgramPart> {
  readonly member: Member;
  /** The clock readings of the step that the node is taking. */
  now: Reading;
  stored: unknown;
  readonly #part: W;
  readonly #workload: Workload;
  readonly #options: ConversationOptions;
  readonly #process: ProgramProcess;
  readonly #start: Reading;
  #position: Position;
  /** Sorted by time. Entries with equal times keep their order. */
  #pending: readonly Pending[] = [];

  constructor(part: W, launch: Launch, options: ConversationOptions, member: Member, now: Reading, stored: unknown) {
    this.member = member;
    this.now = now;
    this.stored = stored;
    this.#part = part;
    this.#workload = options.workload ?? part;
    this.#options = options;
    this.#start = now;
    this.#position = { node: member.self, step: 0, input: 'init' };
    this.#process = launch(member.self);
  }

  get isInitialised(): boolean {
    return this.#position.step > 0;
  }

  /** When the next timer or message to the node itself is due. */
  get nextDue(): number | undefined {
    return this.#pending[0]?.at;
  }

  /** Sends `init`, unless it was sent already. */
  initialise(): readonly AdapterAction<W>[] {
    if (this.isInitialised) return [];
    const { self: id, members: nodes } = this.member;
    const { ring } = this.#options;
    const seed = Math.floor(this.#start.random * 2 ** 32);
    return this.ask({
      type: 'init',
      protocol: protocolVersion,
      workload: this.#workload,
      id,
      nodes,
      ...(ring && { ring }),
      seed,
      stored: this.stored,
    });
  }

  deliver(type: 'message' | 'undelivered', peer: NodeId, message: ProgramMessage): readonly AdapterAction<W>[] {
    // `envelope` is spread first and last, so that a field `type` in the body cannot replace the message's own type.
    const envelope = { type: message.type };
    const input = { type, peer, message: { ...envelope, ...JSON.parse(message.body), ...envelope } };
    return this.ask(input, messageIdOf(message));
  }

  deliverDue(): readonly AdapterAction<W>[] {
    const [first, ...rest] = this.#pending;
    this.#pending = rest;
    return first === undefined ? [] : this.ask(first.input, first.messageId);
  }

  ask(input: ProgramInput, messageId?: number): readonly AdapterAction<W>[] {
    const { answerMs = programLimits.answerMs, observe, nextMessageId, adaptInput } = this.#options;
    const received = messageId === undefined ? {} : { received: messageId };
    const { self: node, members: nodes } = this.member;
    const step = this.#position.step + 1;
    const original: InputLine = { step, now: this.now.mono - this.#start.mono, clock: this.now.clock, ...input };
    const line = adaptInput?.(original) ?? original;
    this.#position = { node, step, input: input.type };
    let printed: readonly string[] = [];
    let actions: readonly ProgramAction[];
    try {
      const reply = this.#process.ask(
        JSON.stringify(line),
        step === 1 ? answerMs * programLimits.initFactor : answerMs,
      );
      printed = reply.printed;
      actions = parseAnswer(reply.answer, { step, workload: this.#workload, nodes });
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      const { reason, secretReason, output, wrongCommand } = error;
      const position = { ...this.#position, line, ...received };
      throw new ProgramError(
        (quote) => quote(reason, secretReason),
        output || printed.join('\n'),
        position,
        wrongCommand,
      );
    }
    const ids = actions.map(({ type }) => (type === 'send' ? nextMessageId?.() : undefined));
    observe?.({
      node,
      input: line,
      actions: [...printed.map((text) => ({ type: 'log', text }) as const), ...actions],
      ...(nextMessageId && { sent: ids.filter((id) => id !== undefined) }),
      ...received,
    });
    return actions.flatMap((action, i) => this.#execute(action, ids[i]));
  }

  /** An error in the latest step. */
  createError(reason: string): ProgramError {
    return new ProgramError(reason, '', this.#position);
  }

  end(): void {
    this.#process.end();
  }

  #execute(action: ProgramAction, messageId: number | undefined): readonly AdapterAction<W>[] {
    switch (action.type) {
      case 'send': {
        const { to, message } = action;
        if (to === this.member.self) return this.#schedule(0, { type: 'message', peer: to, message }, messageId);
        const { type, ...fields } = message;
        const sent: ProgramMessage<W> = { kind: `program.${this.#part}`, type, body: JSON.stringify(fields) };
        return [{ type: 'send', to: to as NodeId, message: withMessageId(sent, messageId) }];
      }
      case 'set_timer':
      case 'cancel_timer':
        this.#pending = this.#pending.filter(({ input }) => input.type !== 'timer' || input.name !== action.name);
        return action.type === 'set_timer' ? this.#schedule(action.after, { type: 'timer', name: action.name }) : [];
      case 'store':
        this.stored = action.value;
        return [];
      // The checks of an assignment read these from the exchange.
      case 'report':
      case 'log':
        return [];
      case 'adjust':
        // One step of the node may hold two inputs for the program, and the second must show the adjusted clock.
        this.now = { ...this.now, clock: later(this.now.clock, action.by as Duration) };
        return [action];
      default:
        return [action];
    }
  }

  #schedule(after: number, input: ProgramInput, messageId?: number): readonly never[] {
    const added = { at: this.now.mono + after, input, messageId };
    this.#pending = [...this.#pending, added].toSorted((a, b) => a.at - b.at);
    return [];
  }
}
