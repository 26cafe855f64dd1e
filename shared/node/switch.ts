/**
 * Switching at run time: the election, the clock rule or the lock of a running cluster is changed by a command.
 *
 * The leader gives the change a number and tells everyone; each member stops the old part and starts the new one, under
 * the number that its frames carry from then on. A lock is changed in two steps, since under two locks at once two could
 * be inside: each member leaves the critical section and says so, and only when all have, apart from those who are
 * suspected, is the new lock used.
 *
 * Every heartbeat says which change its sender has last heard of, and a member that hears that this is an earlier one than its
 * own tells it, whether it leads or not: the frames of elections may be among those that the two do not understand of
 * each other. Any two changes are ordered, and no member goes back to an earlier one, so that all come to run the latest
 * that any of them knows, as long as heartbeats and what answers them arrive now and then. Only the earlier one is told,
 * and only while it is: no answer calls for another.
 */
import { isVariant, whichIsSafe } from '../elections/index.ts';
import { including } from '../model/sets.ts';
import {
  compareTerms,
  type Effect,
  type FencingToken,
  type Input,
  type Member,
  type NodeId,
  type PersistentState,
  type Reading,
  type Term,
  unchanged,
} from '../protocol.ts';
import { milliseconds } from '../time.ts';
import { andThen, type Message, replying, said, type Turn } from './composition.ts';
import { newest, sent } from './marks.ts';
import { switchedPartOf } from './routing.ts';
import {
  type Choice,
  choiceOf,
  compareOrders,
  isSameChoice,
  isSameLock,
  type Marks,
  type Outrun,
  type Setup,
  type Switch,
  type Switched,
  sinceWhen,
} from './setup.ts';
import type { MemberState, Node } from './words.ts';

type MemberTurn = Turn<MemberState>;
const remindAfter = milliseconds(250);

export interface MemberNode {
  start(member: Member, now: Reading, stored?: PersistentState): MemberTurn;
  step(state: MemberState, input: Input<Node>, now: Reading): MemberTurn;
}

/** What a member is made of, and how its parts are exchanged. */
export interface Exchangeable extends MemberNode {
  /** Runs what `setup` says from now on, but no lock yet where that is changed. */
  exchange(state: MemberState, setup: Setup, now: Reading): MemberTurn;
  /** Starts the lock. */
  open(state: MemberState, now: Reading): MemberTurn;
  /** Of which term the fencing tokens are that the lock gives, as far as this member knows. */
  tokens(state: MemberState): Term | undefined;
  /** Says again to the lock of a peer what may be lost. */
  repeat(state: MemberState, peer: NodeId, now: Reading): MemberTurn;
}

export function switchable(inner: Exchangeable): MemberNode {
  return {
    start: (member, now, stored) => sent(inner.start(member, now, stored)),

    step(state, input, now) {
      const turn = take(state, input, now);
      const { due } = turn.state.turnover;
      return due === undefined || isInside(turn.state) ? turn : andThen(turn, (next) => adopt(next, due, now));
    },
  };

  function take(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    if (input.kind === 'command' && input.command.kind === 'node.switch') return order(state, input.command, now);
    if (input.kind === 'timer' && input.timer === 'node.switch') return remind(state, now);
    if (input.kind !== 'message') return run(state, input, now);
    const { from, message } = input;
    if (message.kind === 'node.switch') return receiveSwitch(state, from, message, now);
    if (message.kind === 'node.switched') return ready(state, from, message, now);
    if (message.kind === 'node.outrun') return outrun(state, message, now);
    if (message.kind === 'ledger.refused') return andThen(run(state, input, now), (next) => outrun(next, message, now));
    if (message.kind === 'heartbeat.beat') return andThen(run(state, input, now), (next) => heard(next, from, message));
    const part = switchedPartOf(message.kind);
    if (part !== undefined && (message.setup ?? 0) !== state.setup.since[part]) return mistimed(state, input);
    return andThen(part === 'mutex' && isClosed(state) ? open(state, now) : unchanged(state), (next) => run(next, input, now));
  }

  /** What the parts that run now make of an input. */
  function run(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    return sent(inner.step(state, input, now));
  }

  /** A member that has not heard of the last change is told, and told again until its heartbeat shows that it has. */
  function heard(state: MemberState, from: NodeId, { setup: number = 0, ordered }: Marks): MemberTurn {
    const { due, open: isOpen } = state.turnover;
    const behind = compareOrders({ number, term: ordered ?? null }, newest(state)) < 0;
    return behind ? replying(state, from, { kind: 'node.switch', ...newest(state), opens: isOpen && due === undefined }) : unchanged(state);
  }

  /**
   * Meant for other parts than run here. The sender is told at once what does: a member that knows better makes nothing
   * of that, and a device has no heartbeat by which to show what it has missed.
   */
  function mistimed(state: MemberState, { from, message }: Message): MemberTurn {
    const ignored = said<MemberState>(state, { kind: 'node.ignored', message: message.kind, from });
    return andThen(ignored, (next) => replying(next, from, running(next)));
  }

  function order(state: MemberState, asked: Partial<Choice>, now: Reading): MemberTurn {
    const { setup, election, turnover } = state;
    const { leader, term, member } = election.leadership;
    const choice = choiceOf({ ...setup, ...asked });
    const no = (why: string): MemberTurn => said(state, { kind: 'node.unswitched', why });
    if (leader !== member.self || term === undefined) return no('only the leader switches');
    if (turnover.due !== undefined || !turnover.open) return no('the last change is not finished');
    if (!isVariant(choice.election, choice.mode)) return no(whichIsSafe);
    if (isSameChoice(choice, setup)) return no('that is what runs already');
    const number = setup.number + 1;
    return change(state, { ...choice, number, since: sinceWhen(setup, choice, number), term }, now);
  }

  function change(state: MemberState, next: Setup, now: Reading): MemberTurn {
    // Where the lock is changed, everyone is asked as soon as this process itself is not inside any more.
    const opens = isSameLock(next, state.setup);
    const effects = opens || isInside(state) ? everyone(state, { kind: 'node.switch', ...next, opens }) : [];
    return andThen({ state, effects }, (after) => begin(after, next, now));
  }

  /**
   * The ledger has seen a later token than this lock gives: its members have lost their memory, or one has made it up, or only those knew of
   * it who have crashed. The leader starts the lock anew, with a generation above. Those who are not heard may be served by another leader,
   * whose tokens are the later ones: of two leaders that both reach the ledger, only one hears a majority.
   */
  function outrun(
    state: MemberState,
    { generation, highest }: Pick<Outrun, 'generation'> & { readonly highest: FencingToken | null },
    now: Reading,
  ): MemberTurn {
    const { setup, turnover, election } = state;
    const { leader, term, member, suspects } = election.leadership;
    const given = inner.tokens(state);
    if (highest === null || leader === undefined || term === undefined || given === undefined) return unchanged(state);
    if ((generation - setup.since.mutex || compareTerms(highest.term, given)) <= 0) return unchanged(state);
    if (leader !== member.self) return replying(state, leader, { kind: 'node.outrun', generation, highest });
    const unheard = suspects.union(election.awaited);
    if (2 * unheard.size >= member.members.length || turnover.due !== undefined || !turnover.open) return unchanged(state);
    const number = Math.max(setup.number, generation) + 1;
    return change(state, { ...setup, number, since: { ...setup.since, mutex: number }, term }, now);
  }

  /** At once, or once the critical section is left. */
  function begin(state: MemberState, setup: Setup, now: Reading): MemberTurn {
    const due = isInside(state) && !isSameLock(setup, state.setup);
    return due ? unchanged({ ...state, turnover: { ...state.turnover, due: setup } }) : adopt(state, setup, now);
  }

  function adopt(state: MemberState, setup: Setup, now: Reading): MemberTurn {
    const open = isSameLock(setup, state.setup) && state.turnover.open;
    const turnover = { due: undefined, open, ready: new Set<NodeId>() };
    const { number, since } = setup;
    const event = { kind: 'node.switched', number, generation: since.mutex, ...choiceOf(setup) } as const;
    const exchanged = andThen(said<MemberState>({ ...state, turnover }, event), (next) => sent(inner.exchange(next, setup, now)));
    return open ? exchanged : andThen(exchanged, (next) => remind(next, now));
  }

  function receiveSwitch(
    state: MemberState,
    from: NodeId,
    { kind: _, opens, setup: __, ...setup }: Node['message'] & Switch,
    now: Reading,
  ): MemberTurn {
    const order = compareOrders(setup, newest(state));
    if (order < 0) return unchanged(state);
    const begun = order > 0 ? begin(state, setup, now) : unchanged(state);
    return andThen(begun, (next) => {
      if (next.turnover.due !== undefined) return unchanged(next);
      if (opens && !next.turnover.open) return order > 0 ? late(next, now) : open(next, now);
      return opens ? unchanged(next) : replying(next, from, report(next));
    });
  }

  /** A member has left the old lock. Once all have, or are suspected, the new one is used. */
  function ready(state: MemberState, from: NodeId, { open: isOpen, ...order }: Switched, now: Reading): MemberTurn {
    const { setup, turnover } = state;
    // A leader that has started since does not know yet what is waited for, and gets to know it by its heartbeat.
    if (compareOrders(order, setup) !== 0 || turnover.due !== undefined) return unchanged(state);
    if (turnover.open) return isOpen ? sent(inner.repeat(state, from, now)) : replying(state, from, running(state));
    const next = { ...state, turnover: { ...turnover, ready: including(turnover.ready, from) } };
    return isOpen ? open(next, now) : complete(next, now);
  }

  function complete(state: MemberState, now: Reading): MemberTurn {
    const { member, suspects } = state.election.leadership;
    const missing = member.members.filter((id) => id !== member.self && !suspects.has(id) && !state.turnover.ready.has(id));
    if (!isLeading(state) || missing.length > 0) return unchanged(state);
    const opened = open(state, now);
    return { state: opened.state, effects: [...opened.effects, ...everyone(state, { kind: 'node.switch', ...state.setup, opens: true })] };
  }

  /** The lock is closed: the leader asks who has not said that it has left the old one, the others say it again. */
  function remind(state: MemberState, now: Reading): MemberTurn {
    const { turnover, setup, election } = state;
    if (!isClosed(state)) return unchanged(state);
    const { leader, member } = election.leadership;
    const again = { kind: 'set-timer', timer: 'node.switch', after: remindAfter } as const;
    if (leader !== member.self) {
      return { state, effects: leader === undefined ? [again] : [{ kind: 'send', to: leader, message: report(state) }, again] };
    }
    const asked = everyone(state, { kind: 'node.switch', ...setup, opens: false }).filter((e) => e.kind === 'send' && !turnover.ready.has(e.to));
    return andThen({ state, effects: [...asked, again] }, (next) => complete(next, now));
  }

  /** The others use the new lock already, and what they have said to this member is lost. */
  function late(state: MemberState, now: Reading): MemberTurn {
    const opened = open(state, now);
    return { state: opened.state, effects: [...opened.effects, ...everyone(opened.state, report(opened.state))] };
  }

  function open(state: MemberState, now: Reading): MemberTurn {
    const opened = said<MemberState>({ ...state, turnover: { ...state.turnover, open: true } }, { kind: 'node.opened', number: state.setup.number });
    return andThen(opened, (next) => sent(inner.open(next, now)));
  }
}

const isInside = ({ mutex }: MemberState): boolean => mutex?.contender.phase === 'held';
/** The new lock may not be used yet, as far as this member knows. A member that uses it has been told otherwise. */
const isClosed = ({ turnover: { open, due } }: MemberState): boolean => !open && due === undefined;
const isLeading = ({ election: { leadership } }: MemberState): boolean => leadership.leader === leadership.member.self;
const report = ({ setup: { number, term }, turnover: { open } }: MemberState): Switched => ({ kind: 'node.switched', number, term, open });

const running = ({ setup, turnover: { open: opens } }: MemberState): Switch => ({ kind: 'node.switch', ...setup, opens });

const everyone = ({ election: { leadership } }: MemberState, message: Switch | Switched): readonly Effect<Node>[] =>
  leadership.member.members.filter((id) => id !== leadership.member.self).map((to) => ({ kind: 'send', to, message }));
