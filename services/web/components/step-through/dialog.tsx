/**
 * Step through: a story on the lessons' screen. It is a dialog that covers the view, so the view keeps its state,
 * and the page's other keys are off.
 */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Story, StoryStep } from '../../../../shared/monitor/steps/story.ts';
import { LessonPicture } from '../panels/lesson-picture.tsx';
import { StepScreen, Working } from '../panels/step-screen.tsx';
import { forgetStory, openStory } from './open-story.ts';

function returnToView(): void {
  forgetStory();
  // The view may have replaced the button that opened the story.
  document.querySelector<HTMLElement>('.step-through')?.focus();
}

export const StoryDialog = () => (openStory.value === undefined ? null : <OpenStory story={openStory.value} />);

function OpenStory({ story: { title, steps } }: { readonly story: Story }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const index = useSignal(0);
  const move = (by: number): void => {
    index.value = Math.max(0, Math.min(steps.length - 1, index.peek() + by));
  };
  const close = (): void => dialog.current?.close();
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector<HTMLElement>('.onwards')?.focus();
  }, []);
  const { text, picture, working, note } = steps[index.value] as StoryStep;
  return (
    <dialog ref={dialog} class="story" aria-label="Step through" onClose={returnToView}>
      <StepScreen
        title={title}
        position={`${index.value + 1} of ${steps.length}`}
        canGoBack={index.value > 0}
        isLast={index.value === steps.length - 1}
        onBack={() => move(-1)}
        onNext={() => move(1)}
        onClose={close}
      >
        <div class="said" role="status">
          <p class="main">{text}</p>
        </div>
        <LessonPicture picture={picture} label={`Diagram: ${text}`} />
        <div class="result" role="status">
          <Working lines={working} />
          {note !== steps[index.value - 1]?.note && <p class="soft">{note}</p>}
        </div>
      </StepScreen>
    </dialog>
  );
}
