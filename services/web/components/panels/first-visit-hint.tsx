/** Three tips for a first visit. Each tip draws an outline around the part of the page that it describes. */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { isOperating, operatorCapabilities } from '../../control/operator.ts';
import { isLecture, store } from '../../state/model.ts';
import { shellCommandFor } from '../../text/commands.ts';

const storageKey = 'lockstep.hint';

/** A browser that blocks storage throws on every access. In such a browser, the tips appear on each visit. */
function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

const targets = ['clocks', 'kill', 'diagram'] as const;
/** The index of the current tip, or `undefined` after the hint was closed. */
const tipIndex = signal(withStorage((storage) => storage.getItem(storageKey)) === 'seen' ? undefined : 0);

function closeHint(): void {
  tipIndex.value = undefined;
  withStorage((storage) => storage.setItem(storageKey, 'seen'));
}

function howToKill(): string {
  if (isOperating.value) return 'Press “Kill leader” in the toolbar above.';
  if (operatorCapabilities.value !== null) return 'Switch on “Operate” above, then press “Kill leader”.';
  const leader = store.shown.value?.leader ?? store.hello.value?.cluster[0]?.name ?? 'NAME';
  return store.hello.value?.world === 'browser'
    ? 'A recording cannot be changed, so open a simulated run first.'
    : `This page can only watch, so type “${shellCommandFor(store.hello.value, 'kill', leader)}” in a terminal.`;
}

const tips: Readonly<Record<(typeof targets)[number], () => string>> = {
  clocks: () => 'These are the clocks. Each node has its own, and they must agree on the time.',
  kill: () => `Kill the leader, which has the crown. ${howToKill()}`,
  diagram: () => 'Watch the election in the diagram below. Each arrow is a message. Press “Zoom to the last election”.',
};

export function FirstVisitHint() {
  const index = tipIndex.value;
  const target = index === undefined || isLecture.value ? undefined : targets[index];
  useLayoutEffect(() => {
    if (target === undefined) return;
    document.documentElement.dataset.hint = target;
    return () => delete document.documentElement.dataset.hint;
  }, [target]);
  if (index === undefined || target === undefined) return null;
  const isLast = index === targets.length - 1;
  return (
    <section class="panel hint" aria-label="Tips for a first visit">
      <p aria-live="polite">
        <strong>
          Tip {index + 1} of {targets.length}.
        </strong>{' '}
        {tips[target]()}
      </p>
      <div>
        <button type="button" onClick={isLast ? closeHint : () => (tipIndex.value = index + 1)}>
          {isLast ? 'Done' : 'Next tip'}
        </button>
        {!isLast && (
          <button type="button" onClick={closeHint}>
            Hide tips
          </button>
        )}
      </div>
    </section>
  );
}
