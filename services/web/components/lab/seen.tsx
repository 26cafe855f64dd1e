/** One of two runs that are compared: its stage, and how it is. */

import { sentenceShown } from '../panels/now.tsx';
import { Stage } from '../topology/stage.tsx';
import { shapes } from '../widgets/icons.tsx';

export function Seen() {
  const { text, tone } = sentenceShown() ?? { text: 'One moment…', tone: 'plain' };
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
