/** The Operate switch, shown only to operators. It is off in a new tab, and the tab remembers its state. */
import { isOperating, operatorCapabilities, setOperating } from '../../control/operator.ts';

export const OperateSwitch = () =>
  operatorCapabilities.value === null ? null : (
    <button
      type="button"
      class="operate-switch"
      role="switch"
      aria-checked={isOperating.value}
      onClick={() => setOperating(!isOperating.value)}
      title="While this is on, these keys act on the cluster: k, e, n, p, b"
    >
      Operate
    </button>
  );
