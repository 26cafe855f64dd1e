/** What the three pictures of the Overview share: their frame, their button, and the instant that they show. */

import type { ComponentChildren } from 'preact';
import { describeAge } from '../../../../shared/core/text/duration.ts';
import { unbroken } from '../../../../shared/monitor/sentences/format.ts';
import { simulatorApi } from '../../data/connection/api.ts';
import type { OperatorCommand } from '../../data/control/commands.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { runProgress } from '../../data/playback/run-progress.ts';
import { store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { usePlayhead } from '../../data/state/use-playhead.ts';
import { SendButton } from '../widgets/send-button.tsx';
import './pictures.css';

interface Props {
  readonly name: string;
  readonly title: ComponentChildren;
  /** The age of what is shown. In the title, it would make a browser translate that again every second. */
  readonly ageUs?: number | undefined;
  readonly sentence?: ComponentChildren;
  readonly button?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export const Picture = ({ name, title, ageUs, sentence, button, children }: Props) => (
  <section class={`panel picture picture-${name}`} aria-labelledby={`picture-${name}`}>
    <hgroup>
      <h2 id={`picture-${name}`}>{title}</h2>
      {ageUs !== undefined && <p class="soft">{formatAge(ageUs)}</p>}
    </hgroup>
    {button}
    <p class="soft">{sentence}</p>
    {children}
  </section>
);

/**
 * Returns the playhead's instant. The component renders again whenever the displayed state changes, or the playhead
 * jumps.
 */
export function useCoarseInstant(): number {
  store.shown.value;
  store.playback.moved.value;
  // The displayed state stays the same while a paused node holds back the snapshots.
  usePlayhead((atUs) => Math.floor((atUs - store.shownUs()) / 1e6), []);
  return Math.max(store.playback.at(performance.now()), store.shownUs());
}

export const formatAge = (us: number): string => (us < 1e6 ? 'just now' : `${unbroken(describeAge(us))} ago`);

const isAtEnd = (atUs: number): boolean => isSimulated && runProgress.isOver && atUs >= runProgress.uptoUs;

/** A simulated run that has been played to its end `waits` if a command would make it longer. */
export const useRunState = (): 'runs' | 'waits' | 'ended' =>
  usePlayhead((atUs) => (!isAtEnd(atUs) ? 'runs' : simulatorApi.canContinue?.(atUs) ? 'waits' : 'ended'), []);

/** Plays at normal speed. A live cluster is shown as it is now, and a simulated run continues from the playhead. */
export function resumePlayback(): void {
  const { playback } = store;
  playback.setSpeed(1, performance.now());
  if (!isSimulated) playback.toLive();
  else if (playback.motion.peek() === 'still') playback.toggle(performance.now());
}

/** The element that says why the user cannot send commands. */
export const watchingNoteId = 'watching-note';

/** Whether the user cannot send commands. */
export const useIsWatching = (): boolean =>
  useRunState() === 'ended' || operatorCapabilities.value === null || store.isCutOff.value;

interface ButtonProps {
  /** Without a command, the button is off, and `whyOff` gives the reason. */
  readonly commands: readonly OperatorCommand[];
  readonly whyOff?: string;
  readonly label?: string;
  readonly children: ComponentChildren;
}

/** A picture's button. The picture shows the result, so only an error gets a notice. */
export function CommandButton({ commands, whyOff, label, children }: ButtonProps) {
  const isWatching = useIsWatching();
  const reason = commands.length === 0 ? whyOff : undefined;
  return (
    <SendButton
      class="command"
      commands={isWatching ? [] : commands}
      reportsSuccess={false}
      aria-label={label}
      aria-describedby={isWatching ? watchingNoteId : undefined}
      title={isWatching ? undefined : reason}
      onSent={() => {
        if (!isAtEnd(store.playback.at(performance.now()))) resumePlayback();
      }}
    >
      {children}
    </SendButton>
  );
}
