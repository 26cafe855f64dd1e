/** Checks the entries into the critical section. */
import { describeDuration } from '../../../core/text/duration.ts';
import { pluralise } from '../../../core/text/plural.ts';
import { seconds } from '../../../core/time.ts';
import { initialClusterState, nextClusterState } from '../../../runtime/cluster-state.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import type { Run } from '../../../scenarios/scenario.ts';
import { joinHints, listUsualCauses } from '../hint.ts';
import { nameOf } from '../text.ts';
import { causalStepsOf } from './causality.ts';
import { type Check, sendsOf } from './check.ts';
import { enters, explainEntry, explainLostRequest, explainWait, stepsOfRequest } from './mutex-hints.ts';
import { endOf } from './periods.ts';
import { explainRunningTimer } from './timers.ts';

/** The longest wait for the critical section. */
export const waitLimit = seconds(5);
/** Extra time after a fault. The links retransmit a lost message within two seconds. */
export const recoveryTime = seconds(3);

interface Request {
  readonly node: number;
  readonly requested: number;
  /** Infinite if the node never entered. */
  entered: number;
  /** When the node left the critical section or crashed. Infinite if it did neither. */
  ended: number;
}

export function requestsOf({ history }: Run): readonly Request[] {
  const requests: Request[] = [];
  const open = new Map<number, Request>();
  let state = initialClusterState;
  for (const event of history) {
    const { kind, node, trueUs } = event;
    state = nextClusterState(state, event);
    const request = open.get(node);
    if (kind === 'mutex.requested') {
      const next = { node, requested: trueUs, entered: Number.POSITIVE_INFINITY, ended: Number.POSITIVE_INFINITY };
      requests.push(next);
      open.set(node, next);
    } else if (request !== undefined && kind === 'mutex.entered') request.entered = trueUs;
    else if (request !== undefined && !state.waiting.has(node) && !state.inside.has(node)) {
      request.ended = trueUs;
      open.delete(node);
    }
  }
  return requests;
}

const entriesOf = (run: Run): readonly Request[] =>
  requestsOf(run)
    .filter(({ entered }) => Number.isFinite(entered))
    .toSorted((a, b) => a.entered - b.entered);

export const checkExclusion: Check = ({ run, steps }) => {
  const entries = entriesOf(run);
  for (const [i, second] of entries.entries()) {
    const first = entries[i - 1];
    if (first === undefined || first.ended <= second.entered) continue;
    const ofFirst = stepsOfRequest(causalStepsOf({ steps }), first.node, first.entered);
    const ofSecond = stepsOfRequest(causalStepsOf({ steps }), second.node, second.entered);
    return {
      invariant: 'mutex.exclusion',
      message: `${nameOf(second.node)} entered the critical section while ${nameOf(first.node)} was still inside.`,
      hint: joinHints(explainEntry(ofFirst, second.node), explainEntry(ofSecond, first.node)),
      at: second.entered,
      evidence: [ofFirst.find(enters), ofSecond.find(enters)],
      nodes: [first.node, second.node],
    };
  }
  return undefined;
};

export const checkProgress: Check = ({ run, steps }) => {
  const { timeline, span, nodes } = run.scenario;
  const faults = timeline.filter(({ verb }) => verb !== 'enter');
  const deadlineOf = (requested: number): number =>
    faults.reduce(
      (due, fault) => (fault.at <= due ? Math.max(due, endOf(fault) + recoveryTime + waitLimit) : due),
      requested + waitLimit,
    );
  const requests = requestsOf(run);
  for (const { node, requested, entered, ended } of requests) {
    const at = deadlineOf(requested);
    if (at > span || Math.min(entered, ended) <= at) continue;
    const entries = requests.filter((other) => other.entered <= at);
    const isStarved = entries.some((other) => other.entered > at - seconds(1));
    const others = pluralise(entries.filter((other) => other.entered > requested).length, 'time');
    const starved: Wording = (quote) =>
      `Other nodes entered${quote(` ${others}`, '')} meanwhile. Every request must get its turn.`;
    const past = causalStepsOf({ steps }).filter((step) => step.at <= at);
    const own = stepsOfRequest(past, node, at);
    const waiting = requests.flatMap((other) =>
      other.requested <= at && Math.min(other.entered, other.ended) > at ? [other.node] : [],
    );
    const timer = explainRunningTimer({ run, steps }, { at, since: requested, nodes: nodes.map(({ id }) => id) });
    const lostRequest = explainLostRequest(own);
    const rivals = lostRequest === undefined ? waiting.slice(0, 2) : [];
    return {
      invariant: 'mutex.progress',
      message: (quote) =>
        `${nameOf(node)} wanted to enter the critical section, but it was still waiting ${quote(describeDuration(at - requested), `${describeDuration(waitLimit)} or more`)} later.`,
      hint: lostRequest ?? (isStarved ? starved : joinHints(explainWait(past, own, waiting), timer)),
      at,
      evidence: [own[0], ...rivals.map((id) => stepsOfRequest(past, id, at)[0])],
      nodes: nodes.map(({ id }) => id),
    };
  }
  return undefined;
};

export const checkEntryCost: Check = ({ run, steps }) => {
  const { nodes } = run.scenario;
  const perRequest = 2 * (nodes.length - 1);
  const requests = requestsOf(run);
  for (const [sent, { at, from, to, step }] of sendsOf(steps).entries()) {
    const earlier = requests.filter(({ requested }) => requested <= at);
    const limit = perRequest * earlier.length;
    if (sent < limit) continue;
    return {
      invariant: 'program.cost',
      message: (quote) =>
        `The nodes sent ${quote(`more than ${limit} messages for ${pluralise(earlier.length, 'request')}`, 'too many messages')}, but ${nodes.length} nodes need only ${perRequest} for each request.`,
      hint: joinHints(
        'Each other node gets one request and sends one reply.',
        listUsualCauses('a reply is sent twice', 'a message is sent that nobody needs'),
      ),
      at,
      evidence: [step],
      nodes: [from, to],
    };
  }
  return undefined;
};
