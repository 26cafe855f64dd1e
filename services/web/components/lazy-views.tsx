/** The views that are loaded on demand. They are bundled into one file because they share most of their code. */

export { Clocks } from '../clocks/clocks.tsx';
export { Elections } from '../elections/elections.tsx';
export { History } from '../history/view/history.tsx';
export { Lock } from '../lock/lock.tsx';
export { Verdicts } from '../verdicts/verdicts.tsx';
