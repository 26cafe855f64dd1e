/**
 * Switches the election, the clock algorithm or the lock of a running cluster. The set of running algorithms is called
 * the setup.
 *
 * The leader numbers the switch and broadcasts it. Each member stops the old part and starts the new one, whose
 * messages carry that number. A lock is switched in two phases, because two locks at once would break mutual exclusion.
 * First each member leaves the critical section and reports that. When all unsuspected members have reported, the new
 * lock opens: members may use it. A command `enter` that the old lock has not granted then goes to the new one.
 *
 * Every heartbeat names the newest switch that its sender knows. A peer that knows only an older switch is behind. Any
 * member, leader or not, sends its setup to such a peer, because the two may not understand each other's election
 * messages. Switches are totally ordered and no member returns to an older one, so all members reach the latest switch
 * if some heartbeats and replies arrive. Only the member that is behind gets a reply, so replies cannot loop. A
 * cluster without heartbeats repeats the switch itself instead.
 *
 * A later switch may come from a leader that missed a switch of the lock, and so name the lock from before. A member
 * that has left that lock has lost its state, and its peers do not know that. So a member never opens the same
 * generation of the lock twice, or an earlier one. It asks the leader to restart the lock with a higher generation.
 */

import { safeVariantHint, supportsMode } from '../../algorithms/elections/index.ts';
import {
  compareTerms,
  type Effect,
  type FencingToken,
  type Input,
  type NodeId,
  type Reading,
  type Term,
  unchanged,
} from '../../core/protocol.ts';
import { including } from '../../core/sets.ts';
import { milliseconds, seconds } from '../../core/time.ts';
import {
  andThen,
  emitEvent,
  joinSteps,
  type Message,
  type NodeStep,
  type RoleProtocol,
  sendTo,
} from './composition.ts';
import { switchedPartOf } from './routing.ts';
import {
  type Choice,
  choiceOf,
  compareSetupVersions,
  findProgramChange,
  isSameChoice,
  isSameLock,
  mayNotRead,
  type Outrun,
  type Setup,
  type SetupTags,
  type Switch,
  type Switched,
  updateSince,
} from './setup.ts';
import { newestSetup, tagOutgoing } from './setup-tags.ts';
import type { MemberState, Node } from './types.ts';

type MemberStep = NodeStep<MemberState>;
const reminderTimer = { kind: 'set-timer', timer: 'node.switch', after: milliseconds(250) } as const;
const repeatTimer = { ...reminderTimer, after: seconds(1) } as const;

export type MemberNode = RoleProtocol<MemberState>;

/** A member whose parts can be replaced. */
export interface SwitchableMember extends MemberNode {
  /** False if the cluster has neither an election nor a lock. */
  readonly hasHeartbeats: boolean;
  /** Starts to run `setup`. If the lock changes, the new one is not started yet. */
  applySetup(state: MemberState, setup: Setup, now: Reading): MemberStep;
  /** Starts the lock. */
  open(state: MemberState, now: Reading): MemberStep;
  /** The term of the fencing tokens that the lock issues, as far as this member knows. */
  tokenTerm(state: MemberState): Term | undefined;
  /** Makes the lock resend to a peer the messages that may have been lost. */
  resend(state: MemberState, peer: NodeId, now: Reading): MemberStep;
}

export function switchable(inner: SwitchableMember): MemberNode {
  return {
    start: (member, now, stored) => tagOutgoing(inner.start(member, now, stored)),

    step(state, input, now) {
      const result = dispatch(state, input, now);
      const { due, hasRequest } = result.state.switchProgress;
      if (hasRequest && isInside(result.state)) return { ...result, state: withRequest(result.state, false) };
      return due === undefined || isInside(result.state) ? result : joinSteps(result, adopt(result.state, due, now));
    },
  };

  function dispatch(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    if (input.kind === 'message') return receive(state, input, now);
    if (input.kind === 'command' && input.command.kind === 'node.switch')
      return handleCommand(state, input.command, now);
    if (input.kind === 'command' && input.command.kind === 'mutex.enter')
      return run(withRequest(state, state.setup.mutex !== null), input, now);
    if (input.kind === 'timer' && input.timer === 'node.switch')
      return isClosed(state) ? sendReminders(state, now) : repeatSwitch(state);
    return run(state, input, now);
  }

  function receive(state: MemberState, input: Message, now: Reading): MemberStep {
    const { from, message } = input;
    const { kind } = message;
    switch (kind) {
      case 'heartbeat.beat': {
        const step = run(state, input, now);
        return isBehind(message, step.state)
          ? joinSteps(step, sendTo(step.state, from, newestSwitchOf(step.state)))
          : step;
      }
      case 'node.leader': {
        const step = run(state, input, now);
        return hasMissedSwitch(message, state)
          ? joinSteps(step, sendTo(step.state, from, switchMessageOf(state)))
          : step;
      }
      case 'node.switch':
        return receiveSwitch(state, from, message, now);
      case 'node.switched':
        return handleReport(state, from, message, now);
      case 'node.outrun':
        return (message.highest.count === 0 ? handleRestartRequest : handleNewerToken)(state, message, now);
      case 'ledger.refused': {
        const step = run(state, input, now);
        return joinSteps(step, handleNewerToken(step.state, message, now));
      }
      default: {
        const part = switchedPartOf(kind);
        if (part !== undefined && (message.setup ?? 0) !== state.setup.since[part])
          return handleOtherSetup(state, input);
        if (part !== 'mutex' || !isClosed(state) || needsRestart(state)) return run(state, input, now);
        const opened = open(state, now);
        return joinSteps(opened, run(opened.state, input, now));
      }
    }
  }

  /** Passes an input to the running parts. */
  function run(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    return tagOutgoing(inner.step(state, input, now));
  }

  /**
   * Handles a message from another setup by replying with the running setup. A member with a newer setup ignores the
   * reply. A device needs the reply, because a device sends no heartbeats that would show that it is behind.
   */
  function handleOtherSetup(state: MemberState, { from, message }: Message): MemberStep {
    const ignored = emitEvent<MemberState>(state, { kind: 'node.ignored', message: message.kind, from });
    return andThen(ignored, (next) => sendTo(next, from, switchMessageOf(next)));
  }

  function handleCommand(state: MemberState, asked: Partial<Choice>, now: Reading): MemberStep {
    const { setup, election, switchProgress } = state;
    const { leader, term, member } = election.leadership;
    const choice = choiceOf({ ...setup, ...asked });
    const refuse = (why: string): MemberStep => emitEvent(state, { kind: 'node.unswitched', why });
    if (leader !== member.self || term === undefined) return refuse('only the leader can switch algorithms');
    if (switchProgress.due !== undefined || !switchProgress.open) return refuse('the previous switch has not finished');
    const programPart = findProgramChange(choice, setup);
    if (programPart !== undefined)
      return refuse(
        `the ${programPart} algorithm cannot be switched to or from a program; restart the cluster instead`,
      );
    if (choice.clock === 'program' && mayNotRead(choice))
      return refuse('the clock algorithm is a program, which decides itself when it synchronises');
    if (!supportsMode(choice.election, choice.mode)) return refuse(safeVariantHint);
    if (isSameChoice(choice, setup)) return refuse('the cluster already runs these algorithms');
    const number = setup.number + 1;
    return startSwitch(state, { ...choice, number, since: updateSince(setup, choice, number), term }, now);
  }

  function startSwitch(state: MemberState, next: Setup, now: Reading): MemberStep {
    // If the lock changes and this node is outside the critical section, `sendReminders` broadcasts the switch instead.
    const opens = isSameLock(next, state.setup);
    const effects = opens || isInside(state) ? broadcast(state, { kind: 'node.switch', ...next, opens }) : [];
    return andThen({ state, effects }, (after) => adoptWhenOutside(after, next, now));
  }

  /**
   * Handles a ledger that has seen a newer fencing token than this lock issues. The members may have lost their state,
   * the token may be forged, or the only nodes that knew the token may have crashed. The leader restarts the lock with
   * a higher generation, whose tokens rank above all earlier ones.
   *
   * The leader does so only if its failure detector trusts a majority. Otherwise another leader may be giving newer
   * tokens to the missing nodes. Only one of two leaders can have a majority.
   */
  function handleNewerToken(
    state: MemberState,
    { generation, highest }: Pick<Outrun, 'generation'> & { readonly highest: FencingToken | null },
    now: Reading,
  ): MemberStep {
    const { setup, switchProgress, election } = state;
    const { leader, term, member, suspects } = election.leadership;
    const issuedTerm = inner.tokenTerm(state);
    if (highest === null || leader === undefined || term === undefined || issuedTerm === undefined)
      return unchanged(state);
    if ((generation - setup.since.mutex || compareTerms(highest.term, issuedTerm)) <= 0) return unchanged(state);
    if (leader !== member.self) return sendTo(state, leader, { kind: 'node.outrun', generation, highest });
    const missing = new Set([...suspects, ...election.awaited]);
    if (2 * missing.size >= member.members.length || switchProgress.due !== undefined || !switchProgress.open)
      return unchanged(state);
    return restartLock(state, generation, term, now);
  }

  /** Handles a member that cannot open the running lock. It repeats its request until the generation is high enough. */
  function handleRestartRequest(state: MemberState, { generation, highest }: Outrun, now: Reading): MemberStep {
    const { setup, switchProgress, election } = state;
    const { term } = election.leadership;
    // A leader that has missed the member's switch must learn it first, or the restart would undo that switch.
    const knowsSwitch = setup.term !== null && compareTerms(setup.term, highest.term) === 0;
    if (!isLeading(state) || term === undefined || !knowsSwitch || switchProgress.due !== undefined)
      return unchanged(state);
    return setup.mutex === null || generation <= setup.since.mutex
      ? unchanged(state)
      : restartLock(state, generation - 1, term, now);
  }

  /** Switches to the same lock, in a generation above `used`. */
  function restartLock(state: MemberState, used: number, term: Term, now: Reading): MemberStep {
    const { setup } = state;
    const number = Math.max(setup.number, used) + 1;
    return startSwitch(state, { ...setup, number, since: { ...setup.since, mutex: number }, term }, now);
  }

  /** Adopts the setup now, or when this member leaves the critical section. */
  function adoptWhenOutside(state: MemberState, setup: Setup, now: Reading): MemberStep {
    const due = isInside(state) && !isSameLock(setup, state.setup);
    return due
      ? unchanged<MemberState>({ ...state, switchProgress: { ...state.switchProgress, due: setup } })
      : adopt(state, setup, now);
  }

  function adopt(state: MemberState, setup: Setup, now: Reading): MemberStep {
    const open = isSameLock(setup, state.setup) && state.switchProgress.open;
    const progress = { ...state.switchProgress, due: undefined, open, ready: new Set<NodeId>() };
    const { number, since } = setup;
    const event = { kind: 'node.switched', number, generation: since.mutex, ...choiceOf(setup) } as const;
    const switched = andThen(emitEvent<MemberState>({ ...state, switchProgress: progress }, event), (next) =>
      tagOutgoing(inner.applySetup(next, setup, now)),
    );
    if (open) return inner.hasHeartbeats ? switched : andThen(switched, (next) => setTimer(next, repeatTimer));
    // A lock needs a restart only if a partition has just healed. A leader that restarted it at once would still suspect
    // the other side, and not wait for it to leave the old lock.
    return andThen(switched, (next) => (needsRestart(next) ? setTimer(next, reminderTimer) : sendReminders(next, now)));
  }

  function receiveSwitch(
    state: MemberState,
    from: NodeId,
    { kind: _, opens, setup: __, ...setup }: Node['message'] & Switch,
    now: Reading,
  ): MemberStep {
    const order = compareSetupVersions(setup, newestSetup(state));
    if (order < 0 || findProgramChange(setup, state.setup) !== undefined) return unchanged(state);
    const begun = order > 0 ? adoptWhenOutside(state, setup, now) : unchanged(state);
    return andThen(begun, (next) => {
      if (next.switchProgress.due !== undefined) return unchanged(next);
      if (opens && !next.switchProgress.open && !needsRestart(next))
        return order > 0 ? openLate(next, now) : open(next, now);
      return opens ? unchanged(next) : sendTo(next, from, reportOf(next));
    });
  }

  /**
   * Handles a member's report that it has left the old lock. The new lock opens when all unsuspected members have
   * reported.
   */
  function handleReport(
    state: MemberState,
    from: NodeId,
    { open: isOpen, ...order }: Switched,
    now: Reading,
  ): MemberStep {
    const { setup, switchProgress } = state;
    // A leader that has restarted does not know this switch yet. It learns it from the reply to its heartbeat.
    if (compareSetupVersions(order, setup) !== 0 || switchProgress.due !== undefined) return unchanged(state);
    if (switchProgress.open)
      return isOpen ? tagOutgoing(inner.resend(state, from, now)) : sendTo(state, from, switchMessageOf(state));
    if (needsRestart(state)) return unchanged(state);
    const next: MemberState = {
      ...state,
      switchProgress: { ...switchProgress, ready: including(switchProgress.ready, from) },
    };
    return isOpen ? open(next, now) : openIfAllReported(next, now);
  }

  function openIfAllReported(state: MemberState, now: Reading): MemberStep {
    const { member, suspects } = state.election.leadership;
    const missing = member.members.filter(
      (id) => id !== member.self && !suspects.has(id) && !state.switchProgress.ready.has(id),
    );
    if (!isLeading(state) || missing.length > 0) return unchanged(state);
    const opened = open(state, now);
    return {
      state: opened.state,
      effects: [...opened.effects, ...broadcast(state, { kind: 'node.switch', ...state.setup, opens: true })],
    };
  }

  /**
   * While the lock is closed, the leader resends the switch to members that have not reported, and the others resend
   * their report.
   */
  function sendReminders(state: MemberState, now: Reading): MemberStep {
    const { switchProgress, setup, election } = state;
    const { leader, member } = election.leadership;
    if (leader === undefined) return setTimer(state, reminderTimer);
    const request = restartRequestOf(state);
    if (leader !== member.self)
      return { state, effects: [{ kind: 'send', to: leader, message: request ?? reportOf(state) }, reminderTimer] };
    if (request !== undefined) return handleRestartRequest(state, request, now);
    const asked = broadcast(state, { kind: 'node.switch', ...setup, opens: false }).filter(
      (e) => e.kind === 'send' && !switchProgress.ready.has(e.to),
    );
    return andThen({ state, effects: [...asked, reminderTimer] }, (next) => openIfAllReported(next, now));
  }

  /** Without heartbeats, nothing shows that a member has restarted or has missed the switch. */
  function repeatSwitch(state: MemberState): MemberStep {
    return inner.hasHeartbeats
      ? unchanged(state)
      : { state, effects: [...broadcast(state, newestSwitchOf(state)), repeatTimer] };
  }

  /**
   * Opens a lock that the other members already use. Their lock messages to this member were lost, so it sends them its
   * report, which makes them resend.
   */
  function openLate(state: MemberState, now: Reading): MemberStep {
    const opened = open(state, now);
    return { state: opened.state, effects: [...opened.effects, ...broadcast(opened.state, reportOf(opened.state))] };
  }

  function open(state: MemberState, now: Reading): MemberStep {
    const { setup, switchProgress } = state;
    const nextGeneration = setup.mutex === null ? switchProgress.nextGeneration : setup.since.mutex + 1;
    const opened = emitEvent<MemberState>(
      { ...state, switchProgress: { ...switchProgress, open: true, nextGeneration } },
      { kind: 'node.opened', number: setup.number },
    );
    const started = andThen(opened, (next) => tagOutgoing(inner.open(next, now)));
    return switchProgress.hasRequest
      ? andThen(started, (next) => dispatch(next, { kind: 'command', command: { kind: 'mutex.enter' } }, now))
      : started;
  }
}

/** Whether a heartbeat shows that its sender knows only an older switch than this member does. */
function isBehind(heartbeat: SetupTags, state: MemberState): boolean {
  const newest = newestSetup(state);
  return (
    newest.number > 0 &&
    compareSetupVersions({ number: heartbeat.setup ?? 0, term: heartbeat.ordered ?? null }, newest) < 0
  );
}

/** Whether a device's query shows its leader that the device runs another setup. */
const hasMissedSwitch = ({ setup }: SetupTags, state: MemberState): boolean =>
  isLeading(state) && (setup !== undefined || mayNotRead(state.setup)) && (setup ?? 0) !== state.setup.since.clock;

const withRequest = (state: MemberState, hasRequest: boolean): MemberState => ({
  ...state,
  switchProgress: { ...state.switchProgress, hasRequest },
});
const isInside = ({ mutex }: MemberState): boolean => mutex?.contender.phase === 'held';
/**
 * True while the new lock may not be used yet, as far as this member knows. A message of the new lock shows that the
 * lock is open.
 */
const isClosed = ({ switchProgress: { open, due } }: MemberState): boolean => !open && due === undefined;
/** Whether the lock is closed, and this member has already run its generation or a later one. */
const needsRestart = ({ setup, switchProgress: { open, nextGeneration } }: MemberState): boolean =>
  !open && setup.mutex !== null && setup.since.mutex < nextGeneration;
const isLeading = ({ election: { leadership } }: MemberState): boolean => leadership.leader === leadership.member.self;
const reportOf = ({ setup: { number, term }, switchProgress: { open } }: MemberState): Switched => ({
  kind: 'node.switched',
  number,
  term,
  open,
});

function restartRequestOf(state: MemberState): Outrun | undefined {
  const { term } = state.setup;
  return term === null || !needsRestart(state)
    ? undefined
    : { kind: 'node.outrun', generation: state.switchProgress.nextGeneration, highest: { term, count: 0 } };
}

function newestSwitchOf(state: MemberState): Switch {
  const { due, open } = state.switchProgress;
  return { kind: 'node.switch', ...newestSetup(state), opens: open && due === undefined };
}

const setTimer = (state: MemberState, timer: Effect<Node>): MemberStep => ({ state, effects: [timer] });

const switchMessageOf = ({ setup, switchProgress: { open: opens } }: MemberState): Switch => ({
  kind: 'node.switch',
  ...setup,
  opens,
});

const broadcast = ({ election: { leadership } }: MemberState, message: Switch | Switched): readonly Effect<Node>[] =>
  leadership.member.members.filter((id) => id !== leadership.member.self).map((to) => ({ kind: 'send', to, message }));
