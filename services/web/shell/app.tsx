/** The root of the web UI: the header, the current view, and the playback controls that the detailed views share. */

import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { caveatsOf } from '../../../shared/monitor/sentences/caveats.ts';
import { Notices } from '../components/operate/notices.tsx';
import { Operate } from '../components/operate/operate.tsx';
import { LabErrors } from '../components/panels/lab-errors.tsx';
import { PlaybackControls } from '../components/panels/playback-controls.tsx';
import { ProgramFailures } from '../components/panels/program-failures.tsx';
import { SpaceTimeDiagram } from '../components/panels/space-time-diagram.tsx';
import { statusIcons } from '../components/widgets/icons.tsx';
import { lazy } from '../components/widgets/lazy.tsx';
import { isOpeningRecording } from '../data/playback/run-progress.ts';
import { clocks, hidesCluster, isLecture, lessonName, store, view } from '../data/state/model.ts';
import { isSimulated } from '../data/state/simulated.ts';
import { followOtherTabs } from '../data/storage/storage.ts';
import { Note } from '../views/overview/note.tsx';
import { Header } from './header.tsx';
import { listenToKeys } from './keys.ts';
import { viewDefinitions, waitingText } from './views.tsx';

/** Shows the warnings that apply to all displayed data, and the note on the state of the run. */
function Caveats({ hasRun }: { readonly hasRun: boolean }) {
  const state = store.shown.value;
  const connection = store.connection.value;
  const caveats = [
    ...(connection.is === 'outdated' ? [`${connection.difference}: reload this page`] : []),
    ...(state === undefined ? [] : caveatsOf(state)),
  ];
  return (
    <div class="caveats">
      {caveats.map((text) => (
        <p key={text} class="caveat">
          <statusIcons.warn />
          {text}
        </p>
      ))}
      {hasRun && <Note />}
    </div>
  );
}

const Announcement = () => (
  <p class="unseen" role="status">
    {store.announcement.value}
  </p>
);

const Legend = lazy(async () => (await import('./prefetched.tsx')).Legend, true);

/** The help dialog. Its content is loaded right after the first render. */
const Help = ({ dialog }: { readonly dialog: RefObject<HTMLDialogElement | null> }) => (
  <dialog ref={dialog} class="help" aria-labelledby="help-title">
    <form method="dialog">
      <h2 id="help-title">How to read this page</h2>
      <Legend />
      <button type="submit">Close</button>
    </form>
  </dialog>
);

const LessonScreen = lazy(async () => (await import('./prefetched.tsx')).LessonScreen);
const LessonDialog = lazy(async () => (await import('./prefetched.tsx')).LessonDialog, true);
const StoryDialog = lazy(async () => (await import('./prefetched.tsx')).StoryDialog, true);
const RunReportDialog = lazy(async () => (await import('./prefetched.tsx')).RunReportDialog, true);

export function App() {
  const help = useRef<HTMLDialogElement>(null);
  const openHelp = (): void => {
    help.current?.showModal();
    // The browser scrolls to the focused Close button at the end of the dialog. Scroll back to the top.
    help.current?.scrollTo(0, 0);
  };
  useEffect(followOtherTabs, []);
  useEffect(() => listenToKeys(openHelp), []);

  const isInLesson = lessonName.value !== undefined;
  const Content = isInLesson ? LessonScreen : viewDefinitions[view.value].Content;
  // A lesson shows only what its step needs. Exercises and Code work without the cluster.
  if (hidesCluster.value)
    return (
      <div class={`room view-${isInLesson ? 'lesson' : view.value}`}>
        <Header openHelp={openHelp} />
        <main>
          <Content />
        </main>
        <Help dialog={help} />
        <LessonDialog />
      </div>
    );
  // Verdicts are about the present. They need the controls only to return to it.
  const hidesPlayback =
    view.value === 'verdicts' && store.playback.motion.value === 'live' && store.playback.speed.value === 1;
  const hasRun = clocks.value.length > 0 && !isOpeningRecording.value;
  return (
    <div
      class={`room view-${view.value} ${store.connection.value.is === 'live' ? '' : 'stale'} ${isLecture.value ? 'lecture' : ''}`}
    >
      <Header openHelp={openHelp} />
      <LabErrors />
      <ProgramFailures />
      <Operate />
      <Caveats hasRun={hasRun} />
      <main>{hasRun ? <Content /> : <p class="waiting">{waitingText()}</p>}</main>
      {view.value !== 'home' && !hidesPlayback && !isOpeningRecording.value && (
        <footer>
          <PlaybackControls />
        </footer>
      )}
      {(view.value === 'room' || (view.value === 'lab' && isSimulated)) && hasRun && <SpaceTimeDiagram />}
      <Notices />
      <Announcement />
      <StoryDialog />
      <RunReportDialog />
      <Help dialog={help} />
      <LessonDialog />
    </div>
  );
}
