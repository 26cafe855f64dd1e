/**
 * The form that Clocks, Elections and Lock share: a line that says whether anything is wrong now, pictures that fill
 * the window, and details that open below them.
 */

import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { splitByStanding } from '../../../../shared/checkers/standing.ts';
import { describeCheckDelay } from '../../../console/protocol/caveats.ts';
import { statusIcons } from '../../components/widgets/icons.tsx';
import type { Part } from '../../data/history/log.ts';
import { openView, store } from '../../data/state/model.ts';
import { formatAge, useCoarseInstant } from '../overview/picture.tsx';
import { EventLog } from './event-log.tsx';
import { describeFaults, type PartStatus, partStatusOf } from './part-status.ts';
import './part-view.css';

interface Props {
  readonly part: Part;
  /** What the view sees wrong now, as a clause. */
  readonly problem: string | undefined;
  /** Names what `details` contains. */
  readonly summary: string;
  /** Rendered only while the details are open. */
  readonly details: ComponentChildren;
  readonly children: ComponentChildren;
}

export function PartView({ part, problem, summary, details, children }: Props) {
  // A URL of the Clocks view can name a node, whose numbers are in the details.
  const isOpen = useSignal(part === 'clock' && store.chosen.peek() !== undefined);
  const button = useRef<HTMLButtonElement>(null);
  const wasPressed = useRef(false);
  useLayoutEffect(() => {
    if (wasPressed.current && isOpen.value) button.current?.scrollIntoView();
  }, [isOpen.value]);
  const toggle = (): void => {
    wasPressed.current = true;
    isOpen.value = !isOpen.value;
  };
  return (
    <>
      <div class="first-screen">
        <Status part={part} problem={problem} />
        <div class={`pictures of-${part}`}>{children}</div>
        <button type="button" class="shows-details" ref={button} aria-expanded={isOpen.value} onClick={toggle}>
          Details: {summary}
        </button>
      </div>
      {isOpen.value && (
        <div class="part-details">
          {details}
          <EventLog part={part} />
        </div>
      )}
    </>
  );
}

function describeVerdicts({ violated, earlier }: PartStatus, atUs: number): string | undefined {
  const [first, ...others] = violated.length > 0 ? violated : earlier;
  if (first === undefined) return undefined;
  const rules = others.length === 0 ? first.of.rule : `${first.of.rule} and ${others.length} more`;
  if (violated.length > 0) return `Violated now: ${rules}`;
  return `Last violated ${first.of.lastUs === undefined ? 'earlier' : formatAge(atUs - first.of.lastUs)}: ${first.of.rule}`;
}

function Status({ part, problem }: Pick<Props, 'part' | 'problem'>) {
  const atUs = useCoarseInstant();
  const state = store.shown.value;
  if (state === undefined) return null;
  const status = partStatusOf(state, part, problem);
  const { tone } = status;
  const Icon = statusIcons[tone];
  const verdicts = describeVerdicts(status, atUs);
  // The checkers give clocks and elections time to recover. An overlap in the critical section is a violation at once.
  const isTolerated = problem !== undefined && part !== 'lock' && splitByStanding(state.verdicts).wrongNow.length === 0;
  return (
    <div class={`part-status ${tone}`}>
      <p>
        <Icon /> <strong>{status.text}</strong> {describeFaults(state)}
        {isTolerated && ' The invariants allow time for this.'}
        {status.violated.length > 0 && ` ${describeCheckDelay(state)}`}
      </p>
      {verdicts !== undefined && (
        <button type="button" onClick={() => openView('verdicts')}>
          {verdicts}
        </button>
      )}
    </div>
  );
}
