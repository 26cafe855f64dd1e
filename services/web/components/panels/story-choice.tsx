/** The dialog that lists all stories, each with its duration or the reason why it cannot run on this cluster. */
import { useEffect, useRef } from 'preact/hooks';
import { store } from '../../state/model.ts';
import { stories } from '../../stories/index.ts';
import { startStory } from '../../stories/player.ts';
import { isStoryListOpen } from '../../stories/progress.ts';

export function StoryChoice() {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = isStoryListOpen.value;
  useEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  const state = isOpen ? store.shown.value : undefined;
  return (
    <dialog ref={dialog} class="help stories" aria-labelledby="stories-title" onClose={() => (isStoryListOpen.value = false)}>
      <h2 id="stories-title">Choose a story</h2>
      <ul>
        {state !== undefined &&
          stories.map((story) => {
            const obstacle = state.leader === null ? 'there is no leader now' : story.whyUnavailable?.(state);
            return (
              <li key={story.name}>
                <button type="button" disabled={obstacle !== undefined} onClick={() => startStory(story)}>
                  <strong>{story.title}</strong>
                  <span class="soft">{obstacle ?? `${story.steps.length} steps, about ${story.minutes} min`}</span>
                </button>
              </li>
            );
          })}
      </ul>
      <p class="soft">
        <kbd>Page down</kbd> goes to the next step and <kbd>Page up</kbd> to the previous one, so a presentation remote works too.
      </p>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
