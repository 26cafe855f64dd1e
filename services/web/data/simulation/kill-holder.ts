/**
 * `kill holder` in a simulated run. The run is computed ahead of the playhead, so the next entry is known. The command
 * becomes an ordinary `kill` of that member at that time, which every release can read.
 */
import {
  entryWithinUs,
  explainNoHolder,
  listCandidates,
  visibleSectionUs,
} from '../../../../shared/monitor/commands/holder.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { CommandResponse } from '../connection/api.ts';
import type { Bar } from '../history/lanes.ts';
import type { Store } from '../state/store.ts';

export interface SimulatedRun {
  readonly store: Pick<Store, 'lanes' | 'snapshots'>;
  /** The earliest time for a command. */
  nowUs(): number;
  /** Resolves when the run is computed up to this time, or to its end. */
  computeUpTo(atUs: number): Promise<void>;
  send(verb: 'enter' | 'kill', node: string, atUs: number): Promise<CommandResponse>;
}

/** If no member enters by itself within this time, one is asked to. */
const ownEntryWithinUs = 1_000_000;
/** The kill comes this long after the entry, so that the diagrams show the member inside. */
const insideForUs = 25_000;

/** With `isExact`, the page shows the playhead's instant, so the user means the member that is inside at `fromUs`. */
function findTarget(
  { lanes }: SimulatedRun['store'],
  state: StateView,
  [fromUs, toUs]: readonly [number, number],
  isExact: boolean,
): { readonly name: string; readonly atUs: number } | undefined {
  const isOnlyLeader = listCandidates(state).every(({ name }) => name === state.leader);
  const targets = state.nodes.flatMap(({ id, name }) => {
    const isMeant = (bar: Bar): boolean =>
      isOnlyLeader ||
      lanes.at(id, 'leads', Math.max(fromUs, bar.fromUs)) === undefined ||
      (bar.fromUs < fromUs && (isExact || bar.toUs - bar.fromUs >= visibleSectionUs));
    // A command comes first in its instant, so the member is inside from just after its entry up to its exit.
    return lanes
      .between(id, 'held', fromUs - 1, toUs)
      .filter((bar) => bar.toUs > bar.fromUs && isMeant(bar))
      .map((bar) => ({
        name,
        atUs: bar.fromUs < fromUs ? fromUs : Math.min(bar.fromUs + insideForUs, Math.ceil((bar.fromUs + bar.toUs) / 2)),
      }));
  });
  return targets.sort((a, b) => a.atUs - b.atUs)[0];
}

export async function killHolder(run: SimulatedRun, isExact: boolean): Promise<CommandResponse> {
  const { store } = run;
  const stateAt = (atUs: number): StateView | undefined => store.snapshots.at(atUs)?.state;
  const asked = new Set<string>();
  for (let withinUs = ownEntryWithinUs; ; withinUs = entryWithinUs) {
    await run.computeUpTo(run.nowUs() + withinUs);
    const nowUs = run.nowUs();
    const state = stateAt(nowUs);
    if (state === undefined) return { ok: false, error: 'the simulated run has not begun' };
    const target = findTarget(store, state, [nowUs, nowUs + withinUs], isExact);
    if (target !== undefined) return run.send('kill', target.name, target.atUs);
    const later = stateAt(nowUs + withinUs) ?? state;
    const next = listCandidates(later).find(({ name, mutex }) => !asked.has(name) && mutex?.state !== 'wanted');
    if (next === undefined && withinUs === ownEntryWithinUs) continue;
    if (next === undefined || later.mutex === null) return { ok: false, error: explainNoHolder(later) };
    asked.add(next.name);
    const response = await run.send('enter', next.name, nowUs);
    if (!response.ok) return response;
  }
}
