/** One side of a comparison: the run's topology and its status sentence. */

import { sentenceShown } from '../panels/now.tsx';
import { Stage } from '../topology/stage.tsx';
import { shapes } from '../widgets/icons.tsx';

export function Seen() {
  const { text, tone } = sentenceShown() ?? { text: 'Loading…', tone: 'plain' };
  const Shape = shapes[tone];
  return (
    <div class="seen">
      <Stage />
      <p class={`sentence ${tone}`}>
        <Shape />
        {text}
      </p>
    </div>
  );
}
