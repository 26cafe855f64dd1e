/**
 * The form that Clocks, Elections and Lock share: a line that says whether anything needs attention, pictures that fill
 * the window, and details that open below them.
 */

import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EpisodeKind } from '../../../../shared/monitor/facts/episodes.ts';
import { openView, store } from '../../data/state/model.ts';
import { JournalList } from '../journal/journal-list.tsx';
import { HostHints } from '../leader/host-hints.tsx';
import { StatusIcon } from '../widgets/icons.tsx';
import type { Part } from './part-status.ts';
import { describeFaults, partStatusOf } from './part-status.ts';
import './part-view.css';

const episodeKinds: Readonly<Record<Part, readonly EpisodeKind[]>> = {
  clock: ['convergence'],
  election: ['election', 'partition'],
  lock: ['crash', 'crowd', 'overlap'],
};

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
        <button type="button" class="link shows-details" ref={button} aria-expanded={isOpen.value} onClick={toggle}>
          Details: {summary}
        </button>
      </div>
      {isOpen.value && (
        <div class="part-details">
          {details}
          <section class="panel" aria-labelledby="history-title">
            <h2 id="history-title">Earlier episodes</h2>
            <JournalList kinds={episodeKinds[part]} />
          </section>
        </div>
      )}
    </>
  );
}

function Status({ part, problem }: Pick<Props, 'part' | 'problem'>) {
  const state = store.shown.value;
  if (state === undefined) return null;
  const { tone, text, hasVerdicts } = partStatusOf(state, part, problem);
  return (
    <div class={`part-status ${tone}`}>
      <p>
        <StatusIcon tone={tone} /> <strong>{text}</strong>{' '}
        <span class={state.nodes.every(({ up }) => up) ? '' : 'has-absent'}>{describeFaults(state)}</span>
        <HostHints state={state} />
      </p>
      {hasVerdicts && (
        <button type="button" class="link" onClick={() => openView('verdicts')}>
          Show the verdicts
        </button>
      )}
    </div>
  );
}
