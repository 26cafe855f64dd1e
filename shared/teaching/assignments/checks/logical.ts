/**
 * Checks the timestamps of a logical clock against the true causal order (Lamport 1978; Fidge 1988; Mattern 1989).
 *
 * Every local event and every send is an event. A receipt is an event only if the program reports a timestamp for it.
 * A clock that does not tick on receipt would give the receipt the timestamp of an earlier event, so it reports none.
 * The message still orders the events before its send and after its receipt.
 */
import type { Timestamp } from '../../../runtime/program/protocol.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import { advise, joinHints, listUsualCauses } from '../hint.ts';
import type { AssignmentInvariant } from '../invariants.ts';
import { citeAsLabel, phrase } from '../phrase.ts';
import { formatTimestamp, nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { type CausalStep, causalStepsOf, happenedBefore } from './causality.ts';
import type { Check, Hint, Observed, Violation } from './check.ts';

interface Event extends CausalStep {
  readonly timestamp: Timestamp;
}

const reportsOf = ({ actions }: TimedExchange): readonly Timestamp[] =>
  actions.flatMap((action) => (action.type === 'report' ? [action.timestamp] : []));

const reportedSteps = (observed: Observed, types: readonly string[]): readonly Event[] =>
  causalStepsOf(observed).flatMap((step) =>
    types.includes(step.input.type)
      ? reportsOf(step)
          .slice(0, 1)
          .map((timestamp) => ({ ...step, timestamp }))
      : [],
  );

const eventsOf = (observed: Observed): readonly Event[] => reportedSteps(observed, ['local', 'send', 'message']);

function describeStep({ node, input }: TimedExchange): string {
  const name = nameOf(node);
  if (input.type === 'send') return `${name} sends to ${nameOf(input.peer)}`;
  if (input.type === 'message') return `${name} receives from ${nameOf(input.peer)}`;
  if (input.type === 'local') return `${name} has a local event`;
  if (input.type === 'recall') return `${name} is asked about its latest local event`;
  return input.type === 'init' ? `${name} starts` : `a timer of ${name} expires`;
}

function violationIn(step: TimedExchange, invariant: AssignmentInvariant, message: Wording, hint: Wording): Violation {
  return { invariant, message, hint, at: step.at, evidence: [step], nodes: [step.node] };
}

/** Any other message would add to the causal order, and the program would then choose what it is checked against. */
function findWrongAnswer(step: TimedExchange, hasReports: boolean): readonly [found: string, hint: string] | undefined {
  const { input, actions } = step;
  const { length: reports } = reportsOf(step);
  const receivers = actions.flatMap((action) => (action.type === 'send' ? [action.to] : []));
  if (reports === 0 && ['local', 'send', 'recall'].includes(input.type))
    return [
      'it reports no timestamp',
      hasReports
        ? 'Call report in this handler too.'
        : 'No node has reported anything. For each event, call report with its timestamp.',
    ];
  if (reports > 1) return ['it reports more than one timestamp', 'Call report once for each event.'];
  if (input.type !== 'send')
    return receivers.length === 0
      ? undefined
      : [
          'it sends a message',
          'A logical clock needs no messages of its own. Send one only when Lockstep asks for it.',
        ];
  if (receivers.length === 1 && receivers[0] === input.peer) return undefined;
  return [
    receivers.length === 0 ? 'it does not call send' : 'it sends other messages than that one',
    `Send exactly one message to ${nameOf(input.peer)}, and put the timestamp into it.`,
  ];
}

export const checkEvents: Check = ({ steps }) => {
  const hasReports = steps.some((step) => reportsOf(step).length > 0);
  for (const step of steps) {
    const wrong = findWrongAnswer(step, hasReports);
    if (wrong !== undefined)
      return violationIn(step, 'logical.events', `When ${describeStep(step)}, ${wrong[0]}.`, wrong[1]);
  }
  return undefined;
};

/**
 * A violation about two events, of which `a` is the earlier one in true time. If it happened before `b` on another node,
 * it is a send to that node: every send is an event, so a longer chain would have a violation that is found first.
 */
function violationOf(
  observed: Observed,
  invariant: AssignmentInvariant,
  [a, b]: readonly [Event, Event],
  describe: (a: string, b: string) => string,
  rule: Hint,
): Violation {
  const isOrdered = happenedBefore(a, b);
  const isSameNode = a.node === b.node;
  const receipt =
    isOrdered && !isSameNode
      ? causalStepsOf(observed).find((step) => step.node === b.node && happenedBefore(a, step))
      : undefined;
  const chain = isOrdered
    ? `${nameOf(b.node)} receives the message of A before B.`
    : 'No chain of messages leads from one to the other.';
  const reason = isSameNode || receipt?.index === b.index ? undefined : chain;
  return {
    invariant,
    message: (quote) =>
      describe(quote(formatTimestamp(a.timestamp), '(not shown)'), quote(formatTimestamp(b.timestamp), '(not shown)')),
    hint: joinHints(
      () => phrase`${citeAsLabel(a)} ${describeStep(a)}. ${citeAsLabel(b)} ${describeStep(b)}.`,
      reason,
      rule,
    ),
    at: b.at,
    evidence: [a, b],
    nodes: [...new Set([b.node, a.node])],
    ...(receipt !== undefined && receipt.index !== b.index && { roles: new Map([[receipt.index, 'A to B']]) }),
  };
}

interface ClockKind {
  readonly invariant: AssignmentInvariant;
  readonly form: string;
  readonly hasForm: (timestamp: Timestamp) => boolean;
  readonly isLess: (a: Timestamp, b: Timestamp) => boolean;
  /** What a node must do with the timestamp in a message. */
  readonly receiptRule: string;
  /** For a node whose clock goes back when a message arrives. */
  readonly maximumAdvice: string;
  /** Whether the timestamps of concurrent events must be unordered. */
  readonly showsConcurrency: boolean;
}

/** The entries of a list are numbered from 1, like the nodes. A number is a list of one entry. */
function entriesOf(timestamp: Timestamp): ReadonlyMap<string, number> {
  const value = typeof timestamp === 'number' ? [timestamp] : timestamp;
  return new Map(Array.isArray(value) ? value.map((entry, i) => [`${i + 1}`, entry]) : Object.entries(value));
}

/** For each entry that either timestamp has, how much higher it is in `b`. A missing entry is 0. */
function differencesOf(a: Timestamp, b: Timestamp): readonly number[] {
  const first = entriesOf(a);
  const second = entriesOf(b);
  return [...new Set([...first.keys(), ...second.keys()])].map((key) => (second.get(key) ?? 0) - (first.get(key) ?? 0));
}

const isSame = (a: Timestamp, b: Timestamp): boolean => differencesOf(a, b).every((difference) => difference === 0);

const lamport: ClockKind = {
  invariant: 'logical.lamport',
  form: 'a number, or a list of a number and the id of the node',
  hasForm: (timestamp) => typeof timestamp === 'number' || (Array.isArray(timestamp) && timestamp.length === 2),
  isLess: (a, b) => (differencesOf(a, b).find((difference) => difference !== 0) ?? 0) > 0,
  receiptRule:
    'A message must carry the timestamp of its send. The receiver takes the maximum of that and its own time.',
  maximumAdvice: 'When a message arrives, take the maximum, and do not just copy its timestamp.',
  showsConcurrency: false,
};

const vector: ClockKind = {
  invariant: 'logical.vector',
  form: 'a list or a map, with one number for each node',
  hasForm: (timestamp) => typeof timestamp !== 'number',
  isLess: (a, b) => differencesOf(a, b).every((difference) => difference >= 0) && !isSame(a, b),
  receiptRule:
    'A message must carry the whole vector of its send. For every entry, the receiver takes the maximum of the two vectors.',
  maximumAdvice:
    'When a message arrives, take the maximum of each entry, one by one. Do not choose one of the two whole vectors.',
  showsConcurrency: true,
};

function explainOrder(kind: ClockKind, a: Event, b: Event): Hint {
  const { receiptRule } = kind;
  const isEqual = isSame(a.timestamp, b.timestamp);
  if (isEqual && b.input.type === 'message')
    return joinHints(
      receiptRule,
      'After that, it ticks.',
      advise('If you want receipts without a tick, do not report them.'),
    );
  if (a.node !== b.node) return isEqual ? `Every event needs a tick. ${receiptRule}` : receiptRule;
  const keep =
    a.input.type === 'message'
      ? advise('Keep the timestamp of a receipt in your variable: report does not do that.')
      : undefined;
  if (isEqual) return joinHints('Every event needs a tick of its own, also a send.', keep);
  // In a program that reports its receipts, no message has arrived between a receipt and the next event.
  const maximum = keep !== undefined && b.input.type !== 'message' ? undefined : advise(kind.maximumAdvice);
  const later = entriesOf(b.timestamp);
  const [key] = [...entriesOf(a.timestamp)].find(([each, value]) => (later.get(each) ?? 0) < value) ?? [];
  const fall = kind === vector && key !== undefined ? `, but the entry of node ${key} fell` : '';
  return joinHints((quote) => `A clock never goes back${quote(fall, '')}.`, maximum, keep);
}

const concurrencyRule =
  'For each event, a node ticks only its own entry, and the first event must already make that entry higher than the other nodes have it. Other entries change only through the maximum.';

/** Compares each event with all earlier ones. The latest comes first, because it has the shortest chain. */
const checkTimestamps =
  (kind: ClockKind): Check =>
  (observed) => {
    const { invariant, form, hasForm, isLess, showsConcurrency } = kind;
    const events = eventsOf(observed);
    for (const [i, b] of events.entries()) {
      if (!hasForm(b.timestamp)) {
        const message: Wording = (quote) =>
          `When ${describeStep(b)}, it reports ${quote(formatTimestamp(b.timestamp), 'a timestamp')}, which has the wrong form.`;
        return violationIn(b, invariant, message, `A timestamp of this clock is ${form}.`);
      }
      const earlier = events.slice(0, i);
      const cause = earlier.findLast((a) => happenedBefore(a, b) && !isLess(a.timestamp, b.timestamp));
      if (cause !== undefined)
        return violationOf(
          observed,
          invariant,
          [cause, b],
          (first, second) =>
            `Event A happened before event B, so its timestamp must be less. But A has ${first}, and B has ${second}.`,
          explainOrder(kind, cause, b),
        );
      const isOrdered = (a: Event): boolean => isLess(a.timestamp, b.timestamp) || isLess(b.timestamp, a.timestamp);
      const other = showsConcurrency ? earlier.findLast((a) => !happenedBefore(a, b) && isOrdered(a)) : undefined;
      if (other !== undefined)
        return violationOf(
          observed,
          invariant,
          [other, b],
          (first, second) =>
            `Events A and B are concurrent, but the timestamp ${first} of A is ${isLess(other.timestamp, b.timestamp) ? 'less' : 'greater'} than the timestamp ${second} of B.`,
          concurrencyRule,
        );
    }
    return undefined;
  };

/**
 * The libraries copy a vector when it is sent or reported. So only a timestamp that the program keeps can show that it
 * shares its vector.
 */
export const checkRecall: Check = (observed) => {
  const locals = reportedSteps(observed, ['local']);
  for (const recall of reportedSteps(observed, ['recall'])) {
    const local = locals.findLast(({ node, index }) => node === recall.node && index < recall.index);
    if (local !== undefined && !isSame(local.timestamp, recall.timestamp))
      return violationOf(
        observed,
        'logical.recall',
        [local, recall],
        (first, second) =>
          `The local event A had the timestamp ${first}. When Lockstep asks for it again (B), the node reports ${second}.`,
        joinHints(
          'The timestamp of an event must not change when the clock ticks later.',
          listUsualCauses(
            'the node keeps the vector itself and not a copy (vector.copy() in Python, structuredClone(vector) in JavaScript)',
            'a send or a receipt replaces the copy of the local event',
          ),
        ),
      );
  }
  return undefined;
};

export const checkLamport = checkTimestamps(lamport);
export const checkVector = checkTimestamps(vector);
