/**
 * Checks why a node entered the critical section. These checks read only the causal order of the steps. They run if no
 * two nodes were inside.
 */

import { joinHints } from '../hint.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, happenedBefore, originOf, senderOf, traceBack } from './causality.ts';
import { type Check, type Observed, sendsOf } from './check.ts';
import { explainEntry, stepsOfRequest } from './mutex-hints.ts';
import { runningAt } from './periods.ts';
import { areNeighbours, describeRingOrder, ringOf } from './ring.ts';

/** One stay in the critical section. */
interface Visit {
  readonly node: number;
  readonly request: CausalStep;
  readonly entry: CausalStep;
  /** Undefined if the node crashed inside, or the run ended. */
  exit: CausalStep | undefined;
}

/** In the order of the entries. */
function visitsOf(observed: Observed): readonly Visit[] {
  const visits: Visit[] = [];
  const requests = new Map<number, CausalStep>();
  for (const step of causalStepsOf(observed)) {
    const { node, input, actions } = step;
    if (input.type === 'want') requests.set(node, step);
    const visit = input.type === 'release' ? visits.findLast((each) => each.node === node) : undefined;
    if (visit !== undefined) visit.exit = step;
    const request = requests.get(node);
    if (request !== undefined && actions.some(({ type }) => type === 'enter'))
      visits.push({ node, request, entry: step, exit: undefined });
  }
  return visits;
}

/**
 * A restart makes a node forget what it has sent and received, so the others need nothing more from its earlier visit.
 */
const hasCrashed = ({ run }: Observed, { node, entry }: Visit, until: number): boolean =>
  (runningAt(run, until).get(node) ?? Number.POSITIVE_INFINITY) > entry.at;

/**
 * Checks that each entry happens after the previous exit. Every safe lock has this property, because a node may stay
 * inside for any time.
 */
export const checkHandover: Check = (observed) => {
  const visits = visitsOf(observed);
  for (const [i, { node, entry }] of visits.entries()) {
    const previous = visits[i - 1];
    if (previous?.exit === undefined || happenedBefore(previous.exit, entry)) continue;
    return {
      invariant: 'mutex.causality',
      message: `${nameOf(node)} entered the critical section, but no message had told it that ${nameOf(previous.node)} had left.`,
      hint: 'A node may stay inside for any time, so the next node must learn from a message that it has left.',
      at: entry.at,
      evidence: [previous.exit, entry],
      nodes: [node, previous.node],
    };
  }
  return undefined;
};

/**
 * Checks that a node asks the others itself, and waits for their replies. A node may reuse a peer's permission until
 * that peer enters, as in the variant of Carvalho and Roucairol.
 */
export const checkPermission: Check = (observed) => {
  const steps = causalStepsOf(observed);
  const visits = visitsOf(observed);
  for (const [i, { node, request, entry }] of visits.entries()) {
    const earlier = visits.slice(0, i);
    const others = new Map(
      earlier.slice(earlier.findLastIndex((visit) => visit.node === node) + 1).map((visit) => [visit.node, visit]),
    );
    const waiting = steps.slice(request.index, entry.index + 1);
    for (const [peer, visit] of others) {
      const sent = (step: CausalStep): number => (step.trigger ?? step).index;
      const asked = waiting.find(
        (step) => step.node === peer && senderOf(step) === node && sent(step) >= request.index,
      );
      const earliest = Math.max(asked?.index ?? Number.POSITIVE_INFINITY, visit.exit?.index ?? 0);
      const hasReply = waiting.some((step) => step.node === node && senderOf(step) === peer && sent(step) >= earliest);
      if (hasReply || hasCrashed(observed, visit, entry.at)) continue;
      const missing =
        asked === undefined
          ? `no request for this entry had reached ${nameOf(peer)} yet`
          : 'no reply to its request had arrived';
      return {
        invariant: 'mutex.permission',
        message: `${nameOf(node)} entered the critical section without the permission of ${nameOf(peer)}: ${missing}.`,
        hint: joinHints(
          'In the algorithm of Ricart and Agrawala, a node asks every other node, and waits for all replies.',
          explainEntry(stepsOfRequest(steps, node, entry.at), peer),
        ),
        at: entry.at,
        evidence: [request, asked, entry],
        nodes: [node, peer],
      };
    }
  }
  return undefined;
};

/** Checks that a node gives only its own permission: it lets no node enter because of the message of another. */
export const checkOwnPermission: Check = (observed) => {
  for (const { node, entry } of visitsOf(observed)) {
    const grant = originOf(entry).trigger;
    const third =
      grant && senderOf(traceBack(grant, (step) => step.input.type === 'message' && senderOf(step) === undefined));
    if (grant === undefined || third === undefined || third === node) continue;
    return {
      invariant: 'mutex.permission',
      message: `${nameOf(grant.node)} acted as a coordinator: it let ${nameOf(node)} enter because of a message from ${nameOf(third)}.`,
      hint: 'In the algorithm of Ricart and Agrawala, each node gives only its own permission. It replies when a request arrives, or when it leaves.',
      at: entry.at,
      evidence: [grant, entry],
      nodes: [node, grant.node, third],
    };
  }
  return undefined;
};

/**
 * Checks that a node defers its reply. Lamport's lock answers each request at once, and tells every node of each exit
 * instead. Either habit alone only wastes messages, which `program.cost` reports.
 */
export const checkDeferral: Check = (observed) => {
  const steps = causalStepsOf(observed);
  const visits = visitsOf(observed);
  const sendsTo = ({ actions }: CausalStep, isReceiver: (id: number) => boolean): boolean =>
    actions.some((action) => action.type === 'send' && isReceiver(action.to));
  const isIdle = (id: number, { index }: CausalStep): boolean =>
    steps.findLast(
      (step) => step.index < index && step.node === id && ['init', 'want', 'release'].includes(step.input.type),
    )?.input.type !== 'want';
  const announcesExits = visits.every(
    ({ node, exit }) =>
      exit === undefined ||
      observed.run.scenario.nodes.every(({ id }) => id === node || sendsTo(exit, (to) => to === id)),
  );
  if (
    !announcesExits ||
    !visits.some(({ node, exit }) => exit !== undefined && sendsTo(exit, (to) => to !== node && isIdle(to, exit)))
  )
    return undefined;
  for (const { node, entry, exit = entry } of visits) {
    const answer = steps
      .slice(entry.index + 1, exit.index)
      .find((step) => step.node === node && sendsTo(step, (to) => to === senderOf(step)));
    const peer = answer && senderOf(answer);
    if (answer === undefined || peer === undefined) continue;
    return {
      invariant: 'mutex.permission',
      message: `${nameOf(node)} answered ${nameOf(peer)} while it was inside the critical section, so its answer was no permission.`,
      hint: 'In the algorithm of Ricart and Agrawala, a node that is inside defers its reply. When it leaves, it replies only to the deferred requests.',
      at: answer.at,
      evidence: [entry, answer],
      nodes: [node, peer],
    };
  }
  return undefined;
};

/** Checks that the messages of a lock go only to neighbours on the ring of all nodes, in either direction. */
export const checkLockNeighbours: Check = ({ run, steps }) => {
  const isDown = (id: number, at: number): boolean => !runningAt(run, at).has(id);
  const ring = ringOf(run);
  // A program may skip a node that is down, or that it has been told to suspect.
  const maySkip = (from: number, at: number, id: number): boolean =>
    isDown(id, at) ||
    steps.findLast(
      ({ input, ...step }) =>
        step.node === from &&
        step.at <= at &&
        (input.type === 'suspect' || input.type === 'trust') &&
        input.peer === id,
    )?.input.type === 'suspect';
  const send = sendsOf(steps).find(
    ({ at, from, to }) =>
      !areNeighbours(ring, from, to) &&
      !areNeighbours(
        ring.filter((id) => id === from || id === to || !maySkip(from, at, id)),
        from,
        to,
      ),
  );
  return (
    send && {
      invariant: 'ring.neighbours',
      message: (quote) =>
        `${nameOf(send.from)} sent ${quote(JSON.stringify(send.type), 'a message')} to ${nameOf(send.to)}, which is not its neighbour on the ring.`,
      hint: `Each message must go to the next node ${describeRingOrder(run)}.`,
      at: send.at,
      evidence: [send.step],
      nodes: [send.from, send.to],
    }
  );
};

/**
 * Checks that no node sends or receives every message from the first request on. That proves a coordinator only if
 * every node has entered, and if there are at least four nodes: a line of three nodes always has a middle.
 */
export const checkNoCoordinator: Check = (observed) => {
  const ids = observed.run.scenario.nodes.map(({ id }) => id);
  const visits = visitsOf(observed);
  const last = visits.at(-1);
  if (last === undefined || ids.length < 4 || new Set(visits.map(({ node }) => node)).size < ids.length)
    return undefined;
  const sends = sendsOf(observed.steps.slice(Math.min(...visits.map(({ request }) => request.index))));
  const centre = ids.find((id) => sends.length > 0 && sends.every(({ from, to }) => from === id || to === id));
  if (centre === undefined) return undefined;
  return {
    invariant: 'mutex.no-coordinator',
    message: `${nameOf(centre)} acted as a coordinator: every node entered, and every message went to or came from ${nameOf(centre)}.`,
    hint: 'In this assignment, no single node may decide for all others.',
    at: last.entry.at,
    evidence: [last.request, last.entry],
    nodes: ids,
  };
};

/**
 * Checks that of two requests, the one that happened before the other is served first. A chain through other nodes does
 * not count if it has overtaken the first node's own message, because many correct locks put no timestamp into a reply.
 */
export const checkOrder: Check = (observed) => {
  const steps = causalStepsOf(observed);
  const visits = visitsOf(observed);

  function isOvertaken(first: CausalStep, second: CausalStep): boolean {
    const between = steps.slice(first.index, second.index);
    const hasSent = between.some(
      ({ node, actions }) =>
        node === first.node && actions.some((action) => action.type === 'send' && action.to === second.node),
    );
    const isArrival = (step: CausalStep): boolean =>
      step.node === second.node && senderOf(step) === first.node && (step.trigger?.index ?? -1) >= first.index;
    // A restart makes the second node forget what had arrived.
    const restart = between.findLastIndex(({ node, input }) => node === second.node && input.type === 'init');
    return hasSent && !between.slice(restart + 1).some(isArrival);
  }

  for (const [i, { node, request, entry }] of visits.entries()) {
    const passed = visits
      .slice(i + 1)
      .find((later) => happenedBefore(later.request, request) && !isOvertaken(later.request, request));
    if (passed === undefined) continue;
    return {
      invariant: 'mutex.order',
      message: `${nameOf(node)} entered before ${nameOf(passed.node)}, although the request of ${nameOf(passed.node)} happened before its own.`,
      hint: 'If a chain of messages leads from one request to another, the first must be served first.',
      at: entry.at,
      evidence: [passed.request, request, entry],
      nodes: [node, passed.node],
    };
  }
  return undefined;
};

/**
 * Finds the first entry that may rely on time: no sequence of immediate reactions leads to it from a request or an
 * exit. Returns that entry and the entry of another node before it.
 */
export function findTimedEntry(observed: Observed): readonly [previous: CausalStep, timed: CausalStep] | undefined {
  const entries = visitsOf(observed).map(({ entry }) => entry);
  for (const [i, entry] of entries.entries()) {
    const previous = entries[i - 1];
    const { type } = traceBack(entry, ({ input }) => input.type === 'message').input;
    if (previous !== undefined && previous.node !== entry.node && type !== 'want' && type !== 'release')
      return [previous, entry];
  }
  return undefined;
}
