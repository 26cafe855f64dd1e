/**
 * Checks the deadlocks of Maekawa's lock in a run's verdicts against its history. It uses no code of the checkers.
 *
 *     const run = runScenario(scenario);
 *     expect(checkDeadlocks(run, verdictsOf(run))).toEqual([]);
 *
 * The result has one sentence for each mistake, and is empty for other locks:
 *
 * - In a reported cycle, each node must be waiting, and must need a vote that the next one has.
 * - A cycle at the end must be reported if the lock has sent nothing for a long time, and all faults were over by then.
 */
import { quorumsOf } from '../../../shared/algorithms/locks/maekawa/quorums.ts';
import { maxDelayOf } from '../../../shared/runtime/faults/delay.ts';

/** Returns a function that tells whether one node waits at `atUs` for a vote that another waiting node has. */
function readWaits({ scenario, history }, atUs) {
  const { quorums = 'grid', onCrash = 'block', links = 'perfect' } = scenario.mutex ?? {};
  const members = listMembers(scenario);
  const quorumOf = (id) => quorumsOf(quorums, members)[members.indexOf(id)];
  const past = history.filter(({ trueUs }) => trueUs <= atUs);
  /** A node's events since its last start. */
  const own = new Map(
    members.map((id) => {
      const events = past.filter(({ node }) => node === id);
      return [id, events.slice(events.findLastIndex(({ kind }) => kind === 'node.started'))];
    }),
  );
  const isSent = (event, to, ...kinds) =>
    event.kind === 'message.sent' && event.to === to && kinds.includes(event.message.kind);
  const isReceived = (event, from, ...kinds) =>
    ['message.received', 'mutex.recovered'].includes(event.kind) &&
    event.from === from &&
    kinds.includes(event.message.kind);
  const listSince = (id, { trueUs }) => own.get(id).filter((event) => event.trueUs > trueUs);

  function findRequest(id) {
    const last = own
      .get(id)
      .findLast(({ kind }) => ['mutex.requested', 'mutex.entered', 'node.stopped'].includes(kind));
    return last?.kind === 'mutex.requested' ? last : undefined;
  }

  /** The waiting node that has the arbiter's vote, if there is one. */
  function findHolder(arbiter) {
    const events = own.get(arbiter);
    if (events.some(({ kind }) => kind === 'node.stopped')) return undefined;
    const self = findRequest(arbiter) && quorumOf(arbiter).includes(arbiter) ? arbiter : undefined;
    const grant = events.findLast(({ kind, message }) => kind === 'message.sent' && message.kind === 'maekawa.grant');
    if (grant === undefined) return self;
    const { to } = grant;
    const isTakenBack = (event) =>
      isReceived(event, to, 'maekawa.release', 'maekawa.yield', 'maekawa.request') ||
      (event.kind === 'heartbeat.suspected' && event.peer === to && onCrash === 'suspect' && links === 'perfect');
    const later = events.slice(events.indexOf(grant));
    const hasRestarted = listSince(to, grant).some(({ kind }) => kind === 'node.started');
    if (hasRestarted || later.some(isTakenBack)) return self;
    const isGivenUp = listSince(to, grant).some((event) => isSent(event, arbiter, 'maekawa.release', 'maekawa.yield'));
    return !isGivenUp && findRequest(to)?.trueUs <= grant.trueUs ? to : undefined;
  }

  const holders = new Map(members.map((id) => [id, findHolder(id)]));
  return (node, holder) =>
    node !== holder && findRequest(node) !== undefined && quorumOf(node).some((id) => holders.get(id) === holder);
}

const listMembers = ({ nodes }) =>
  nodes
    .filter(({ role }) => role === 'member')
    .map(({ id }) => id)
    .toSorted((a, b) => a - b);

/** Removes the nodes that wait for none of the rest. Any that remain are in a cycle, or wait for one. */
function findStuck(nodes, waitsFor) {
  const waiting = nodes.filter((node) => nodes.some((other) => waitsFor(node, other)));
  return waiting.length === nodes.length ? nodes : findStuck(waiting, waitsFor);
}

function findMissedDeadlock(run) {
  const { scenario, history, from } = run;
  const { mutex, timeline, span, delay, loss, links = [] } = scenario;
  if (mutex?.algorithm !== 'maekawa' || mutex.links === 'fair-loss' || loss > 0 || links.length > 0) return [];
  const quietFrom = span - Math.max(10e6, 24 * maxDelayOf(delay));
  const isOver = ({ verb, at, lasts = Infinity }) => (verb === 'enter' ? at : at + lasts) < quietFrom;
  const isLate = ({ trueUs, kind, message }) =>
    trueUs > from + quietFrom && (kind.startsWith('mutex.') || message?.kind?.startsWith('maekawa.'));
  if (quietFrom < 0 || !timeline.every(isOver) || history.some(isLate)) return [];
  const stuck = findStuck(listMembers(scenario), readWaits(run, from + span));
  return stuck.length === 0 ? [] : [`no deadlock is reported, but the nodes ${stuck} wait for each other`];
}

export function checkDeadlocks(run, verdicts) {
  const deadlocks = verdicts.flatMap((one) => [one, one.ongoing]).filter((one) => one?.kind === 'deadlock');
  // A more severe violation of the same invariant hides a deadlock.
  if (!verdicts.some(({ rule, isViolated }) => rule === 'mutex.votes' && isViolated)) return findMissedDeadlock(run);
  const idOf = (name) => run.scenario.nodes.find((node) => node.name === name).id;
  const mistakes = deadlocks.flatMap(({ finding, atUs }) => {
    const cycle = /deadlock: (.*) wait for each other/.exec(finding)[1].split(' -> ');
    const waitsFor = readWaits(run, atUs);
    return cycle
      .slice(1)
      .flatMap((next, i) =>
        waitsFor(idOf(cycle[i]), idOf(next)) ? [] : `${finding}, but ${cycle[i]} needs no vote that ${next} has`,
      );
  });
  return [...new Set(mistakes)];
}
