/** What follows the answer: its diagram, its arithmetic and the output of the lab sheet's programs. */

import type { Answered } from '../../coursework/answers/answer.ts';
import { Scroller } from './scroller.tsx';

function Diagram({ svg }: { readonly svg: string }) {
  const width = Number(/viewBox="\S+ \S+ (\d+)/.exec(svg)?.[1]);
  // The markup escapes every text.
  return (
    <Scroller>
      <figure
        style={{ minWidth: `${0.8 * width}px`, maxWidth: `${Math.max(480, 1.2 * width)}px` }}
        dangerouslySetInnerHTML={{ __html: svg }}
      />
    </Scroller>
  );
}

export const Working = ({
  answer: { svg, isDiagramLarge, summary, blocks, lines, difference },
}: {
  readonly answer: Answered;
}) => (
  <div class="exercise-working">
    {svg !== undefined && <Diagram svg={svg} />}
    {isDiagramLarge && <p class="soft">The diagram is too large for this page. The report has it.</p>}
    <h3>Arithmetic</h3>
    {blocks.map((block, i) =>
      block.kind === 'table' ? (
        <Scroller key={i}>
          <pre>{block.lines.join('\n')}</pre>
        </Scroller>
      ) : (
        <p key={i}>{block.lines.join('\n').trim()}</p>
      ),
    )}
    <p class="soft">{difference}</p>
    {lines.some((line) => !summary.includes(line)) && (
      <details>
        <summary>Output</summary>
        <Scroller>
          <pre>{lines.join('\n')}</pre>
        </Scroller>
      </details>
    )}
  </div>
);
