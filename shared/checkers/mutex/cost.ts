/**
 * What the entries did cost, beside the closed form that each lock says of itself: messages delivered, those to oneself being none. Each entry is
 * judged by itself (`bills.ts`), or all together where a message serves several requests at once. Only entries that nothing disturbed are judged.
 */
import type { MutexAlgorithm } from '../../locks/config.ts';
import type { Cost, CostOptions } from '../../locks/descriptor.ts';
import { locks } from '../../locks/index.ts';
import type { TrueTime } from '../../time.ts';
import type { Fold } from '../rule.ts';
import { bills } from './bills.ts';
import type { LockRun } from './run.ts';
import type { Tokens } from './tokens.ts';

export { quorumSize } from '../../locks/maekawa/quorums.ts';

interface Asked extends Partial<CostOptions> {
  readonly algorithm: MutexAlgorithm;
  readonly n: number;
}

export const costOf = ({ algorithm, n, ...options }: Asked): Cost => locks[algorithm].cost(n, { tree: 'binary', quorum: 1, ...options });

export function costs(run: LockRun, tokens: Tokens | undefined) {
  const { lock, about, cluster, observer } = run;
  const { algorithm, tree } = lock;
  const findings = observer.findings('mutex.counts', []);
  const form = (): Cost => costOf({ algorithm, n: cluster.members.size, tree });
  const { on, sum } = about.pooled ? pool(run, form) : bills(run, findings, tokens);
  return {
    on,
    verdicts(at: TrueTime) {
      const { entries, messages, least, most, begun, spared } = sum();
      if (entries === 0) return [];
      const mean = messages / entries;
      const { each, exactly } = form();
      const limits = between(least, most);
      const isOutside = !each && (mean < least || mean > most * begun);
      const says = `a mean of ${round(mean)}, expected ${limits}`;
      const expected = `${about.topology === 'tree' ? `${tree} tree, ` : ''}${each ? 'each' : 'mean'} ${exactly?.join(' or ') ?? limits}`;
      const rest = spared === 0 ? '' : `; ${spared} entries in troubled times, or of which not all was told, are not judged`;
      const told = `${mean.toFixed(2)} delivered an entry over ${entries} entries (${expected})${rest}`;
      return [findings.verdict(at, told, isOutside ? { at, since: at, says, proof: [] } : undefined)];
    },
    sum,
  };
}

/** The messages of all entries together, in windows: what happens to the cluster begins a new one, and one in which nobody has entered is left out. */
function pool({ observer, cluster, wanting, isCounted }: LockRun, form: () => Cost) {
  const over = { messages: 0, entries: 0, requests: 0 };
  /** Requests that messages may have served; those count from the first request on. */
  let now = { disturbances: 0, asked: false, messages: 0, entries: 0, requests: 0 };

  function close(): void {
    if (now.entries > 0) {
      over.messages += now.messages;
      over.entries += now.entries;
      over.requests += now.requests;
    }
    now = { disturbances: observer.disturbances, asked: false, messages: 0, entries: 0, requests: wanting.size + cluster.inside.size };
  }

  const on: Fold = {
    each: () => {
      if (now.disturbances !== observer.disturbances) close();
    },
    'mutex.requested': () => {
      now.asked = true;
      now.requests += 1;
    },
    'mutex.exited': () => {
      now.entries += 1;
    },
    'message.received': ({ message }) => {
      if (now.asked && isCounted(message.kind)) now.messages += 1;
    },
  };
  return {
    on,
    sum() {
      const { least, most } = form();
      const entries = over.entries + now.entries;
      /** Entries begun for each that is over: those who still wait have cost something as well. */
      const begun = Math.max(1, (over.requests + now.requests) / entries);
      return { entries, messages: over.messages + now.messages, least, most, begun, spared: 0 };
    },
  };
}

const round = (n: number): number => Math.round(n * 100) / 100;
const between = (least: number, most: number): string => (Number.isFinite(most) ? `${round(least)} to ${round(most)}` : 'any number');
