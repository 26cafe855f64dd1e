/** The picture of the members at the lock: inside, in the queue, or not asking. */

import type { LockEntry } from '../../../../shared/monitor/facts/episodes.ts';
import type { Waits } from '../../../../shared/monitor/facts/waits.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeAwaited } from '../../../../shared/monitor/sentences/waits.ts';
import { Padlock } from '../../components/widgets/icons.tsx';
import { clocks, store } from '../../data/state/model.ts';
import type { Scene } from './scene.ts';

const orders = {
  entry: 'next holder first',
  timestamp: 'lowest timestamp first',
  request: 'longest wait first',
} as const;

const suffixes: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' };
const ordinals = new Intl.PluralRules('en', { type: 'ordinal' });
const formatPlace = (place: number): string => `${place}${suffixes[ordinals.select(place)] ?? 'th'}`;

interface Props {
  readonly scene: Scene;
  readonly state: StateView;
  readonly isByTimestamp: boolean;
  readonly coordinators: readonly number[];
  /** The name of an absent node to which the coordinator has granted the lock. */
  readonly grantee: string | undefined;
  readonly lock: Partial<Waits> | undefined;
}

export function Queue({
  scene: { atUs, isPresent, inside, waiting, order, entries },
  state,
  isByTimestamp,
  coordinators,
  grantee,
  lock,
}: Props) {
  const members = clocks.value.filter(({ role }) => role === 'member');
  const isCrowded = members.length > 7;
  const isUp = (id: number): boolean => store.lanes.at(id, 'up', atUs) !== undefined;

  function absence(id: number): string | false {
    const node = state.nodes.find((one) => one.id === id);
    if (isUp(id)) return false;
    if (node === undefined) return 'unknown';
    const last = entries.findLast(({ node, requestUs }) => node === id && requestUs <= atUs);
    return last?.isCutShort && last.enterUs <= atUs
      ? 'crashed in the critical section'
      : store.lanes.stateAt(node, atUs);
  }

  function member(id: number, notes: readonly (string | false | undefined)[], place?: number) {
    const { name = '', hue = 0 } = members.find((one) => one.id === id) ?? {};
    return (
      <li key={id} class={`hue-${hue} ${isUp(id) ? '' : 'gone'}`}>
        <b>{id}</b>
        <strong>{place === undefined ? name : `${formatPlace(place)}: ${name}`}</strong>
        {[coordinators.includes(id) && 'coordinator', ...notes, ...needsOf(id, name), absence(id)].map(
          (note) => note && <span key={note}>{note}</span>,
        )}
      </li>
    );
  }
  const timestampOf = ({ timestamp, node }: LockEntry): string | false =>
    isByTimestamp && timestamp !== null && (isCrowded ? `(${timestamp}, ${node})` : `timestamp ${timestamp}`);
  /** The waits are those of the last snapshot, so they are shown only in the present, and not for a node that has entered since. */
  function needsOf(id: number, name: string): readonly string[] {
    if (!isPresent || !isUp(id)) return [];
    const isWaiting = waiting.some(({ node }) => node === id);
    const waits = (lock?.waits ?? []).filter(
      ({ node, purpose }) => node === name && (isWaiting || purpose === 'release'),
    );
    const isInside = inside.some(({ node }) => node === id);
    return [
      ...(lock?.tokenAt === name && isInside ? ['has the TOKEN'] : []),
      ...(isInside ? [] : waits.map((wait) => `waiting for ${describeAwaited(wait)}`)),
    ];
  }
  const granted = members.find(({ name }) => isPresent && inside.length === 0 && name === grantee)?.id;
  const others = members.filter(({ id }) => id !== granted && [...inside, ...waiting].every(({ node }) => node !== id));
  return (
    <div class={`drawing queue ${isCrowded ? 'many' : ''}`}>
      <div class={`inside ${inside.length > 1 ? 'bad' : ''}`}>
        <h3>
          <Padlock /> {inside.length > 1 ? 'Holders' : 'Holder'}
        </h3>
        <ul>
          {inside.map((entry) => member(entry.node, [timestampOf(entry)]))}
          {inside.length === 0 && (granted === undefined ? <li class="soft">nobody</li> : member(granted, []))}
        </ul>
      </div>
      <div class="in-line">
        <h3>
          Waiting
          {waiting.length > 1 && <span class="soft">, {orders[order]}</span>}
          {waiting.length > 0 && isCrowded && isByTimestamp && <span class="soft">, with (timestamp, id)</span>}
        </h3>
        <ol>
          {waiting.map((entry, i) => member(entry.node, [timestampOf(entry)], i + 1))}
          {waiting.length === 0 && <li class="soft">nobody</li>}
        </ol>
      </div>
      {others.length > 0 && (
        <div class="others">
          <h3>Others</h3>
          <ul>{others.map(({ id }) => member(id, []))}</ul>
        </div>
      )}
    </div>
  );
}
