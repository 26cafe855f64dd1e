/** What follows the answer: its diagram, its arithmetic and the output of the lab sheet's programs. */
import { isTableRow, splitAtTables } from '../../../../shared/teaching/exercises/format.ts';
import type { Answered } from './answer.ts';
import { nameFields } from './field-text.ts';

/** About 1,000 messages. Laying out more would block the page while the student types. */
const maxSvgLength = 250_000;

function Diagram({ svg }: { readonly svg: string }) {
  if (svg.length > maxSvgLength) return <p class="soft">The diagram is too large for this page. The report has it.</p>;
  const width = Number(/viewBox="\S+ \S+ (\d+)/.exec(svg)?.[1]);
  // The markup escapes every text.
  return (
    <figure tabIndex={0}>
      <div
        style={{ minWidth: `${0.9 * width}px`, maxWidth: `${1.2 * width}px` }}
        dangerouslySetInnerHTML={{ __html: svg }}
      />
    </figure>
  );
}

export const Working = ({ answer: { svg, summary, working, lines, difference } }: { readonly answer: Answered }) => (
  <div class="exercise-working">
    {svg !== undefined && <Diagram svg={svg} />}
    <h3>Arithmetic</h3>
    {splitAtTables(working).map((block, i) =>
      block.some(isTableRow) ? (
        <pre key={i} tabIndex={0}>
          {block.join('\n')}
        </pre>
      ) : (
        <p key={i}>{block.map(nameFields).join('\n').trim()}</p>
      ),
    )}
    <p class="soft">{difference}</p>
    {lines.some((line) => !summary.includes(line)) && (
      <details>
        <summary>Output</summary>
        <pre tabIndex={0}>{lines.join('\n')}</pre>
      </details>
    )}
  </div>
);
