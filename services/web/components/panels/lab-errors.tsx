/**
 * Shows why a file, a URL or an edit of a simulated run was refused. The message is above every view, because a file
 * can be dropped on any view.
 */
import { labErrors } from '../../data/simulation/errors.ts';
import { statusIcons } from '../widgets/icons.tsx';

const maxShown = 3;
const maxLength = 400;

export function LabErrors() {
  const errors = labErrors.value;
  if (errors.length === 0) return null;
  return (
    <div class="error-box bad" role="alert">
      <statusIcons.bad />
      <div>
        {errors.slice(0, maxShown).map((error, i) => (
          <p key={i}>
            {error.length > maxLength ? `${error.slice(0, maxLength / 2)} … ${error.slice(-maxLength / 2)}` : error}
          </p>
        ))}
        {errors.length > maxShown && <p>and {errors.length - maxShown} more</p>}
      </div>
      <button type="button" onClick={() => (labErrors.value = [])}>
        Dismiss
      </button>
    </div>
  );
}
