/** The views that are loaded on demand. They are bundled into one file because they share most of their code. */

export { Clocks } from '../views/clocks/clocks.tsx';
export { Elections } from '../views/elections/elections.tsx';
export { History } from '../views/history/history.tsx';
export { Lock } from '../views/lock/lock.tsx';
export { Verdicts } from '../views/verdicts/verdicts.tsx';
