/** What the viewer did to the run, line by line, and the way back. */
import { useFocus } from '../../input/focus.ts';
import { recording } from '../../playback/reach.ts';
import { experiment, undo, without } from '../../simulation/source.ts';

export function Done() {
  const { edits } = experiment.value;
  const host = useFocus(edits);
  if (recording.value !== undefined) return <p class="soft">This was recorded: it can be looked at, and nothing can be done to it.</p>;
  return (
    <section aria-label="What was done" ref={host}>
      <h3>
        What was done
        {edits.length > 0 && (
          <button type="button" onClick={undo}>
            Undo
          </button>
        )}
      </h3>
      {edits.length === 0 && <p class="soft">Nothing yet. Kill a node, draw a line between some, or click a message and drop it.</p>}
      <ol>
        {edits.map((line, i) => (
          <li key={i}>
            <code>{worded(line)}</code>
            <button type="button" aria-label={`Take back: ${worded(line)}`} onClick={() => without(i)}>
              ×
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

const inS: Readonly<Record<string, number>> = { us: 1e-6, ms: 1e-3 };
/** Instants in seconds, and times as short as they can be said. */
const worded = (line: string): string =>
  line
    .replace(/^(\d+)(us|ms|s)\b/, (_, amount: string, unit: string) => `${+(+amount * (inS[unit] ?? 1)).toFixed(2)} s`)
    .replaceAll(/\b(\d+)us\b/g, (_, us: string) => `${+(+us / 1e3).toFixed(2)}ms`);
