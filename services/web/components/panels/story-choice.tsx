/** All stories, with how long each takes to tell, and why one cannot be told at this cluster. */
import { useEffect, useRef } from 'preact/hooks';
import { store } from '../../state/model.ts';
import { stories } from '../../stories/index.ts';
import { begin } from '../../stories/teller.ts';
import { isChoosing } from '../../stories/telling.ts';

export function StoryChoice() {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = isChoosing.value;
  useEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  const state = isOpen ? store.shown.value : undefined;
  return (
    <dialog ref={dialog} class="help stories" aria-labelledby="stories-title" onClose={() => (isChoosing.value = false)}>
      <h2 id="stories-title">What shall be told?</h2>
      <ul>
        {state !== undefined &&
          stories.map((story) => {
            const unfit = state.leader === null ? 'nobody leads now' : story.unfit?.(state);
            return (
              <li key={story.name}>
                <button type="button" disabled={unfit !== undefined} onClick={() => begin(story)}>
                  <strong>{story.title}</strong>
                  <span class="soft">{unfit ?? `${story.stations.length} steps, about ${story.minutes} min`}</span>
                </button>
              </li>
            );
          })}
      </ul>
      <p class="soft">
        <kbd>Page down</kbd> goes on and <kbd>Page up</kbd> back, as the keys of a presenter do.
      </p>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
