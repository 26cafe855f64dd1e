/** The switch that arms the page: off at each start, kept for this tab, and there only for an operator. */
import { arm, armed, can } from '../../control/operator.ts';

export const OperateSwitch = () =>
  can.value === null ? null : (
    <button
      type="button"
      class="operate-switch"
      role="switch"
      aria-checked={armed.value}
      onClick={() => arm(!armed.value)}
      title="Armed, a single key acts on the cluster: k, e, n, p, b"
    >
      Operate
    </button>
  );
