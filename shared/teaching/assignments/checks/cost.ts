/** Checks a lecturer's limit on messages. */
import { describeExactly } from '../../../core/text/duration.ts';
import { pluralise } from '../../../core/text/plural.ts';
import { seconds } from '../../../core/time.ts';
import { evaluateFormula } from '../formula.ts';
import { listUsualCauses } from '../hint.ts';
import type { MessageLimit } from '../types.ts';
import { type Check, type Observed, type Send, sendsOf } from './check.ts';
import { requestsOf } from './mutex.ts';
import { endOf, runningAt } from './periods.ts';

/** For a message, the time from which messages count together with it, and how many times the limit is then allowed. */
type Budget = (send: Send) => readonly [since: number, multiple: number];

function budgetOf({ run }: Observed, { per, after }: MessageLimit): Budget {
  const edges = run.scenario.timeline.flatMap((entry) => [entry.at, endOf(entry)]);
  const requests = requestsOf(run).filter(({ ended }) => ended >= after);
  const budgets: Readonly<Record<MessageLimit['per'], Budget>> = {
    run: () => [after, 1],
    election: ({ at }) => [Math.max(after, ...edges.filter((edge) => edge <= at)), 1],
    request: ({ at }) => [after, requests.filter(({ requested }) => requested <= at).length],
    second: ({ at }) => [Math.max(after, at - seconds(1) + 1), 1],
  };
  return budgets[per];
}

/** Without the messages to a node that is down. */
function countedSendsOf({ run, steps }: Observed, after: number): readonly Send[] {
  return sendsOf(steps).filter(({ at, to }) => at >= after && runningAt(run, at).has(to));
}

const scopes = { run: '', election: ' in one election', request: ' for each request', second: ' in one second' };

export const checkMessageLimit =
  (rule: MessageLimit): Check =>
  (observed) => {
    const ids = observed.run.scenario.nodes.map(({ id }) => id);
    const limit = evaluateFormula(rule.limit, ids.length) ?? 0;
    const budget = budgetOf(observed, rule);
    const sends = countedSendsOf(observed, rule.after);
    let first = 0;
    for (const [i, send] of sends.entries()) {
      const [since, multiple] = budget(send);
      while ((sends[first]?.at ?? since) < since) first += 1;
      // The margin keeps a limit such as 3 × (1/3) from being rounded down.
      if (i - first + 1 <= limit * multiple + 1e-6) continue;
      const period = rule.after > 0 ? `, counted from ${describeExactly(rule.after)} after the start` : '';
      const formula = rule.limit.includes('n') ? ` The limit is ${rule.limit}, and n is ${ids.length}.` : '';
      const count =
        rule.per === 'request' ? ` They had sent ${i - first + 1} for ${pluralise(multiple, 'request')}.` : '';
      return {
        invariant: 'program.cost',
        message: (quote) =>
          `The nodes sent more than ${pluralise(Number(limit.toFixed(2)), 'message')}${scopes[rule.per]}${period}.${quote(count, '')}${formula}`,
        hint: listUsualCauses('a message is sent twice', 'a message is sent that nobody needs', 'a timer is too short'),
        at: send.at,
        evidence: [sends[first]?.step, send.step],
        nodes: ids,
      };
    }
    return undefined;
  };
