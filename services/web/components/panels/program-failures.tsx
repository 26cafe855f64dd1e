/** Shows why a node stopped because of the user's program: the step, the cause and the program's last output. */
import { store } from '../../data/state/model.ts';
import { statusIcons } from '../widgets/icons.tsx';

export function ProgramFailures() {
  const failed = (store.shown.value?.nodes ?? []).flatMap(({ name, failure }) =>
    failure === undefined ? [] : [{ name, ...failure }],
  );
  // Members often fail in the same way, so only one failure is shown in full.
  const shown = failed.find(({ name }) => name === store.selected.value) ?? failed[0];
  if (shown === undefined) return null;
  const others = failed.filter((other) => other !== shown).map(({ name }) => name);
  return (
    <div class="error-box bad program-failure" role="alert">
      <statusIcons.bad />
      <div>
        <p>
          <strong>Your program failed on {shown.name}</strong>, {shown.summary}.{' '}
          {others.length > 0 && `It also failed on ${others.join(', ')}; select a node to see why. `}
          Fix the program, then restart {others.length > 0 ? 'these nodes' : shown.name}.
        </p>
        {shown.output !== '' && (
          <section tabIndex={0} aria-label="Last output of the program">
            <pre>{shown.output}</pre>
          </section>
        )}
      </div>
    </div>
  );
}
