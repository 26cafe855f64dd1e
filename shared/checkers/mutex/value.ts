/**
 * The register counts the sections: each one stores what it read plus one. A section that writes what somebody else has written
 * since loses that update, and the register falls behind. Tokens prevent it, where the ledger looks at them; the locks that
 * issue none rest on exclusion alone. And what was written once stays, as long as the disk of the ledger does.
 */
import type { EventOf } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import { seconds } from '../../time.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';
import type { Violation } from '../verdict.ts';
import type { Exclusion } from './exclusion.ts';
import { sectionOf } from './run.ts';

/** For so long a ledger may tell late what it took; what might excuse it is remembered for longer. */
const late = seconds(60);

export function ledgerValue(observer: Observer, causeOf: Exclusion['causeOf']): Rule {
  const { cluster } = observer;
  const findings = observer.findings('ledger.value', ['fencing', 'stable-storage']);
  /** Sections whose closing write was accepted, and who has not been told yet. */
  const untold = new Set<string>();
  /** Sections that were told of a write of which the ledger has not told. It may yet, where it was not heard for a while. */
  const unheard = new Map<string, Violation>();
  /** Each process that was inside when the ledger ended: it may have taken a write of which it could not tell. */
  let unsure = new Set<NodeId>();
  let ledger: NodeId | undefined;
  let last: EventOf<'ledger.accepted'> | undefined;
  let [value, closed, told] = [0, 0, 0];
  const lose = (event: EventOf<'ledger.accepted' | 'ledger.recovered' | 'mutex.written'>, says: string, cause: Partial<Violation> = {}): boolean =>
    findings.broke(event, says, { after: last, ...cause });

  function close(event: EventOf<'ledger.accepted'>): void {
    if (last !== undefined && event.value !== value + 1) {
      const says = `${cluster.name(event.from)} wrote ${event.value} over the ${value} of ${cluster.name(last.from)}`;
      // A write without a token is never refused, whichever of the two it is: then the update rests on exclusion, and on writes that
      // arrive while their sections last.
      const isGuarded = event.token !== null && last.token !== null;
      const or = { at: event.trueUs, since: last.trueUs, of: [event.from, last.from, event.node], rests: ['bounded-delay'] } as const;
      lose(event, says, isGuarded ? undefined : { ...causeOf(event.from, last.from), or });
    }
    closed += 1;
    value = event.value;
    last = event;
    if (!unheard.delete(sectionOf(event))) untold.add(sectionOf(event));
  }

  return {
    on: {
      'node.started': ({ node, role }) => {
        if (role === 'ledger') ledger = node;
      },
      'node.stopped': ({ node }) => {
        if (node === ledger) unsure = new Set(cluster.inside.keys());
      },
      'mutex.entered': ({ node }) => unsure.delete(node),
      // An answer that was seen must not be forgotten by a crash; of what it took last, the ledger may not have told.
      'ledger.recovered': (event) => {
        const isSound = event.value >= value && event.value <= value + unsure.size;
        if (!isSound && closed > 0) lose(event, `the ledger started again with ${event.value}, and had ${value}`);
        value = event.value;
        last = undefined;
      },
      'ledger.accepted': (event) => event.part === 'close' && close(event),
      'mutex.written': (event) => {
        const { node } = event;
        told += 1;
        // Of a section that had begun before this history does, the ledger may have told earlier as well. One that is taken for crashed and
        // answers all the same lives: only we do not hear it.
        if (untold.delete(sectionOf(event)) || !cluster.inside.has(node) || unsure.has(node) || (ledger !== undefined && !cluster.up.has(ledger)))
          return;
        const cause = ledger === undefined ? { rests: [] } : ({ rests: ['no-long-pause'], of: [ledger] } as const);
        const says = `${cluster.name(node)} was told of a write that the ledger never accepted`;
        const proof = last === undefined ? [event] : [last, event];
        unheard.set(sectionOf(event), { at: event.trueUs, since: (last ?? event).trueUs, says, proof, ...cause });
      },
    },
    verdicts(at) {
      for (const [section, violation] of unheard) {
        if (at - violation.at <= late) break;
        findings.violated(violation);
        unheard.delete(section);
      }
      const count = findings.count + unheard.size;
      const lost = count === 0 ? '' : `, updates lost: ${count}`;
      const [first] = unheard.values();
      return closed === 0 ? [] : [findings.verdict(at, `the register shows ${value}, sections written: ${closed}, told so: ${told}${lost}`, first)];
    },
  };
}
