/** The root of the web UI: the header, the current view, and the playback controls that the detailed views share. */

import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { caveatsOf } from '../../../shared/monitor/sentences/caveats.ts';
import { Notices } from '../components/operate/notices.tsx';
import { Operate } from '../components/operate/operate.tsx';
import { LabErrors } from '../components/panels/lab-errors.tsx';
import { PlaybackControls } from '../components/panels/playback-controls.tsx';
import { ProgramFailures } from '../components/panels/program-failures.tsx';
import { SpaceTimeDiagram } from '../components/panels/space-time-diagram.tsx';
import { isReportOpen } from '../components/report/open-report.ts';
import { forgetStory, openStory } from '../components/step-through/open-story.ts';
import { statusIcons } from '../components/widgets/icons.tsx';
import { lazy, lazyDialog } from '../components/widgets/lazy.tsx';
import { isOpeningRecording } from '../data/playback/run-progress.ts';
import { clocks, hidesCluster, isLecture, lessonName, store, view } from '../data/state/model.ts';
import { isSimulated } from '../data/state/simulated.ts';
import { followOtherTabs } from '../data/storage/storage.ts';
import { isLessonListOpen } from '../lessons/progress.ts';
import { Note } from '../views/overview/note.tsx';
import { Header } from './header.tsx';
import { listenToKeys } from './keys.ts';
import { viewDefinitions, WaitingText } from './views.tsx';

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

const isHelpOpen = signal(false);
const openHelp = () => (isHelpOpen.value = true);
const closeHelp = () => (isHelpOpen.value = false);

const LessonScreen = lazy(async () => (await import('./prefetched.tsx')).LessonScreen);
const Help = lazyDialog(
  async () => {
    const { HelpDialog } = await import('./prefetched.tsx');
    return () => isHelpOpen.value && <HelpDialog onClose={closeHelp} />;
  },
  { isOpen: () => isHelpOpen.value, close: closeHelp },
);
const LessonDialog = lazyDialog(async () => (await import('./prefetched.tsx')).LessonDialog, {
  isOpen: () => isLessonListOpen.value,
  close: () => (isLessonListOpen.value = false),
});
const StoryDialog = lazyDialog(async () => (await import('./prefetched.tsx')).StoryDialog, {
  isOpen: () => openStory.value !== undefined,
  close: forgetStory,
});
const RunReportDialog = lazyDialog(async () => (await import('./prefetched.tsx')).RunReportDialog, {
  isOpen: () => isReportOpen.value,
  close: () => (isReportOpen.value = false),
});

export function App() {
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
        <Help />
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
      <main>
        {hasRun ? (
          <Content />
        ) : (
          <p class="waiting">
            <WaitingText />
          </p>
        )}
      </main>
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
      <Help />
      <LessonDialog />
    </div>
  );
}
