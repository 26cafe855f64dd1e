import { findHostRestart } from '../../data/control/host-restart.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { findRepair, type Repair } from '../../data/control/repair.ts';
import { store } from '../../data/state/model.ts';

/** The repair that the displayed clocks need, if any. */
export function findShownRepair(): Repair | undefined {
  const state = store.shown.value;
  const executor = operatorCapabilities.value?.restart;
  return state && findRepair(state, (node) => findHostRestart(state, node, store.hello.value, executor) !== undefined);
}
