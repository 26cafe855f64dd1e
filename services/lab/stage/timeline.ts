/**
 * Carries a timeline out on a cluster that runs: each deed when it is due, by the host's monotonic clock.
 *
 * What nodes and links undo by themselves is left to them, and what is done from outside is undone from outside. Where this is
 * interrupted, all of it is undone at once.
 * A deed that means nothing at its moment, such as the pause of a process that is down, is left out, as it is in the simulator.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as passed } from 'node:timers/promises';
import { type Deed, isUse, spelledOut } from '../../../shared/scenario.ts';
import { commandOf } from '../../../shared/scenario-text.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../../shared/time.ts';
import { type OutsideVerb, outsideVerbs, type Result } from '../../console/outside.ts';
import { trueNow } from '../../node/clock.ts';
import { fetchState, type Place, sendCommand } from '../running/console-client.ts';
import { eventually } from '../running/wait.ts';

/** How a cluster is reached. */
export interface Reach {
  readonly console: Place;
  act(verb: OutsideVerb, node: string): Promise<Result>;
}

export interface Course {
  readonly from: TrueTime;
  readonly timeline: readonly Deed[];
  readonly span: Duration;
  /** Told of each deed that was done, and of what went wrong with it. */
  readonly done: (deed: Deed, error: string | undefined) => void;
  readonly signal?: AbortSignal;
}

/** Returns when the span is over, with the names of those who do not run any more. What is due at one instant is done at once. */
export async function carryOut({ from, timeline, span, done, signal }: Course, cluster: Reach): Promise<ReadonlySet<string>> {
  const fates = new Fates();
  const deeds = timeline.flatMap((deed) => (isOutside(deed.verb) ? spelledOut([deed]).map(withoutEnd) : [deed]));
  for (const at of [...new Set(deeds.map((deed) => deed.at))].toSorted((a, b) => a - b)) {
    await until(later(from, at), signal);
    if (signal?.aborted === true) break;
    const due = deeds.filter((deed) => deed.at === at && fates.befalls(deed));
    await Promise.all(
      due.map(async (deed) => {
        if (!isOutside(deed.verb) && 'node' in deed && deed.node !== undefined && fates.runs(deed.node)) await heard(deed.node, cluster.console);
        done(deed, await failure(deed, cluster));
      }),
    );
  }
  await until(later(from, span), signal);
  if (signal?.aborted === true) {
    await Promise.all([...fates.undoing()].map(([verb, node]) => cluster.act(verb, node)));
    await sendCommand(cluster.console, { id: randomUUID(), verb: 'calm', args: [] });
  }
  return fates.down;
}

const heardWithinMs = 10_000;

const until = (at: TrueTime, signal: AbortSignal | undefined): Promise<unknown> =>
  passed(Math.max(0, elapsed(trueNow(), at) / 1_000), undefined, signal === undefined ? {} : { signal }).catch(() => undefined);

/** The end of a spell stands in the timeline. */
function withoutEnd(deed: Deed): Deed {
  const { lasts, ...lasting } = deed as Deed & { readonly lasts?: Duration };
  return lasting as Deed;
}

/** A process that was started a moment ago may not listen yet. What is told to one that never does is refused, and says why. */
const heard = (name: string, console: Place): Promise<unknown> =>
  eventually(heardWithinMs, `${name} was not heard`, async () =>
    (await fetchState(console)).nodes.some((node) => node.name === name && node.up),
  ).catch(() => undefined);

async function failure(deed: Deed, cluster: Reach): Promise<string | undefined> {
  const { verb, args } = commandOf(deed);
  const [node = ''] = args;
  const { ok, error } = await (isOutside(verb) ? cluster.act(verb, node) : sendCommand(cluster.console, { id: randomUUID(), verb, args }));
  return ok ? undefined : (error ?? 'it failed');
}

const isOutside = (verb: string): verb is OutsideVerb => (outsideVerbs as readonly string[]).includes(verb);

/** Who is down, and who stands still. */
class Fates {
  readonly down = new Set<string>();
  readonly #paused = new Set<string>();

  /** Whether the deed means anything now. */
  befalls(deed: Deed): boolean {
    if (!('node' in deed) || deed.node === undefined) return true;
    const { verb, node } = deed;
    const [isDown, isPaused] = [this.down.has(node), this.#paused.has(node)];
    switch (verb) {
      case 'kill':
      case 'stop':
      case 'wipe':
        this.down.add(node);
        this.#paused.delete(node);
        return !isDown || verb === 'wipe';
      case 'restart':
        return this.down.delete(node);
      case 'pause':
        if (!isDown) this.#paused.add(node);
        return !isDown && !isPaused;
      case 'resume':
        return this.#paused.delete(node);
      default:
        // A scenario's own orders are told to be refused, where they are.
        return isUse(deed) || !isDown;
    }
  }

  runs(node: string): boolean {
    return !this.down.has(node) && !this.#paused.has(node);
  }

  *undoing(): Iterable<readonly [OutsideVerb, string]> {
    for (const node of this.#paused) yield ['resume', node];
    for (const node of this.down) yield ['restart', node];
  }
}
