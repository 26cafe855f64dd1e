/** The card of one node in the Clocks view: its clock, its true error and its error bound. */
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import { isLeading } from '../../analysis/activity.ts';
import { store, utcOffsetMinutes } from '../../state/model.ts';
import * as format from '../../text/format.ts';
import { ClockFace } from './clock-face.tsx';
import { ClockFacts } from './clock-facts.tsx';
import { Crown, Padlock, statusIcons } from './icons.tsx';
import { NodeId } from './node-id.tsx';

interface CardNode {
  readonly id: number;
  readonly name: string;
  readonly role: string;
  readonly hue: number;
}

const statuses = {
  synchronized: { shape: statusIcons.good, tone: 'good' },
  'catching-up': { shape: statusIcons.warn, tone: 'warn' },
  'free-running': { shape: statusIcons.warn, tone: 'warn' },
  disrupted: { shape: statusIcons.bad, tone: 'bad' },
  unknown: { shape: statusIcons.plain, tone: 'plain' },
} as const;

export function ClockCard({ node, digit }: { readonly node: CardNode; readonly digit: number | undefined }) {
  const view = store.shown.value?.nodes.find((n) => n.name === node.name);
  const up = view?.up ?? false;
  const isLeader = isLeading(view);
  const holdsLock = up && view?.mutex?.state === 'held';
  const selected = store.selected.value === node.name;
  return (
    <article class={`card hue-${node.hue} ${up ? '' : 'down'} ${isLeader ? 'leads' : ''}`}>
      <h2>
        <button
          type="button"
          aria-pressed={selected}
          onClick={() => (store.chosen.value = node.name)}
          title={digit === undefined ? '' : `Select: key ${digit}`}
        >
          <span class="dot" aria-hidden="true" />
          {node.name}
          {isLeader && <Crown />}
          {isLeader && <span class="unseen">, the leader</span>}
          {holdsLock && <Padlock />}
          {holdsLock && <span class="unseen">, inside the critical section</span>}
        </button>
        {node.role === 'device' ? <span class="role">device</span> : <NodeId id={node.id} />}
      </h2>
      <div class="face-box">
        <ClockFace name={node.name} />
        {up && view?.clock.slewing && (
          <p class="slewing" title="The clock is being corrected: it runs slightly faster or slower for a while">
            slewing
          </p>
        )}
      </div>
      <p class="reading">{view === undefined || !up ? '–' : formatReading(view)}</p>
      <dl>
        <ClockFacts view={view} isFocusable={selected} />
      </dl>
      <SyncBadge view={view} up={up} />
    </article>
  );
}

/** All readings in a snapshot are for the same true time, so the clocks can be compared. */
function formatReading({ clock }: NodeView): string {
  const wallUs = store.hello.peek()?.wallUs;
  return clock.clockUs === null || wallUs === undefined ? '–' : format.formatTimeOfDay(wallUs + clock.clockUs, utcOffsetMinutes());
}

function SyncBadge({ view, up }: { readonly view: NodeView | undefined; readonly up: boolean }) {
  if (view !== undefined && !up)
    return (
      <p class="standing gone">
        <statusIcons.gone />
        down
      </p>
    );
  const status = view?.clock.status ?? 'unknown';
  const { shape: Shape, tone } = statuses[status];
  return (
    <p class={`standing ${tone}`} title={status === 'synchronized' ? undefined : (view?.clock.why ?? undefined)}>
      <Shape />
      {status}
    </p>
  );
}
