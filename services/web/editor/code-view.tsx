/** The Code view: the user writes an algorithm, and checks it against an assignment. */
import { assignmentNames } from '../../../shared/assignments/types.ts';
import { assignment } from '../state/model.ts';

export function CodeView() {
  return (
    <label>
      Assignment{' '}
      <select value={assignment.value ?? 'bully'} onChange={({ currentTarget }) => (assignment.value = currentTarget.value)}>
        {assignmentNames.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}
