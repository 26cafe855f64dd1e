/** Shows the warnings that apply to all displayed data, if there are any. */
import { caveatsOf } from '../../../console/protocol/caveats.ts';
import { store } from '../../state/model.ts';
import { statusIcons } from '../widgets/icons.tsx';

export function Caveats() {
  const state = store.shown.value;
  const caveats = state === undefined ? [] : caveatsOf(state);
  if (caveats.length === 0) return null;
  return (
    <div class="caveats">
      {caveats.map((text) => (
        <p key={text} class="caveat">
          <statusIcons.warn />
          {text}
        </p>
      ))}
    </div>
  );
}
