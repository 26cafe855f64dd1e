/** The Operate switch, shown only to operators. It is off in a new tab, and the tab remembers its state. */
import { arm, armed, can } from '../../control/operator.ts';

export const OperateSwitch = () =>
  can.value === null ? null : (
    <button
      type="button"
      class="operate-switch"
      role="switch"
      aria-checked={armed.value}
      onClick={() => arm(!armed.value)}
      title="While this is on, these keys act on the cluster: k, e, n, p, b"
    >
      Operate
    </button>
  );
